/**
 * The program in MirrorMaker's pod that compares the old cluster with the new cluster. It only reads, except that it creates one empty
 * marker topic in the new cluster. Pods get it as {@code mirror.jar}, so it may use only the JDK, and the libraries that the images of
 * Kafka 3.9 and 4 have in common: kafka-clients and Jackson.
 */
package io.github.kafkak8s.mirror;
