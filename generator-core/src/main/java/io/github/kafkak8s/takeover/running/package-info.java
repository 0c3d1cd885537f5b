/** The Kafka that the objects of the input run: its pods, settings, listeners and disks. */
package io.github.kafkak8s.takeover.running;
