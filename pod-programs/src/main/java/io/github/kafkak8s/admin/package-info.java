/** How the programs use Kafka's Admin API. It is no program itself: the jar of each program that uses Kafka includes it. */
package io.github.kafkak8s.admin;
