/** The stable API for build code; see {@link io.github.kafkak8s.project.KafkaProject}. */
package io.github.kafkak8s.project;
