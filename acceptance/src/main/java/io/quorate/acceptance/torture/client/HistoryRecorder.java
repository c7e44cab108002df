package io.quorate.acceptance.torture.client;

import io.quorate.acceptance.harness.Unchecked;
import io.quorate.simulation.history.Call;
import io.quorate.simulation.history.Operation;
import io.quorate.simulation.history.Result;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * Executes operations and appends each to the history file. Thread-safe.
 *
 * <p>Failed reads carry no information, so they are only counted.
 */
public final class HistoryRecorder implements AutoCloseable {
    private final Path file;
    private final BufferedWriter lines;
    private final AtomicLong ids = new AtomicLong();
    private final Map<String, Map<String, Long>> counts = new ConcurrentSkipListMap<>();

    public HistoryRecorder(Path file) {
        this.file = file;
        Unchecked.io(() -> Files.createDirectories(file.toAbsolutePath().getParent()));
        this.lines = Unchecked.io(() -> Files.newBufferedWriter(file));
    }

    /** Records a restore as one read of every key that was used or restored, and returns the number of reads. */
    public int restored(RestoredState state, List<String> used) {
        Set<String> keys = new TreeSet<>(used);
        keys.addAll(state.keys().keySet());
        keys.removeIf(CheckedWorkloads::owns);
        for (String key : keys) {
            Result found = state.keys().getOrDefault(key, new Result.ReadValue(Optional.empty(), Optional.empty()));
            write(new Operation(
                    ids.incrementAndGet(),
                    state.name(),
                    key,
                    new Call.Read(),
                    state.startNanos(),
                    state.endNanos(),
                    found));
        }
        return keys.size();
    }

    /** Executes an operation synchronously. Each client has at most one in flight. */
    Operation record(int client, String key, Call call, Supplier<Result> action) {
        long startNanos = System.nanoTime();
        Result result = action.get();
        long endNanos = result instanceof Result.Unknown ? Operation.NEVER : System.nanoTime();
        Operation operation =
                new Operation(ids.incrementAndGet(), "client-" + client, key, call, startNanos, endNanos, result);
        count(operation);
        if (!isFailedRead(operation)) {
            write(operation);
        }
        return operation;
    }

    private static boolean isFailedRead(Operation operation) {
        return operation.call() instanceof Call.Read && !(operation.result() instanceof Result.ReadValue);
    }

    private void write(Operation operation) {
        String line = HistoryCodec.line(operation);
        try {
            synchronized (lines) {
                lines.write(line);
                lines.write('\n');
            }
        } catch (IOException e) {
            throw new UncheckedIOException("The history cannot be written to " + file, e);
        }
    }

    private void count(Operation operation) {
        counts.computeIfAbsent(name(operation.call()), _ -> new ConcurrentSkipListMap<>())
                .merge(name(operation), 1L, Long::sum);
    }

    private static String name(Call call) {
        return switch (call) {
            case Call.Read() -> "read";
            case Call.Put _ -> "put";
            case Call.Delete() -> "delete";
            case Call.PutIf _ -> "put if";
            case Call.DeleteIf _ -> "delete if";
            case Call.Add _ -> "add";
        };
    }

    private static String name(Operation operation) {
        if (isFailedRead(operation)) {
            return "unanswered";
        }
        return switch (operation.result()) {
            case Result.ReadValue _ -> "answered";
            case Result.Applied _ -> "applied";
            case Result.ConditionFailed _ -> "condition failed";
            case Result.NotApplied() -> "not applied";
            case Result.Unknown() -> "unknown";
        };
    }

    /** Returns the operation counts by type and outcome. */
    public Map<String, Map<String, Long>> counts() {
        return Collections.unmodifiableMap(counts);
    }

    /** Flushes and closes the history file. */
    @Override
    public void close() {
        try {
            synchronized (lines) {
                lines.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException("The history cannot be written to " + file, e);
        }
    }
}
