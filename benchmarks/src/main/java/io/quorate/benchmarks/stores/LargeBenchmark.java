package io.quorate.benchmarks.stores;

import io.quorate.benchmarks.load.LargeData;
import io.quorate.benchmarks.load.LargeOperation;
import io.quorate.benchmarks.load.LoadResult;
import io.quorate.benchmarks.mix.ShortCommands;
import io.quorate.benchmarks.report.LargeReport.Sample;
import io.quorate.benchmarks.report.LargeReport.Subject;
import io.quorate.benchmarks.wire.Wait;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Runs the commands of {@code bench large}, first in Valkey and then in one {@code quorate up}. Data is uncached if it was
 * loaded before a restart, and no command has read it since.
 */
public final class LargeBenchmark {
    private static final int WORKERS = 4;
    private static final int DATABASE = 1;
    private static final int WARM_UP_DATABASE = 2;

    /** Enough for most commands to become long requests. */
    private static final int WARM_UP_SIZE = 100_000;

    private static final Duration SHORT_COMMANDS_WARM_UP = Duration.ofSeconds(3);
    private static final Duration MIN_WINDOW = Duration.ofMillis(100);

    /** Includes the background work after a command that removes data. */
    private static final Duration REMOVAL_WINDOW = Duration.ofSeconds(2);

    private static final Duration REPLY_TIMEOUT = Duration.ofMinutes(10);

    /**
     * @param operations in their natural order
     * @param size the number of keys or elements
     * @param warmUps how often the commands run on other data after a start
     */
    public record Plan(
            List<LargeOperation> operations, int size, int rounds, int warmUps, boolean cached, boolean uncached) {}

    private final Workspace workspace;
    private final Plan plan;
    private final Consumer<String> events;
    private final Consumer<Sample> samples;
    private final List<String> failures = new ArrayList<>();

    /** @param events receives progress messages */
    public LargeBenchmark(Workspace workspace, Plan plan, Consumer<String> events, Consumer<Sample> samples) {
        this.workspace = workspace;
        this.plan = plan;
        this.events = events;
        this.samples = samples;
    }

    /** Returns a message for each command that has failed. */
    public List<String> run() {
        try (Store valkey = RedisStore.start(workspace, RedisStore.REPLICAS, Wait.NOTHING)) {
            events.accept(valkey.version());
            Database database = new Database(valkey, DATABASE, plan.size());
            for (int round = 0; round < plan.rounds(); round++) {
                database.measureAll(Subject.VALKEY);
            }
        }
        try (QuorateStore cluster = new QuorateStore(workspace, WORKERS)) {
            events.accept(cluster.version());
            run(cluster);
        }
        return List.copyOf(failures);
    }

    private void run(QuorateStore cluster) {
        Database measured = new Database(cluster, DATABASE, plan.size());
        Database other = new Database(cluster, WARM_UP_DATABASE, Math.min(WARM_UP_SIZE, plan.size()));
        for (int round = 0; round < plan.rounds(); round++) {
            if (plan.uncached()) {
                events.accept("Loading the data and restarting…");
                other.loadAll(Subject.CACHED);
                measured.loadAll(Subject.UNCACHED);
                cluster.restart();
                other.warmUp();
                measured.measureAll(Subject.UNCACHED);
            } else if (round == 0) {
                other.warmUp();
            }
            if (plan.cached()) {
                measured.measureAll(Subject.CACHED);
            }
        }
    }

    /** A database of a store, and the data that it has. */
    private final class Database {
        private final Store store;
        private final int number;
        private final int size;
        private final ShortCommands shortCommands;
        private final Set<String> loaded = new HashSet<>();

        Database(Store store, int number, int size) {
            this.store = store;
            this.number = number;
            this.size = size;
            this.shortCommands = new ShortCommands(store, workspace.content(), number);
        }

        private Jedis connect() {
            Jedis redis = store.connect();
            redis.getConnection().setSoTimeout((int) REPLY_TIMEOUT.toMillis());
            redis.select(number);
            return redis;
        }

        void loadAll(Subject subject) {
            try (Jedis redis = connect()) {
                plan.operations().forEach(operation -> load(redis, operation, subject));
            }
        }

