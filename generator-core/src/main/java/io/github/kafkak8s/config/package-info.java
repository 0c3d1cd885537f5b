/** The settings files that pods read: server.properties, zoo.cfg, mm2.properties, logging and the JMX exporter's rules. */
package io.github.kafkak8s.config;
