package io.quorate.http.exchange;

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

    public HttpSettings {
        allowedHosts = allowedHosts.stream()
                .map(name -> name.toLowerCase(Locale.ROOT))
                .collect(Collectors.toUnmodifiableSet());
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

        /** Fits a percent-encoded key of 4 KiB, plus parameters. Unlike a body, it is buffered for a client that is not known. */
        static final int MAX_REQUEST_LINE_BYTES = 20_480;

        static final int MAX_HEADER_BYTES = 16_384;

        private static final int JSON_ESCAPE_BYTES = 6;
        private static final int JSON_FRAME_BYTES = 1_024;
    }
}
