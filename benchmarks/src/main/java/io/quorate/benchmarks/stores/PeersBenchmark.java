package io.quorate.benchmarks.stores;

import io.quorate.benchmarks.load.CodecFactory;
import io.quorate.benchmarks.load.DeliveryLatency;
import io.quorate.benchmarks.load.Load;
import io.quorate.benchmarks.load.LoadGenerator;
import io.quorate.benchmarks.load.LoadResult;
import io.quorate.benchmarks.load.LockHandover;
import io.quorate.benchmarks.load.Timing;
import io.quorate.benchmarks.report.PeersReport;
import io.quorate.benchmarks.wire.CommandCodec;
import io.quorate.benchmarks.wire.EtcdCodec;
import io.quorate.benchmarks.wire.RedisCodec;
import io.quorate.benchmarks.wire.RedisWrite;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Runs workloads of {@code bench peers} on one number of nodes. A store runs only during its own workloads, because idle
 * servers also use CPU. Baselines run every workload, so that all builds have had the same load when they are compared.
 */
public final class PeersBenchmark {
    private static final Duration SHORT_WARM_UP = Duration.ofMillis(500);
    private static final Duration MAX_COMPACTION_WAIT = Duration.ofMinutes(3);
    private static final int HOT_ACCOUNTS = 10;

    /**
     * @param baselines the launchers of earlier builds
     * @param setups the stores to compare, or none for those of each workload
     * @param warmUp how long each build runs each workload before the first round
     */
    public record Plan(List<Path> baselines, List<Setup> setups, int rounds, Duration measured, Duration warmUp) {}

    /** A running store. */
    private record Target(String title, Setup setup, Store store) {}

    private final Workspace workspace;
    private final Plan plan;
    private final int nodes;
    private final Consumer<String> events;
    private final Consumer<PeersReport.Sample> samples;
    private final Set<Store> filled = new HashSet<>();

    /** @param events receives progress messages */
    public PeersBenchmark(
            Workspace workspace, Plan plan, int nodes, Consumer<String> events, Consumer<PeersReport.Sample> samples) {
        this.workspace = workspace;
        this.plan = plan;
        this.nodes = nodes;
        this.events = events;
        this.samples = samples;
    }

    public void run(List<PeersWorkload> workloads) {
        List<Target> baselines = new ArrayList<>();
        for (Path launcher : plan.baselines()) {
            // An AOT cache carries profiles for the JIT compiler, and a baseline may have none.
            workspace.disableAotCache();
            Store store = new ServeStore(workspace, nodes, launcher);
            workspace.syncLatency().verify(store, true);
            baselines.add(started("Baseline " + (baselines.size() + 1), Setup.DURABLE, store));
        }
        Map<Setup, Target> running = new EnumMap<>(Setup.class);
        for (PeersWorkload workload : workloads) {
            // etcd makes its system calls without the C library, so its syncs cannot be delayed.
            List<Setup> setups = workload.setups(plan.setups()).stream()
                    .filter(setup ->
                            setup != Setup.ETCD || workspace.syncLatency().millis() == 0)
                    .toList();
            running.values().stream()
                    .filter(target -> !setups.contains(target.setup()))
                    .forEach(target -> target.store().close());
            running.keySet().retainAll(setups);
            Stream<Target> targets = setups.stream()
                    .map(setup -> running.computeIfAbsent(
                            setup, _ -> started(setup.title, setup, setup.start(workspace, nodes))));
            compare(workload, Stream.concat(targets, baselines.stream()).toList());
        }
    }

    private Target started(String title, Setup setup, Store store) {
        events.accept(title + ": " + store.version());
        return new Target(title, setup, store);
    }

