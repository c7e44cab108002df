package io.quorate.benchmarks.stores;

import io.quorate.acceptance.harness.ChildProcess;
import io.quorate.benchmarks.load.DeliveryLatency;
import io.quorate.benchmarks.load.Load;
import io.quorate.benchmarks.load.LoadGenerator;
import io.quorate.benchmarks.load.LoadResult;
import io.quorate.benchmarks.load.LockHandover;
import io.quorate.benchmarks.load.MeasurementListener;
import io.quorate.benchmarks.load.Timing;
import io.quorate.benchmarks.report.PeersReport;
import io.quorate.benchmarks.wire.Content;
import io.quorate.benchmarks.wire.EtcdCodec;
import io.quorate.benchmarks.wire.RedisCodec;
import io.quorate.benchmarks.wire.RedisWrite;
import io.quorate.benchmarks.wire.Wait;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Runs the workloads of {@code bench peers}. One cluster of this build serves the whole run; each reference runs only
 * during its own workloads, because idle servers also use CPU. Baselines run every workload, so that all builds have had
 * the same load when they are compared.
 */
public final class PeersBenchmark {
    /** An AOT cache carries profiles for the JIT compiler, and a baseline may have none. */
    private static final String NO_AOT_CACHE = "-XX:AOTMode=off";

    private static final Duration SHORT_WARM_UP = Duration.ofMillis(500);
    private static final int WORKERS = 4;
    private static final int LARGE_VALUE_BYTES = 100_000;
    private static final int LARGE_KEYS = 1_000;
    private static final int HOT_ACCOUNTS = 10;
    private static final int SERVE_NODES = 3;

    private static final Duration VERSION_TIMEOUT = Duration.ofSeconds(60);

    /**
     * @param baselines the launchers of earlier builds
     * @param references those that may take part
     * @param warmUp how long each build runs each workload before the first round
     */
    public record Plan(
            List<Path> baselines, Set<Reference> references, int rounds, Duration measured, Duration warmUp) {}

    /**
     * A running store.
     *
     * @param filled reads and writes the keys that the store was filled with
     * @param acknowledgement what its writes wait for
     */
    private record Target(String title, Store store, Supplier<LoadGenerator> filled, Wait acknowledgement) {}

    private final Workspace workspace;
    private final Plan plan;
    private final Consumer<String> events;
    private final Consumer<PeersReport.Sample> samples;
    private final Set<String> versions = new LinkedHashSet<>();

    /** @param events receives progress messages */
    public PeersBenchmark(
            Workspace workspace, Plan plan, Consumer<String> events, Consumer<PeersReport.Sample> samples) {
        this.workspace = workspace;
        this.plan = plan;
        this.events = events;
        this.samples = samples;
    }

    /** Runs the workloads, and returns a description of each store that took part. */
    public List<String> run(Collection<PeersWorkload> workloads) {
        QuorateStore cluster = start(PeersReport.THIS_BUILD, QuorateStore.script());
        versions.add("%s, %d workers in one process, JVM options `%s`"
                .formatted(cluster.version(), cluster.workers(), cluster.jvmOptions()));
        List<Target> builds = new ArrayList<>(startBaselines());
        builds.addFirst(new Target(PeersReport.THIS_BUILD, cluster, cluster::generator, Wait.NOTHING));
        Map<Reference, Target> running = new EnumMap<>(Reference.class);
        for (PeersWorkload workload : workloads) {
            List<Reference> references = workload.references();
            running.forEach((reference, target) -> {
                if (!references.contains(reference) && !target.store().equals(cluster)) {
                    target.store().close();
                }
            });
            running.keySet().retainAll(references);
            references.stream()
                    .filter(plan.references()::contains)
                    .forEach(reference -> running.computeIfAbsent(reference, _ -> start(reference, cluster)));
            compare(
                    workload,
                    Stream.concat(builds.stream(), running.values().stream()).toList());
        }
        return List.copyOf(versions);
    }

    private QuorateStore start(String title, Path launcher) {
        events.accept("Starting, filling and warming up %s…".formatted(title));
        QuorateStore cluster =
                new QuorateStore(workspace, WORKERS, launcher, plan.baselines().isEmpty() ? "" : NO_AOT_CACHE);
        LoadGenerator generator = cluster.generator();
        generator.fill();
        generator.run(Load.WRITES, new Timing(plan.warmUp(), plan.warmUp(), 0), MeasurementListener.NONE);
        return cluster;
    }

    private Target start(Reference reference, QuorateStore ours) {
        return switch (reference) {
            case LEADER -> new Target(reference.title, ours, ours::viaLeaders, Wait.NOTHING);
            case HTTP -> new Target(reference.title, ours, ours::viaHttp, Wait.NOTHING);
            case SINGLE -> new Target(reference.title, ours, ours::generator, Wait.NOTHING);
            case SERVE -> fill(reference, ServeStore.start(workspace, SERVE_NODES), Wait.NOTHING);
            case ETCD -> fill(reference, EtcdStore.start(workspace), Wait.NOTHING);
            case REPLICATED ->
                fill(reference, RedisStore.start(workspace, RedisStore.REPLICAS, Wait.DISKS), Wait.DISKS);
            case ASYNCHRONOUS -> fill(reference, RedisStore.asynchronous(workspace), Wait.NOTHING);
        };
    }

