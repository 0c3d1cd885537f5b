/** Rules about the settings of brokers, topics and loggers. The tables of each Kafka version's keys are in {@code config.versions}. */
package io.github.kafkak8s.check.settings;
