package io.github.kafkak8s.model;

/** A group of additional brokers in a separate StatefulSet, with its own disks, nodes, resources or zones. */
public record BrokerPool(String name, Brokers brokers) {}
