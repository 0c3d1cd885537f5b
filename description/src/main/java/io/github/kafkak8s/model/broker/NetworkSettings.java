package io.github.kafkak8s.model.broker;

import io.github.kafkak8s.model.unit.Size;
import java.time.Duration;

/**
 * These settings limit a broker's connections and the size of requests.
 *
 * @param <S> the type that has these settings
 */
public interface NetworkSettings<S extends Settings<S>> extends Settings<S> {
    /**
     * Sets the size of the largest request that brokers accept. Writes {@code socket.request.max.bytes}. Kafka's
     * default is 100 MiB.
     *
     * <p>Caution: a broker reads each request into its heap in full. The size must not be less than
     * {@link TopicSettings#messageMaxBytes}.
     *
     * @throws IllegalArgumentException if the size exceeds 2147483647 bytes
     */
    default S socketRequestMaxBytes(Size size) {
        return set("socket.request.max.bytes", ValueTexts.size("socketRequestMaxBytes", size, 1));
    }

    /**
     * Sets the size of each socket's send buffer. Writes {@code socket.send.buffer.bytes}. Kafka's default is 100 KiB.
     * To use the operating system's default, call {@code set("socket.send.buffer.bytes", "-1")}.
     *
     * <p>Caution: the kernel silently caps the buffer at {@code net.core.wmem_max}.
     *
     * @throws IllegalArgumentException if the size exceeds 2147483647 bytes
     */
    default S socketSendBuffer(Size size) {
        return set("socket.send.buffer.bytes", ValueTexts.size("socketSendBuffer", size, 1));
    }

    /**
     * Sets the size of each socket's receive buffer. Writes {@code socket.receive.buffer.bytes}. Kafka's default is 100
     * KiB. To use the operating system's default, call {@code set("socket.receive.buffer.bytes", "-1")}.
     *
     * <p>Caution: the kernel silently caps the buffer at {@code net.core.rmem_max}.
     *
     * @throws IllegalArgumentException if the size exceeds 2147483647 bytes
     */
    default S socketReceiveBuffer(Size size) {
        return set("socket.receive.buffer.bytes", ValueTexts.size("socketReceiveBuffer", size, 1));
    }

    /**
     * Limits how much data a consumer receives per request. If the first batch exceeds the limit, the broker still
     * sends that batch. Writes {@code fetch.max.bytes}. Kafka's default is 55 MiB.
     *
     * @throws IllegalArgumentException if the size is not between 1024 and 2147483647 bytes
     */
    default S fetchMaxBytes(Size size) {
        return set("fetch.max.bytes", ValueTexts.size("fetchMaxBytes", size, 1024));
    }

    /**
     * Sets how long a connection may be idle before the broker closes it. Writes {@code connections.max.idle.ms}.
     * Kafka's default is 10 minutes.
     *
     * <p>Caution: keep this time below the idle timeout of your load balancers and firewalls. If they drop a connection
     * first, the client waits until its request times out.
     *
     * @throws IllegalArgumentException unless the duration is between 1 ms and 100 years, in whole milliseconds
     */
    default S connectionsMaxIdle(Duration idle) {
        String key = "connections.max.idle.ms";
        return set(key, ValueTexts.time("connectionsMaxIdle", key, idle, 1));
    }

    /**
     * Limits the number of open connections per broker. Writes {@code max.connections}. Kafka's default is no limit.
     *
     * <p>Caution: at the limit, new client connections have to wait. To accept a connection from another broker, the
     * broker closes a client's connection.
     *
     * @throws IllegalArgumentException if the number is less than 1
     */
    default S maxConnections(int connections) {
        return set("max.connections", ValueTexts.whole("maxConnections", connections, 1));
    }

    /**
     * Limits the number of connections that a broker accepts from one IP address. Writes
     * {@code max.connections.per.ip}. Kafka's default is no limit.
     *
     * <p>Caution: clients behind the same NAT gateway or node share one address, and so do a load balancer's health
     * checks.
     *
     * @throws IllegalArgumentException if the number is less than 1
     */
    default S maxConnectionsPerIp(int connections) {
        return set("max.connections.per.ip", ValueTexts.whole("maxConnectionsPerIp", connections, 1));
    }

    /**
     * Limits the number of new connections that a broker accepts per second. Writes
     * {@code max.connection.creation.rate}. Kafka's default is no limit.
     *
     * @throws IllegalArgumentException if the number is less than 1
     */
    default S maxConnectionCreationRate(int perSecond) {
        return set("max.connection.creation.rate", ValueTexts.whole("maxConnectionCreationRate", perSecond, 1));
    }

    /**
     * Limits the number of requests that wait for an {@linkplain ThreadSettings#numIoThreads I/O thread}. When the
     * queue is full, the broker stops reading requests. Writes {@code queued.max.requests}. Kafka's default is 500.
     *
     * <p>Caution: queued requests use heap, and each can be as large as {@link #socketRequestMaxBytes}.
     *
     * @throws IllegalArgumentException if the number is not between 1 and 999999
     */
    default S queuedMaxRequests(int requests) {
        return set("queued.max.requests", ValueTexts.whole("queuedMaxRequests", requests, 1, 999_999));
    }
}
