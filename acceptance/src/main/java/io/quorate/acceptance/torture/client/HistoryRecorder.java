package io.quorate.acceptance.torture.client;

import io.quorate.acceptance.harness.Unchecked;
import io.quorate.simulation.history.Call;
import io.quorate.simulation.history.Operation;
import io.quorate.simulation.history.Result;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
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
    private final PrintWriter lines;
    private final AtomicLong ids = new AtomicLong();
    private final Map<String, Map<String, Long>> counts = new ConcurrentSkipListMap<>();

    public HistoryRecorder(Path file) {
        this.file = file;
        Unchecked.io(() -> Files.createDirectories(file.toAbsolutePath().getParent()));
        this.lines = new PrintWriter(Unchecked.io(() -> Files.newBufferedWriter(file)));
    }

    /** Records a restore as one read of every key that was used or restored, and returns the number of reads. */
    public int restored(RestoredState state, List<String> used) {
        Set<String> keys = new TreeSet<>(used);
        keys.addAll(state.keys().keySet());
        keys.removeIf(CheckedWorkloads::owns);
        for (String key : keys) {
            Result found = state.keys().getOrDefault(key, new Result.ReadValue(Optional.empty(), Optional.empty()));
            long id = ids.incrementAndGet();
            write(new Operation(id, state.name(), key, new Call.Read(), state.startNanos(), state.endNanos(), found));
        }
        return keys.size();
    }

    /** Executes an operation synchronously. */
    Operation record(String client, String key, Call call, Supplier<Result> action) {
        long startNanos = System.nanoTime();
        Result result = action.get();
        long endNanos = result instanceof Result.Unknown ? Operation.NEVER : System.nanoTime();
        Operation operation = new Operation(ids.incrementAndGet(), client, key, call, startNanos, endNanos, result);
        boolean isRead = call instanceof Call.Read;
        boolean isAnswered = result instanceof Result.ReadValue;
        String outcome = isAnswered ? "answered" : isRead ? "unanswered" : name(result);
        counts.computeIfAbsent(name(call), _ -> new ConcurrentSkipListMap<>()).merge(outcome, 1L, Long::sum);
        if (!isRead || isAnswered) {
            write(operation);
        }
        return operation;
    }

    private void write(Operation operation) {
        lines.print(HistoryCodec.line(operation) + "\n");
    }

    /** Returns the type of a call or result in words, such as "put if". */
    private static String name(Object value) {
        return value.getClass().getSimpleName().replaceAll("\\B(?=[A-Z])", " ").toLowerCase(Locale.ROOT);
    }

    /** Returns the operation counts by type and outcome. */
    public Map<String, Map<String, Long>> counts() {
        return new TreeMap<>(counts);
    }

    /** Flushes and closes the history file. */
    @Override
    public void close() {
        lines.close();
        if (lines.checkError()) {
            throw new IllegalStateException("The history cannot be written to " + file + ".");
        }
    }
}
