package io.quorate.resp.execution;

import io.quorate.core.cluster.RedisConfig;
import io.quorate.core.port.WorkerService;
import java.time.Instant;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Connects the loops of a worker process with the {@link Snapshots} of its node. Thread-safe. */
public final class SnapshotLink {
    /**
     * One loop. Except for {@code changes}, its members are for tasks of its executor.
     *
     * @param changes counts the changes of keys that its replicas have applied
     * @param stopClients makes it accept no further request of a client
     */
    public record Loop(
            Executor executor,
            WorkerService service,
            Supplier<RedisConfig> config,
            LongSupplier changes,
            Runnable stopClients) {}

    private final SortedMap<String, Loop> loops = new TreeMap<>();
    private final Instant start = Instant.now();
    private long earlierChanges;
    private volatile Optional<Snapshots> snapshots = Optional.empty();

    /** Replaces the loop's predecessor, if it has restarted. */
    public synchronized void add(String id, Loop loop) {
        Loop earlier = loops.put(id, loop);
        earlierChanges += earlier == null ? 0 : earlier.changes().getAsLong();
    }

    /** Returns the first loop, once it has started. */
    public synchronized Optional<Loop> first() {
        return loops.values().stream().findFirst();
    }

    /** Never decreases. */
    public synchronized long changes() {
        return earlierChanges
                + loops.values().stream()
                        .mapToLong(loop -> loop.changes().getAsLong())
                        .sum();
    }

    public synchronized void stopClients() {
        loops.values().forEach(loop -> loop.executor().execute(loop.stopClients()));
    }

    /** Without a node, it is that of a Redis that has not saved since its start. */
    public Snapshots.Status status() {
        return snapshots
                .map(Snapshots::status)
                .orElseGet(() ->
                        new Snapshots.Status(changes(), start, false, Optional.empty(), Optional.empty(), 0, 0, 0));
    }

    public void attach(Snapshots ofNode) {
        snapshots = Optional.of(ofNode);
    }

    /** Empty unless the worker is part of a node. */
    public Optional<Snapshots> snapshots() {
        return snapshots;
    }
}