    private Target fill(Reference reference, Store store, Wait wait) {
        events.accept("Filling %s…".formatted(reference.title));
        versions.add(reference.title + ": " + store.version());
        store.generator().fill();
        return new Target(reference.title, store, store::generator, wait);
    }

    private List<Target> startBaselines() {
        List<Target> targets = new ArrayList<>();
        for (Path launcher : plan.baselines()) {
            String title = "Baseline " + (targets.size() + 1);
            ChildProcess version = workspace.start("version", List.of(launcher.toString(), "--version"));
            version.awaitSuccess(VERSION_TIMEOUT);
            QuorateStore cluster = start(title, launcher);
            versions.add(
                    "%s: %s, JVM options `%s`".formatted(title, version.output().strip(), cluster.jvmOptions()));
            targets.add(new Target(title, cluster, cluster::generator, Wait.NOTHING));
        }
        return targets;
    }

    /** Alternates between the stores, in reverse order in every second round, so that drift affects them equally. */
    private void compare(PeersWorkload workload, List<Target> targets) {
        events.accept("Warming up for %s…".formatted(workload));
        for (Target target : targets) {
            // Redis has no JIT compiler, and only needs its keys created.
            boolean compiles =
                    target.store() instanceof QuorateStore || target.title().equals(Reference.SERVE.title);
            Duration warmUp = compiles ? plan.warmUp() : SHORT_WARM_UP;
            measure(workload, target, 0, new Timing(warmUp, SHORT_WARM_UP, 0));
        }
        for (int round = 1; round <= plan.rounds(); round++) {
            for (Target target : round % 2 == 1 ? targets : targets.reversed()) {
                PeersReport.Sample sample =
                        measure(workload, target, round, new Timing(SHORT_WARM_UP, plan.measured(), 0));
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
                workload, target.title(), round, result, cpuMicros, usage.clientCores(), memoryBytes);
    }

    private LoadResult runLoad(PeersWorkload workload, Target target, Timing timing, ResourceUsage usage) {
        LoadGenerator filled = target.filled().get();
        return switch (workload) {
            case SET, SET_512, SET_64X16 -> runAndVerify(target, filled, workload.load(), timing, usage);
            case GET, GET_64X16 -> filled.run(workload.load(), timing, usage);
            case SET_100KB -> runAndVerify(target, withLargeValues(filled), workload.load(), timing, usage);
            case MGET, MSET, LIMITER ->
                generator(target, RedisWrite.valueOf(workload.name()), workspace.keys())
                        .run(Load.WRITES, timing, usage);
            case TRANSFER -> transfers(target).run(Load.WRITES, timing, usage);
            case HOT_TRANSFER ->
                generator(target, RedisWrite.TRANSFER, HOT_ACCOUNTS).run(Load.WRITES, timing, usage);
            case LOCK -> LockHandover.measure(((QuorateStore) target.store()).controller(), timing, usage);
            case PUBLISH -> delivery(target, DeliveryLatency.Kind.PUBLISH).run(timing, usage);
            case BLPOP -> delivery(target, DeliveryLatency.Kind.RPUSH).run(timing, usage);
            case BULLMQ -> BullMq.measure(workspace, target.store(), timing, usage);
        };
    }

    private LoadGenerator transfers(Target target) {
        LoadGenerator filled = target.store().generator();
        if (target.title().equals(Reference.ETCD.title)) {
            return filled.withOwnKeys(
                    slots -> EtcdCodec.ofTransfers(workspace.content(), slots, workspace.keys()), workspace.keys());
        }
        return target.title().equals(Reference.SINGLE.title)
                ? filled
                : generator(target, RedisWrite.TRANSFER, workspace.keys());
    }

    private LoadGenerator withLargeValues(LoadGenerator filled) {
        Content large = new Content(LARGE_VALUE_BYTES, workspace.keys());
        return filled.withOwnKeys(_ -> new RedisCodec(large, Wait.NOTHING), LARGE_KEYS);
    }

    private static DeliveryLatency delivery(Target target, DeliveryLatency.Kind kind) {
        return new DeliveryLatency(
                kind, target.store().address(1), target.store().address(2));
    }

    private LoadGenerator generator(Target target, RedisWrite write, int keys) {
        return target.store()
                .generator()
                .withOwnKeys(
                        slots -> new RedisCodec(workspace.content(), target.acknowledgement(), write, 0, keys), keys);
    }

    private static LoadResult runAndVerify(
            Target target, LoadGenerator generator, Load load, Timing timing, ResourceUsage usage) {
        LoadResult result = generator.run(load, timing, usage);
        generator.verify(target.title());
        return result;
    }
}
