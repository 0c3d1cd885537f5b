/** The settings for certificates, logins and ACLs, in the files of Kafka and of its clients. */
package io.github.kafkak8s.config.security;
