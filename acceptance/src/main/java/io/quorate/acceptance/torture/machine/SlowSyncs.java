package io.quorate.acceptance.torture.machine;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Delays the syncs of a running node with {@code strace}, until it is closed. The other system calls stay fast. */
public final class SlowSyncs implements AutoCloseable {
    public static final Duration FOREVER = Duration.ofHours(1);

    /** A worker's log syncs by writing to a file with {@code O_DSYNC}. */
    private static final String CALLS = "pwrite64,fsync,fdatasync";

    /** The threads of the log, of RocksDB and of Ratis. Tracing the event loops would slow them down. */
    private static final Pattern THREADS = Pattern.compile("quorate-log|rocksdb|compaction|@group|-server-");

    private final Process tracer;

    public SlowSyncs(long pid, Duration delay) {
        List<String> command = new ArrayList<>(List.of(
                "strace",
                "-o",
                "/dev/null",
                "-e",
                "trace=" + CALLS,
                "-e",
                "inject=" + CALLS + ":delay_enter=" + delay.toMillis() + "ms"));
        try (Stream<Path> threads = Files.list(Path.of("/proc", Long.toString(pid), "task"))) {
            List<Path> traced = threads.filter(SlowSyncs::syncs).toList();
            traced.forEach(
                    thread -> command.addAll(List.of("-p", thread.getFileName().toString())));
            tracer = new ProcessBuilder(command).start();
            // It prints one line for each thread, also for one that has ended meanwhile.
            List<String> lines =
                    tracer.errorReader().lines().limit(traced.size()).toList();
            if (lines.stream().noneMatch(line -> line.endsWith("attached"))) {
                throw new IllegalStateException("strace cannot attach to process " + pid);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean syncs(Path thread) {
        try {
            return THREADS.matcher(Files.readString(thread.resolve("comm"))).find();
        } catch (IOException ended) {
            return false;
        }
    }

    @Override
    public void close() {
        tracer.destroyForcibly().onExit().join();
    }
}
