/** What generate, check and plan do with the descriptions of a project. The Maven plugin and KafkaProject call them. */
package io.github.kafkak8s.goals;
