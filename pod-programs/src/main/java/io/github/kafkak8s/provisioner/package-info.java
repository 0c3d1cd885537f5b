/** The program that a Job runs in the brokers' image to bring topics, users and Secrets in line with their description. */
package io.github.kafkak8s.provisioner;
