package io.quorate.benchmarks.stores;

import io.quorate.acceptance.harness.SystemCommand;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import redis.clients.jedis.Jedis;

/**
 * A delay that a preloaded library, {@code slow-syncs.c}, adds to every sync of the servers.
 *
 * @param millis less than 1,000; 0 leaves the disk as it is
 * @param isSerial whether a server's syncs wait one after another, instead of concurrently as on a network volume
 */
public record SyncLatency(long millis, boolean isSerial) {
    public static final SyncLatency NONE = new SyncLatency(0, false);

    private static final Program COMPILER = new Program("C", "cc", "build-essential");
    private static final String LIBRARY = "slow-syncs";

    /** Enough writes that one of them is delayed by nothing but its sync. */
    private static final Duration PROBE_TIME = Duration.ofMillis(500);

    /** Compiles the library into a directory, and returns the environment variables that load it. */
    Map<String, String> environment(Path directory) throws IOException {
        if (millis == 0) {
            return Map.of();
        }
        Path source = directory.resolve(LIBRARY + ".c");
        try (InputStream text = Objects.requireNonNull(SyncLatency.class.getResourceAsStream(LIBRARY + ".c"))) {
            Files.copy(text, source);
        }
        String library = directory.resolve(LIBRARY + ".so").toString();
        SystemCommand.runOrThrow(
                COMPILER.path().toString(),
                "-shared",
                "-fPIC",
                "-O2",
                "-DDELAY_NANOS=" + TimeUnit.MILLISECONDS.toNanos(millis),
                "-DIS_SERIAL=" + (isSerial ? 1 : 0),
                "-o" + library,
                source.toString(),
                "-ldl");
        return Map.of("LD_PRELOAD", library);
    }

    /**
     * Throws {@link IllegalStateException} unless every server has loaded the library, and even the fastest write that
     * waits for the disk takes the delay. A server that syncs through other system calls would otherwise seem fast.
     */
    void verify(Store store, boolean syncs) {
        if (millis == 0) {
            return;
        }
        // A process that has exited has no mappings.
        boolean isLoaded = store.processes().stream()
                .map(process -> ProcessStats.text(process.pid(), "maps"))
                .allMatch(maps -> maps.isEmpty() || maps.contains(LIBRARY));
        if (!isLoaded || (syncs && fastestSyncedWrite(store).toMillis() < millis)) {
            throw new IllegalStateException("--sync-latency has no effect on %s.".formatted(store.version()));
        }
    }

    private static Duration fastestSyncedWrite(Store store) {
        long fastestNanos = Long.MAX_VALUE;
        try (Jedis redis = store.connect()) {
            for (long first = System.nanoTime(), start = first; start - first < PROBE_TIME.toNanos(); ) {
                redis.incr("synced");
                redis.waitAOF(1, 0, Store.TIMEOUT_MILLIS);
                long end = System.nanoTime();
                fastestNanos = Math.min(fastestNanos, end - start);
                start = end;
            }
        }
        return Duration.ofNanos(fastestNanos);
    }

    /** Returns the end of a description of the machine. */
    public String text() {
        return millis == 0 ? "" : ", syncs delayed by %d ms%s".formatted(millis, isSerial ? ", one at a time" : "");
    }
}