    /** Alternates between the stores, in reverse order in every second round, so that drift affects them equally. */
    private void compare(PeersWorkload workload, List<Target> targets) {
        events.accept("Filling and warming up for %s…".formatted(workload));
        for (Target target : targets) {
            if (workload == PeersWorkload.ZADD_64X16) {
                generator(target, RedisWrite.ZADD, workspace.keys()).fill(workload.load());
            } else if (workload.isJson()) {
                json(target, "JSON.SET", "$", workspace.content().document()).fill(workload.load());
            } else if (workload != PeersWorkload.BULLMQ && filled.add(target.store())) {
                target.store().generator().fill();
            }
            target.store().awaitIdle(MAX_COMPACTION_WAIT);
            // The other stores have no JIT compiler.
            if (target.setup().isQuorate()) {
                measure(workload, target, 0, new Timing(plan.warmUp(), SHORT_WARM_UP));
            }
        }
        for (int round = 1; round <= plan.rounds(); round++) {
            for (Target target : round % 2 == 1 ? targets : targets.reversed()) {
                PeersReport.Sample sample =
                        measure(workload, target, round, new Timing(SHORT_WARM_UP, plan.measured()));
                if (sample.result().operations() == 0 || sample.result().missing() > 0) {
                    throw new IllegalStateException("The workload failed: " + sample.text());
                }
                samples.accept(sample);
            }
        }
    }

    private PeersReport.Sample measure(PeersWorkload workload, Target target, int round, Timing timing) {
        ResourceUsage usage = new ResourceUsage(target.store().processes());
        LoadResult result = runLoad(workload, target, timing, usage);
        long memoryBytes = target.store().memoryBytes();
        target.store().awaitIdle();
        double cpuMicros = usage.micros() / (double) Math.max(1, result.operations());
        return new PeersReport.Sample(
                workload, nodes, target.title(), round, result, cpuMicros, usage.clientCores(), memoryBytes);
    }

    private LoadResult runLoad(PeersWorkload workload, Target target, Timing timing, ResourceUsage usage) {
        LoadGenerator strings = target.store().generator();
        Load load = workload.load();
        return switch (workload) {
            case SET, SET_1, SET_64X16 -> runAndVerify(target, strings, load, timing, usage);
            case GET, GET_64X16 -> strings.run(load, timing, usage);
            case JSON_SET ->
                json(target, "JSON.SET", "$", workspace.content().document()).run(load, timing, usage);
            case JSON_GET -> json(target, "JSON.GET", "$.owner.name").run(load, timing, usage);
            case JSON_NUMINCRBY ->
                json(target, "JSON.NUMINCRBY", "$.visits", "1").run(load, timing, usage);
            case ZADD_64X16 ->
                generator(target, RedisWrite.ZADD, workspace.keys()).run(load, timing, usage);
            case MGET, MSET, LIMITER ->
                generator(target, RedisWrite.valueOf(workload.name()), workspace.keys())
                        .run(load, timing, usage);
            case TRANSFER ->
                generator(target, RedisWrite.TRANSFER, workspace.keys()).run(load, timing, usage);
            case HOT_TRANSFER ->
                generator(target, RedisWrite.TRANSFER, HOT_ACCOUNTS).run(load, timing, usage);
            case LOCK -> LockHandover.measure(((ServeStore) target.store()).controller(), timing, usage);
            case PUBLISH -> delivery(target, DeliveryLatency.Kind.PUBLISH).run(timing, usage);
            case BLPOP -> delivery(target, DeliveryLatency.Kind.RPUSH).run(timing, usage);
            case BULLMQ -> BullMq.measure(workspace, target.store(), timing, usage);
        };
    }

    /** The keys of the documents follow those of the strings. */
    private LoadGenerator json(Target target, String... command) {
        CodecFactory codec = _ -> CommandCodec.onKeys(
                List.of(command), workspace.keys(), workspace.content().valueBytes());
        return target.store().generator().withOwnKeys(codec, workspace.keys());
    }

    private static DeliveryLatency delivery(Target target, DeliveryLatency.Kind kind) {
        return new DeliveryLatency(
                kind, target.store().address(1), target.store().address(2));
    }

    private LoadGenerator generator(Target target, RedisWrite write, int keys) {
        int database = write == RedisWrite.TRANSFER && target.setup().isQuorate() ? ServeStore.SHARDED_DATABASE : 0;
        CodecFactory codec = target.setup() == Setup.ETCD
                ? slots -> EtcdCodec.ofTransfers(workspace.content(), slots, keys)
                : _ -> new RedisCodec(workspace.content(), target.setup().acknowledgement(), write, database, keys);
        return target.store().generator().withOwnKeys(codec, keys);
    }

    private static LoadResult runAndVerify(
            Target target, LoadGenerator generator, Load load, Timing timing, ResourceUsage usage) {
        LoadResult result = generator.run(load, timing, usage);
        generator.verify(target.title());
        return result;
    }
}