        /**
         * Loads a command's data unless it is there, and returns its name. Commands share their data, except that each
         * has its own uncached collection. The strings sort first, so that a SCAN begins at their tombstones.
         */
        private String load(Jedis redis, LargeOperation operation, Subject subject) {
            LargeData data = operation.data();
            int copy = subject == Subject.UNCACHED ? users(data).indexOf(operation) : 0;
            String name = data == LargeData.KEYS ? "#key" : data + "-" + copy;
            if (loaded.add(name)) {
                data.load(redis, name, size);
            }
            return name;
        }

        private List<LargeOperation> users(LargeData data) {
            return plan.operations().stream()
                    .filter(operation -> operation.data() == data)
                    .toList();
        }

        private void cleanUp(Jedis redis, LargeOperation operation, String name) {
            redis.del(LargeOperation.RESULT);
            boolean isNeeded =
                    operation == LargeOperation.DEL && plan.operations().contains(LargeOperation.SCAN);
            if (operation.removes() && !isNeeded) {
                redis.del(name);
                loaded.remove(name);
            }
        }

        /** The short commands run meanwhile, because the JVM compiles only the paths that it has seen. */
        void warmUp() {
            events.accept("Warming up…");
            try (Jedis redis = connect()) {
                for (int round = 0; round < plan.warmUps(); round++) {
                    shortCommands.warmUp(SHORT_COMMANDS_WARM_UP);
                    for (LargeOperation operation : plan.operations()) {
                        String name = load(redis, operation, Subject.CACHED);
                        LargeOperation.Call call = operation.prepare(redis, name, size);
                        call.check(run(operation, call, MIN_WINDOW).timed().reply());
                        cleanUp(redis, operation, name);
                    }
                }
            }
        }

        private void runUntimed(Jedis redis, LargeOperation operation, String name) {
            LargeOperation.Call call = operation.prepare(redis, name, size);
            call.check(call.send());
            cleanUp(redis, operation, name);
        }

        /** Continues after a command that fails in Quorate, because a run is expensive to repeat. */
        void measureAll(Subject subject) {
            for (LargeOperation operation : plan.operations()) {
                String name;
                try (Jedis redis = connect()) {
                    name = load(redis, operation, subject);
                }
                try (Jedis redis = connect()) {
                    if (subject == Subject.CACHED && !operation.removes() && operation.requiredRatio() > 0) {
                        runUntimed(redis, operation, name);
                    }
                    samples.accept(measure(operation, subject, operation.prepare(redis, name, size)));
                } catch (IllegalStateException | JedisException failure) {
                    if (subject == Subject.VALKEY) {
                        throw failure;
                    }
                    failures.add("%s failed on %s data. %s".formatted(operation, subject, failure.getMessage()));
                    events.accept(failures.getLast());
                }
                try (Jedis redis = connect()) {
                    cleanUp(redis, operation, name);
                }
            }
        }

        private Sample measure(LargeOperation operation, Subject subject, LargeOperation.Call call) {

            // A SCAN must be fast before a compaction has removed the tombstones.
            if (operation != LargeOperation.SCAN) {
                store.awaitIdle();
            }
            long pid = store.processes().getFirst().pid();
            ProcessStats.resetPeak(pid);
            long bytesBefore = ProcessStats.peakBytes(pid);
            Duration window = operation.removes() && subject != Subject.VALKEY ? REMOVAL_WINDOW : MIN_WINDOW;
            Run run = run(operation, call, window);
            long peakBytes = ProcessStats.peakBytes(pid);
            call.check(run.timed().reply());
            return new Sample(
                    operation,
                    subject,
                    run.timed().millis(),
                    run.others(),
                    peakBytes,
                    Math.max(0, peakBytes - bytesBefore));
        }

        private Run run(LargeOperation operation, LargeOperation.Call call, Duration window) {
            if (operation == LargeOperation.DEL) {
                // It may lock the partition, for longer than a client waits.
                return new Run(Timed.of(call), null);
            }
            ShortCommands.Observed<Timed> observed = shortCommands.during(() -> Timed.of(call), window);
            return new Run(observed.result(), observed.latency());
        }
    }

    private record Run(Timed timed, LoadResult.@Nullable Latency others) {}

    private record Timed(Object reply, double millis) {
        static Timed of(LargeOperation.Call call) {
            long startNanos = System.nanoTime();
            Object reply = call.send();
            return new Timed(reply, (System.nanoTime() - startNanos) / 1e6);
        }
    }
}
