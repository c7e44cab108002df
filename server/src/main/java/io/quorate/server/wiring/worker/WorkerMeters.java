package io.quorate.server.wiring.worker;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/** Registers a worker's figures as meters, all named {@code quorate_…} with base units. */
public final class WorkerMeters {
    private final MeterRegistry registry;
    private final Supplier<WorkerStats> stats;

    private WorkerMeters(MeterRegistry registry, Supplier<WorkerStats> stats) {
        this.registry = registry;
        this.stats = stats;
    }

    /** Registers the meters; they ask for the figures at each scrape. */
    public static void bind(MeterRegistry registry, Supplier<WorkerStats> stats) {
        WorkerMeters meters = new WorkerMeters(registry, stats);
        meters.gauge("quorate.partitions.held", "Replicas on this worker.", WorkerStats::partitionsHeld);
        meters.gauge("quorate.partitions.led", "Partitions that this worker leads.", WorkerStats::partitionsLed);
        meters.gauge(
                "quorate.partitions.damaged",
                "Replicas on this worker of which something does not read back.",
                current -> current.store().damaged());
        meters.gauge(
                "quorate.store.read.through.time.seconds",
                "When everything in the store had been read last to look for damage; 0 before that.",
                current -> current.store().scrubbedAtMillis() / 1e3);
        meters.counter(
                "quorate.store.read.bytes",
                "Read from the store to look for damage.",
                current -> current.store().bytesRead());
        meters.gauge("quorate.table.bytes", "Memory tables and read caches.", WorkerStats::tableBytes);
        meters.gauge(
                "quorate.remembered",
                "Idempotency keys and client sessions that the replicas on this worker remember.",
                WorkerStats::idempotencyRecords);
        meters.gauge("quorate.log.bytes", "Segments of the shared log.", WorkerStats::logBytes);
        meters.gauge(
                "quorate.log.pending.bytes",
                "Records that wait for the disk.",
                current -> current.log().pendingBytes());
        meters.gauge("quorate.disk.free.bytes", "What the disk still has.", WorkerStats::freeBytes);
        meters.gauge("quorate.disk.low", "1 while writes that grow are refused.", current -> current.diskLow() ? 1 : 0);
        meters.gauge("quorate.map.version", "The version of the map that is known.", WorkerStats::mapVersion);
        meters.gauge(
                "quorate.clock.stepped.seconds",
                "Sum of the steps of the wall clock since the worker started; positive is forward.",
                current -> current.clockSteppedMillis() / 1e3);
        meters.gauge("quorate.watches", "Watches that are open on this worker.", WorkerStats::watches);
        meters.gauge(
                "quorate.redis.connections",
                "Connections of Redis clients to this worker.",
                WorkerStats::redisConnections);
        meters.counter("quorate.watch.changes", "Changes that were written to watches.", WorkerStats::changesWatched);
        meters.counter(
                "quorate.log.records",
                "Records made durable.",
                current -> current.log().recordsWritten());
        meters.counter(
                "quorate.log.syncs",
                "Blocks made durable.",
                current -> current.log().syncs());
        meters.counter(
                "quorate.log.sync.seconds",
                "Time spent in making them durable.",
                current -> current.log().syncNanosTotal() / 1e9);
    }

    private void gauge(String name, String description, ToDoubleFunction<WorkerStats> value) {
        Gauge.builder(name, () -> value.applyAsDouble(stats.get()))
                .description(description)
                .register(registry);
    }

    private void counter(String name, String description, ToDoubleFunction<WorkerStats> value) {
        FunctionCounter.builder(name, stats, supplier -> value.applyAsDouble(supplier.get()))
                .description(description)
                .register(registry);
    }
}
