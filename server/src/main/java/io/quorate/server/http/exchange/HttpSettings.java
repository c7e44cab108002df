package io.quorate.server.http.exchange;

import io.netty.channel.ChannelPipeline;
import io.quorate.api.Limits;
import io.quorate.core.port.AccessService;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The settings of an HTTP server.
 *
 * @param host the bind address, for example {@code 127.0.0.1}
 * @param port 0 picks a free port
 * @param allowedHosts the host names, without port, that are accepted in addition to loopback names and IP addresses
 * @param requestTimeoutMillis the timeout of a read or write
 * @param connectionHook called for each new connection before anything is read from it
 */
public record HttpSettings(
        String host,
        int port,
        Set<String> allowedHosts,
        long requestTimeoutMillis,
        int maxValueBytes,
        Limit limits,
        Consumer<ChannelPipeline> connectionHook,
        AccessService access,
        Certificates certificates) {
    public static final long DEFAULT_REQUEST_TIMEOUT_MILLIS = 2_000;

    public HttpSettings {
        allowedHosts = allowedHosts.stream()
                .map(name -> name.toLowerCase(Locale.ROOT))
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Returns the default settings for an address. */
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
                host, port, names, requestTimeoutMillis, maxValueBytes, limits, connectionHook, access, certificates);
    }

    public HttpSettings withConnectionHook(Consumer<ChannelPipeline> other) {
        return new HttpSettings(
                host, port, allowedHosts, requestTimeoutMillis, maxValueBytes, limits, other, access, certificates);
    }

    public HttpSettings withAccess(AccessService other, Certificates peerCertificates) {
        return new HttpSettings(
                host,
                port,
                allowedHosts,
                requestTimeoutMillis,
                maxValueBytes,
                limits,
                connectionHook,
                other,
                peerCertificates);
    }

    public HttpSettings withRequestTimeoutMillis(long millis) {
        return new HttpSettings(
                host, port, allowedHosts, millis, maxValueBytes, limits, connectionHook, access, certificates);
    }

    public HttpSettings withMaxValueBytes(int bytes) {
        return new HttpSettings(
                host, port, allowedHosts, requestTimeoutMillis, bytes, limits, connectionHook, access, certificates);
    }

    public HttpSettings withLimits(Limit other) {
        return new HttpSettings(
                host,
                port,
                allowedHosts,
                requestTimeoutMillis,
                maxValueBytes,
                other,
                connectionHook,
                access,
                certificates);
    }

    /** Returns the size of the largest value that is stored as one record, as those of a batch are. */
    public int maxSmallValueBytes() {
        return Math.min(maxValueBytes, Limits.MAX_VALUE_BYTES);
    }

    /** Returns the size of the largest valid JSON body with such a value: every byte is escaped. */
    public int maxJsonBodyBytes() {
        return maxSmallValueBytes() * Limit.JSON_ESCAPE_BYTES + Limit.JSON_FRAME_BYTES;
    }

    /**
     * Resource limits for clients.
     *
     * @param maxConnections further connections get no data, and are soon closed
     * @param idleMillis the timeout for receiving the headers of the next request
     * @param bodyMillis the timeout for receiving a body
     * @param writeMillis the timeout for the client to read a response
     */
    public record Limit(int maxConnections, long idleMillis, long bodyMillis, long writeMillis) {
        public static final Limit DEFAULT = new Limit(10_000, 75_000, 30_000, 60_000);

        /** Fits a percent-encoded key of the maximum size, plus parameters. */
        static final int MAX_REQUEST_LINE_BYTES = 3 * Limits.MAX_KEY_BYTES + 8_192;

        static final int MAX_HEADER_BYTES = 16_384;

        private static final int JSON_ESCAPE_BYTES = 6;
        private static final int JSON_FRAME_BYTES = 1_024;
    }
}
