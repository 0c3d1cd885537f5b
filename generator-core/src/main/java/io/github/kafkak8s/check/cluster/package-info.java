/** Rules about the shape of the cluster: brokers, pools, quorums, node ids, racks and replication. */
package io.github.kafkak8s.check.cluster;
