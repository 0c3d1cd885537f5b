/** Rules about the programs that run next to Kafka: exporters, web UIs and MirrorMaker. */
package io.github.kafkak8s.check.companions;
