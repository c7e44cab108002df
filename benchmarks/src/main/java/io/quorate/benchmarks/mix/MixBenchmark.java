package io.quorate.benchmarks.mix;

import io.quorate.acceptance.harness.Tasks;
import io.quorate.benchmarks.cluster.DiskUsage;
import io.quorate.benchmarks.load.LostWriteException;
import io.quorate.benchmarks.stores.BullMq;
import io.quorate.benchmarks.stores.ProcessStats;
import io.quorate.benchmarks.stores.Setup;
import io.quorate.benchmarks.stores.Store;
import io.quorate.benchmarks.stores.Workspace;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/** Loads a store with the data of a mix, and then measures it under that mix. */
public final class MixBenchmark {
    private static final Duration INFO_INTERVAL = Duration.ofSeconds(15);
    private static final double NANOS_PER_MILLI = 1e6;

    /** Each command that loads a large sorted set rewrites most of its pages, beside the compactions of the other data. */
    private static final int LOAD_TIMEOUT_MILLIS = 600_000;

    /** @param scale a factor for the size of the data */
    public record Plan(Mix mix, int scale, Duration warmUp, int rounds, Duration round, Event event) {}

    private final Workspace workspace;
    private final Plan plan;
    private final Setup setup;
    private final Store store;
    private final Counter cpuMicros = new Counter(ProcessStats::cpuMicros);
    private final Counter writtenBytes = new Counter(pid -> ProcessStats.io(pid, "write_bytes"));

    /** @param workspace used by no other store */
    public MixBenchmark(Workspace workspace, Plan plan, Setup setup, Store store) {
        this.workspace = workspace;
        this.plan = plan;
        this.setup = setup;
        this.store = store;
    }

    public void run(Consumer<Round> results) {
        try (Jedis redis = store.connect()) {
            redis.getConnection().setSoTimeout(LOAD_TIMEOUT_MILLIS);
            plan.mix().load(redis, plan.scale());
            plan.event().load(redis);
        }
        if (plan.mix().jobsPerSecond == 0) {
            measure(results);
            return;
        }
        List<Integer> ports = IntStream.rangeClosed(1, store.servers())
                .mapToObj(server -> store.address(server).getPort())
                .toList();
        try (BullMq jobs = BullMq.paced(workspace, ports, plan.mix().jobsPerSecond)) {
            measure(results);
            long lost = jobs.finish().lost();
            if (lost > 0) {
                throw new LostWriteException("%,d acknowledged jobs never ran.".formatted(lost));
            }
        }
    }

    private void measure(Consumer<Round> results) {
        CompletableFuture<Void> events = CompletableFuture.completedFuture(null);
        try (PacedClients clients = new PacedClients(
                store, plan.mix()::gapNanos, random -> plan.mix().next(random, plan.scale()))) {
            cpuMicros.take();
            writtenBytes.take();
            long endNanos = 0;
            long infoNanos = 0;
            // An event that outlasts the plan is measured to its end. Each has a timeout.
            for (int round = 0; round <= plan.rounds() || !events.isDone(); round++) {
                int number = round;
                if (round <= plan.rounds()) {
                    events = events.thenRunAsync(() -> plan.event().run(store, number), Tasks.THREADS);
                }
                long stolenMicros = ProcessStats.stolenMicros();
                Duration length = round == 0 ? plan.warmUp() : plan.round();
                for (endNanos += length.toNanos(); infoNanos < endNanos; infoNanos += INFO_INTERVAL.toNanos()) {
                    clients.awaitElapsed(infoNanos);
                    pollInfo();
                }
                clients.awaitElapsed(endNanos);
                results.accept(round(round, clients, length, ProcessStats.stolenMicros() - stolenMicros));
            }
            Tasks.join(events);
        }
    }

    private void pollInfo() {
        try (Jedis redis = store.connect()) {
            redis.info();
        } catch (JedisException unavailable) {
            if (plan.event() != Event.RESTART) {
                throw unavailable;
            }
        }
    }

    private Round round(int number, PacedClients clients, Duration length, long stolenMicros) {
        Histogram nanos = clients.takeNanos();
        List<String> errors = clients.takeErrors();
        return new Round(
                setup,
                number,
                nanos.getValueAtPercentile(50) / NANOS_PER_MILLI,
                nanos.getValueAtPercentile(99) / NANOS_PER_MILLI,
                nanos.getMaxValue() / NANOS_PER_MILLI,
                cpuMicros.take() / 1e6 / length.toSeconds(),
                stolenMicros / 1e6 / length.toSeconds(),
                writtenBytes.take() / 1e6 / length.toSeconds(),
                store.memoryBytes() >> 20,
                DiskUsage.bytes(workspace.directory()) >> 20,
                errors.size(),
                errors.isEmpty() ? "" : errors.getFirst());
    }

    /** A counter of the servers' processes. Linux adds that of a child to its parent's when the child ends. */
    private final class Counter {
        private final LongUnaryOperator source;
        private final Map<Long, Long> totals = new HashMap<>();

        Counter(LongUnaryOperator source) {
            this.source = source;
        }

        /** Returns the growth since the previous call, without the servers that have ended meanwhile. */
        long take() {
            long growth = 0;
            for (ProcessHandle process : store.processes()) {
                if (process.parent().equals(Optional.of(ProcessHandle.current()))) {
                    long total = source.applyAsLong(process.pid());
                    growth += Math.max(0, total - Objects.requireNonNullElse(totals.put(process.pid(), total), 0L));
                }
            }
            return growth;
        }
    }
}
