package io.quorate.benchmarks.mix;

import io.quorate.acceptance.harness.Tasks;
import io.quorate.benchmarks.cluster.DiskUsage;
import io.quorate.benchmarks.load.LostWriteException;
import io.quorate.benchmarks.stores.BullMq;
import io.quorate.benchmarks.stores.ProcessStats;
import io.quorate.benchmarks.stores.QuorateStore;
import io.quorate.benchmarks.stores.Store;
import io.quorate.benchmarks.stores.Workspace;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/** Loads a store with the data of a mix, and then measures it under that mix. */
public final class MixBenchmark {
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final int POLLS_PER_MINUTE = 4;
    private static final double NANOS_PER_MILLI = 1e6;

    /** Each command that loads a large sorted set rewrites most of its pages, beside the compactions of the other data. */
    private static final int LOAD_TIMEOUT_MILLIS = 600_000;

    /** @param scale a factor for the size of the data */
    public record Plan(Mix mix, int scale, int minutes, Event event) {}

    private final Workspace workspace;
    private final Plan plan;
    private final Store store;
    private final int servers;
    private final Counter cpuMicros;
    private final Counter writtenBytes;
    private final Counter stolenMicros = new Counter(ProcessStats::stolenMicros);

    /** @param workspace used by no other store */
    public MixBenchmark(Workspace workspace, Plan plan, Store store) {
        this.workspace = workspace;
        this.plan = plan;
        this.store = store;
        this.servers = store instanceof QuorateStore cluster ? cluster.workers() : 1;
        // Linux adds the counters of a process that has ended to those of its parent.
        this.cpuMicros = new Counter(() -> store.total(ProcessStats::cpuMicros));
        this.writtenBytes = new Counter(() -> store.total(pid -> ProcessStats.io(pid, "write_bytes")));
    }

    public void run(String name, Consumer<Minute> results) {
        try (Jedis redis = store.connect()) {
            redis.getConnection().setSoTimeout(LOAD_TIMEOUT_MILLIS);
            plan.mix().load(redis, plan.scale());
            plan.event().load(redis);
        }
        if (plan.mix().jobsPerSecond == 0) {
            measure(name, results);
            return;
        }
        List<Integer> ports = IntStream.rangeClosed(1, servers)
                .mapToObj(server -> store.address(server).getPort())
                .toList();
        try (BullMq jobs = BullMq.paced(workspace, ports, plan.mix().jobsPerSecond)) {
            measure(name, results);
            long lost = jobs.finish().lost();
            if (lost > 0) {
                throw new LostWriteException("%,d acknowledged jobs never ran.".formatted(lost));
            }
        }
    }

    private void measure(String name, Consumer<Minute> results) {
        CompletableFuture<Void> events = CompletableFuture.completedFuture(null);
        try (PacedClients clients =
                new PacedClients(store, servers, random -> plan.mix().next(random, plan.scale()))) {
            cpuMicros.take();
            stolenMicros.take();
            writtenBytes.take();
            // An event that outlasts the plan is measured to its end. Each has a timeout.
            for (int minute = 1; minute <= plan.minutes() || !events.isDone(); minute++) {
                int number = minute;
                if (minute <= plan.minutes()) {
                    events = events.thenRunAsync(() -> plan.event().run(store, number), Tasks.THREADS);
                }
                for (int poll = 1; poll <= POLLS_PER_MINUTE; poll++) {
                    pollInfo();
                    clients.awaitElapsed(
                            MINUTE.toNanos() * ((minute - 1L) * POLLS_PER_MINUTE + poll) / POLLS_PER_MINUTE);
                }
                results.accept(minute(name, minute, clients));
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

    private Minute minute(String name, int number, PacedClients clients) {
        Histogram nanos = clients.takeNanos();
        List<String> errors = clients.takeErrors();
        return new Minute(
                name,
                number,
                nanos.getValueAtPercentile(50) / NANOS_PER_MILLI,
                nanos.getValueAtPercentile(99) / NANOS_PER_MILLI,
                nanos.getMaxValue() / NANOS_PER_MILLI,
                cpuMicros.take() / 1e6 / MINUTE.toSeconds(),
                stolenMicros.take() / 1e6 / MINUTE.toSeconds(),
                writtenBytes.take() / 1e6 / MINUTE.toSeconds(),
                store.memoryBytes() >> 20,
                DiskUsage.bytes(workspace.directory()) >> 20,
                errors.size(),
                errors.isEmpty() ? "" : errors.getFirst());
    }

    private static final class Counter {
        private final LongSupplier source;
        private long total;

        Counter(LongSupplier source) {
            this.source = source;
        }

        /** Returns the growth since the previous call. */
        long take() {
            long before = total;
            total = source.getAsLong();
            return total - before;
        }
    }
}
