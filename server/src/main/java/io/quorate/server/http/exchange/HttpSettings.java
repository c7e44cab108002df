package io.quorate.server.http.exchange;

import io.netty.channel.ChannelPipeline;
import io.quorate.api.Limits;
import io.quorate.core.port.AccessService;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The settings of an HTTP front end.
 *
 * @param host the address that it binds to, for example {@code 127.0.0.1}
 * @param port the port that it binds to; 0 takes a free one
 * @param allowedHosts the names, without port, under which clients may address it beside loopback names and IP
 *     addresses
 * @param requestTimeoutMillis how long a read or a write may take
 * @param maxValueBytes the longest value that is accepted
 * @param limits the bounds on what clients can hold
 * @param opened told of each new connection, before anything is read from it
 * @param access who may do what
 * @param certificates who is at the other end of a connection
 */
public record HttpSettings(
        String host,
        int port,
        Set<String> allowedHosts,
        long requestTimeoutMillis,
        int maxValueBytes,
        Limit limits,
        Consumer<ChannelPipeline> opened,
        AccessService access,
        Certificates certificates) {
    /** How long a read or a write may take unless the settings say otherwise. */
    public static final long DEFAULT_REQUEST_TIMEOUT_MILLIS = 2_000;

    public HttpSettings {
        allowedHosts = allowedHosts.stream()
                .map(name -> name.toLowerCase(Locale.ROOT))
                .collect(Collectors.toUnmodifiableSet());
    }

    /** The default settings, for an address. */
    public static HttpSettings of(String host, int port) {
        return new HttpSettings(
                host,
                port,
                Set.of(),
                DEFAULT_REQUEST_TIMEOUT_MILLIS,
                Limits.MAX_VALUE_BYTES,
                Limit.DEFAULT,
                _ -> {},
                AccessService.OPEN,
                Certificates.NONE);
    }

    public HttpSettings withAllowedHosts(Set<String> names) {
        return new HttpSettings(
                host, port, names, requestTimeoutMillis, maxValueBytes, limits, opened, access, certificates);
    }

    public HttpSettings withConnectionHook(Consumer<ChannelPipeline> other) {
        return new HttpSettings(
                host, port, allowedHosts, requestTimeoutMillis, maxValueBytes, limits, other, access, certificates);
    }

    public HttpSettings withAccess(AccessService other, Certificates peerCertificates) {
        return new HttpSettings(
                host, port, allowedHosts, requestTimeoutMillis, maxValueBytes, limits, opened, other, peerCertificates);
    }

    public HttpSettings withRequestTimeoutMillis(long millis) {
        return new HttpSettings(host, port, allowedHosts, millis, maxValueBytes, limits, opened, access, certificates);
    }

    public HttpSettings withMaxValueBytes(int bytes) {
        return new HttpSettings(
                host, port, allowedHosts, requestTimeoutMillis, bytes, limits, opened, access, certificates);
    }

    public HttpSettings withLimits(Limit other) {
        return new HttpSettings(
                host, port, allowedHosts, requestTimeoutMillis, maxValueBytes, other, opened, access, certificates);
    }

    /** Bounds the bytes of all bodies that are being received; the bound is raised so that the longest body fits. */
    public HttpSettings withMaxBufferedBytes(long bytes) {
        Limit other = new Limit(
                limits.maxConnections(),
                Math.max(bytes, maxJsonBodyBytes()),
                limits.idleMillis(),
                limits.bodyMillis(),
                limits.writeMillis());
        return withLimits(other);
    }

    /** The longest JSON body that can hold the longest value: each of its bytes may be written as an escape. */
    public int maxJsonBodyBytes() {
        return (int)
                Math.min(Integer.MAX_VALUE, (long) maxValueBytes * Limit.JSON_ESCAPE_BYTES + Limit.JSON_FRAME_BYTES);
    }

    /**
     * What all clients together, and each of them, can hold.
     *
     * @param maxConnections open at once; further ones are closed at once
     * @param maxBufferedBytes of bodies that are being received at once; further ones are answered with 503
     * @param idleMillis how long a connection may be without a request, one that has not arrived whole included
     * @param bodyMillis how long a body may take to arrive
     * @param writeMillis how long a client may take to accept an answer
     */
    public record Limit(int maxConnections, long maxBufferedBytes, long idleMillis, long bodyMillis, long writeMillis) {
        /** The limits unless the settings say otherwise. */
        public static final Limit DEFAULT = new Limit(10_000, 64L << 20, 75_000, 30_000, 60_000);

        /** The longest request line: a key of the greatest length, percent-encoded, and parameters. */
        static final int MAX_REQUEST_LINE_BYTES = 3 * Limits.MAX_KEY_BYTES + 8_192;

        /** The most bytes of all headers of a request. */
        static final int MAX_HEADER_BYTES = 16_384;

        private static final int JSON_ESCAPE_BYTES = 6;
        private static final int JSON_FRAME_BYTES = 1_024;
    }
}
