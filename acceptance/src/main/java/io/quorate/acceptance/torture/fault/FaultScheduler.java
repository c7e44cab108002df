package io.quorate.acceptance.torture.fault;

import io.quorate.acceptance.harness.Polling;
import io.quorate.acceptance.harness.Tasks;
import io.quorate.acceptance.torture.client.ClientWorkload;
import io.quorate.acceptance.torture.client.MastersCheck;
import io.quorate.acceptance.torture.cluster.FaultType;
import io.quorate.acceptance.torture.cluster.RunPlan;
import io.quorate.acceptance.torture.cluster.TortureEnvironment;
import io.quorate.acceptance.torture.cluster.TorturedCluster;
import io.quorate.platform.threads.Pause;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Injects faults one after another, each type equally often, with fault-free intervals in between. Occasionally two
 * faults overlap.
 */
public final class FaultScheduler {
    /** The time that the cluster may take to become healthy after all faults have ended. */
    public static final Duration HEALTHY_TIMEOUT = Duration.ofSeconds(90);

    private static final Duration WRITES_TIMEOUT = Duration.ofSeconds(20);
    private static final long MIN_INTERVAL_MILLIS = 800;
    private static final long MAX_INTERVAL_MILLIS = 2_500;
    private static final int OVERLAP_ONE_IN = 4;

    /** The faults that may overlap. They leave all disks intact, so two of them cannot lose data. */
    private static final Set<FaultType> MAY_OVERLAP = EnumSet.of(
            FaultType.KILL,
            FaultType.KILL_CONTROLLER,
            FaultType.PAUSE,
            FaultType.PAUSE_CONTROLLER,
            FaultType.CUT,
            FaultType.TARGET_AWAY);

    private final TortureEnvironment environment;
    private final List<FaultType> kinds;
    private final TorturedCluster cluster;
    private final ClientWorkload workload;
    private final Consumer<String> events;
    private final List<FaultReport> reports = new ArrayList<>();
    private final Set<FaultType> injected = EnumSet.noneOf(FaultType.class);

    public FaultScheduler(TortureEnvironment environment, ClientWorkload workload, Consumer<String> events) {
        this.environment = environment;
        this.cluster = environment.cluster();
        this.kinds = cluster.plan.faults().stream()
                .filter(kind -> !environment.unsupportedFaults().containsKey(kind))
                .toList();
        this.workload = workload;
        this.events = events;
    }

    /** Injects faults until the time is up and each type has had its turn, or until the cluster fails to recover. */
    public void run() {
        SplittableRandom seeds = new SplittableRandom(cluster.plan.seed);
        Deque<FaultType> next = new ArrayDeque<>();
        long endNanos = System.nanoTime() + cluster.plan.faultDuration().toNanos();
        boolean healed = true;
        while (healed && !kinds.isEmpty() && (System.nanoTime() - endNanos < 0 || !injected.containsAll(kinds))) {
            SplittableRandom random = seeds.split();
            if (next.isEmpty()) {
                List<FaultType> shuffled = new ArrayList<>(kinds);
                Collections.shuffle(shuffled, new Random(random.nextLong()));
                next.addAll(shuffled);
            }
            healed = Pause.millis(random.nextLong(MIN_INTERVAL_MILLIS, MAX_INTERVAL_MILLIS))
                    && injectAndRecover(next.removeFirst(), random);
            if (healed) {
                new MastersCheck(cluster).run();
            }
        }
    }

