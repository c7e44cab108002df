package io.quorate.transfer.mirror;

import com.sun.net.httpserver.HttpServer;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.net.HostPort;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;

/** Serves the status of a mirror to Prometheus. */
public final class MirrorMetrics {
    @SuppressWarnings("InlineFormatString")
    private static final String METRICS = """
        # HELP quorate_mirror_lag_seconds How long the oldest change that may be missing has waited.
        # TYPE quorate_mirror_lag_seconds gauge
        quorate_mirror_lag_seconds %s
        # HELP quorate_mirror_copied_total Writes and deletions that were copied.
        # TYPE quorate_mirror_copied_total counter
        quorate_mirror_copied_total %s
        """;

    private MirrorMetrics() {}

    public static void serve(HostPort at, Mirror mirror) throws CommandFailedException {
        try {
            HttpServer.create(new InetSocketAddress(at.host(), at.port()), 0, "/metrics", exchange -> {
                        try (exchange) {
                            Mirror.Status now = mirror.status();
                            byte[] text = METRICS.formatted(now.lagMillis() / 1e3, now.copied())
                                    .getBytes(StandardCharsets.UTF_8);
                            exchange.getResponseHeaders().set("Content-Type", "text/plain; version=0.0.4");
                            exchange.sendResponseHeaders(200, text.length);
                            exchange.getResponseBody().write(text);
                        }
                    })
                    .start();
        } catch (IOException e) {
            throw new CommandFailedException("Metrics cannot be served at " + at + ": " + e.getMessage() + ".");
        }
    }
}
