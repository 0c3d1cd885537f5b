/** The program that a Job runs in the brokers' image: it makes topics, users and Secrets equal to their description. */
package io.github.kafkak8s.provisioner;