    /** Injects one or two faults and returns whether the cluster became healthy afterwards. */
    private boolean injectAndRecover(FaultType kind, SplittableRandom random) {
        Map<Integer, String> leaders = cluster.view().status().leaders();
        long injectedNanos = System.nanoTime();
        ActiveFault first = new FaultInjector(environment, random, Set.of()).inject(kind);
        events.accept(first.what());
        Optional<ActiveFault> second = second(kind, first, random);
        injected.add(kind);

        Set<String> affectedNodes = new TreeSet<>(first.affected());
        second.ifPresent(other -> affectedNodes.addAll(other.affected()));
        workload.avoid(affectedNodes);
        var overlapping = second.map(other -> Tasks.run(other.finish()));
        first.finish().run();
        overlapping.ifPresent(Tasks::join);
        long healedNanos = System.nanoTime();
        Optional<String> problem = cluster.awaitHealthy(HEALTHY_TIMEOUT);
        workload.avoid(Set.of());
        String what = first.what() + second.map(other -> " and " + other.what()).orElse("");
        problem.ifPresent(
                text -> cluster.violations.violation("the cluster is not healthy %d s after the end of '%s': %s"
                        .formatted(HEALTHY_TIMEOUT.toSeconds(), what, text)));
        long healthyNanos = System.nanoTime();
        // While all nodes are down, none can respond.
        long fromNanos = kind == FaultType.KILL_ALL || kind == FaultType.POWER_LOSS_ALL ? healedNanos : injectedNanos;
        Set<Integer> affected = affected(leaders, affectedNodes);
        awaitWrites(affected, healedNanos);
        reports.add(new FaultReport(
                second.isPresent() ? FaultReport.TWO_AT_ONCE : kind.toString(),
                what,
                (healedNanos - fromNanos) / 1_000_000,
                (healthyNanos - healedNanos) / 1_000_000,
                gapsMillis(affected, fromNanos)));
        return problem.isEmpty();
    }

    private Optional<ActiveFault> second(FaultType firstKind, ActiveFault first, SplittableRandom random) {
        List<FaultType> candidates = kinds.stream()
                .filter(MAY_OVERLAP::contains)
                .filter(kind -> kind != firstKind)
                .toList();
        boolean overlaps = random.nextInt(OVERLAP_ONE_IN) == 0;
        long laterMillis = random.nextLong(0, 1_500);
        if (!overlaps || !MAY_OVERLAP.contains(firstKind) || candidates.isEmpty()) {
            return Optional.empty();
        }
        FaultType kind = candidates.get(random.nextInt(candidates.size()));
        Pause.millis(laterMillis);
        ActiveFault second = new FaultInjector(environment, random, first.affected()).inject(kind);
        injected.add(kind);
        events.accept("  and " + second.what());
        return Optional.of(second);
    }

    /**
     * Returns the partitions led by an affected worker, or all partitions if the fault affects a controller or every
     * node.
     */
    private static Set<Integer> affected(Map<Integer, String> leaders, Set<String> nodes) {
        boolean all = nodes.isEmpty() || nodes.stream().anyMatch(RunPlan.CONTROLLERS::contains);
        return IntStream.range(0, RunPlan.PARTITIONS)
                .filter(partition -> all || nodes.contains(leaders.getOrDefault(partition, "")))
                .boxed()
                .collect(Collectors.toSet());
    }

    private void awaitWrites(Set<Integer> affected, long sinceNanos) {
        Set<Integer> waiting = new TreeSet<>(affected);
        boolean written = Polling.until(WRITES_TIMEOUT, () -> {
            waiting.removeIf(partition -> workload.availability.writtenSince(partition, sinceNanos));
            return waiting.isEmpty();
        });
        cluster.violations.require(
                written,
                "no write to partitions %s succeeded within %d s although the cluster is healthy",
                waiting,
                WRITES_TIMEOUT.toSeconds());
    }

    private Map<Integer, Long> gapsMillis(Set<Integer> affected, long fromNanos) {
        long nowNanos = System.nanoTime();
        return affected.stream()
                .collect(Collectors.toMap(
                        each -> each,
                        each -> workload.availability.longestGapNanos(each, fromNanos, nowNanos) / 1_000_000));
    }

    /** Returns the selected fault types that have not been injected, alone or together with another, with the reasons. */
    public Map<String, String> notInjected() {
        Map<String, String> reasons = new TreeMap<>();
        cluster.plan.faults().stream()
                .filter(kind -> !injected.contains(kind))
                .forEach(kind -> reasons.put(
                        kind.toString(),
                        environment.unsupportedFaults().getOrDefault(kind, "the run ended before its turn")));
        return reasons;
    }

    /** Returns the faults injected so far. */
    public List<FaultReport> reports() {
        return List.copyOf(reports);
    }
}
