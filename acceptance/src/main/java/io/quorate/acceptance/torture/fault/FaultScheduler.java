package io.quorate.acceptance.torture.fault;

import io.quorate.acceptance.harness.Polling;
import io.quorate.acceptance.harness.Tasks;
import io.quorate.acceptance.torture.client.Availability;
import io.quorate.acceptance.torture.client.ClientWorkload;
import io.quorate.acceptance.torture.cluster.FaultType;
import io.quorate.acceptance.torture.cluster.RunPlan;
import io.quorate.acceptance.torture.cluster.TorturedCluster;
import io.quorate.acceptance.torture.cluster.Violations;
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

    private final FaultInjector faults;
    private final List<FaultType> kinds;
    private final TorturedCluster cluster;
    private final ClientWorkload workload;
    private final Availability availability;
    private final Violations violations;
    private final Consumer<String> events;
    private final List<FaultReport> reports = new ArrayList<>();
    private final Set<FaultType> injected = EnumSet.noneOf(FaultType.class);

    public FaultScheduler(
            FaultInjector faults,
            Set<FaultType> kinds,
            TorturedCluster cluster,
            ClientWorkload workload,
            Availability availability,
            Violations violations,
            Consumer<String> events) {
        this.faults = faults;
        this.kinds = kinds.stream().sorted().toList();
        this.cluster = cluster;
        this.workload = workload;
        this.availability = availability;
        this.violations = violations;
        this.events = events;
    }

    /** Injects faults until the time is up and each type has had its turn, or until the cluster fails to recover. */
    public void run(long seed, Duration duration, Runnable afterRecovery) {
        SplittableRandom seeds = new SplittableRandom(seed);
        Deque<FaultType> next = new ArrayDeque<>();
        long endNanos = System.nanoTime() + duration.toNanos();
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
                afterRecovery.run();
            }
        }
    }

    /** Injects one or two faults and returns whether the cluster became healthy afterwards. */
    private boolean injectAndRecover(FaultType kind, SplittableRandom random) {
        Map<Integer, String> leaders = cluster.view().status().leaders();
        ActiveFault first = faults.inject(kind, random, Set.of());
        events.accept(first.what());
        Optional<ActiveFault> second = second(kind, first, random);
        injected.add(kind);

        Set<String> affectedNodes = new TreeSet<>(first.affected());
        second.ifPresent(other -> affectedNodes.addAll(other.affected()));
        workload.avoid(affectedNodes);
        holdAndHeal(first, second);
        long healedNanos = System.nanoTime();
        Optional<String> problem = cluster.awaitHealthy(HEALTHY_TIMEOUT);
        workload.avoid(Set.of());
        String what = first.what() + second.map(other -> " and " + other.what()).orElse("");
        problem.ifPresent(text -> violations.violation("the cluster is not healthy %d s after the end of '%s': %s"
                .formatted(HEALTHY_TIMEOUT.toSeconds(), what, text)));
        long healthyNanos = System.nanoTime();
        long fromNanos = first.fromNanos() == ActiveFault.FROM_HEAL ? healedNanos : first.fromNanos();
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

    /** Holds each fault for its duration, then undoes it. */
    private static void holdAndHeal(ActiveFault first, Optional<ActiveFault> second) {
        var other = second.map(fault -> Tasks.run(() -> holdAndHeal(fault)));
        holdAndHeal(first);
        other.ifPresent(Tasks::join);
    }

    private static void holdAndHeal(ActiveFault fault) {
        fault.hold().run();
        fault.heal().run();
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
        ActiveFault second = faults.inject(kind, random, first.affected());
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
        boolean written = Polling.until(
                WRITES_TIMEOUT,
                () -> affected.stream().allMatch(partition -> availability.writtenSince(partition, sinceNanos)));
        if (!written) {
            violations.violation("no write to partitions "
                    + affected.stream()
                            .filter(partition -> !availability.writtenSince(partition, sinceNanos))
                            .toList() + " succeeded within " + WRITES_TIMEOUT.toSeconds()
                    + " s although the cluster is healthy");
        }
    }

    private Map<Integer, Long> gapsMillis(Set<Integer> affected, long fromNanos) {
        long nowNanos = System.nanoTime();
        return affected.stream()
                .collect(Collectors.toMap(
                        each -> each, each -> availability.longestGapNanos(each, fromNanos, nowNanos) / 1_000_000));
    }

    /** Returns the fault types that have not been injected, either alone or together with another. */
    public List<FaultType> notInjected() {
        return kinds.stream().filter(kind -> !injected.contains(kind)).toList();
    }

    /** Returns the faults injected so far. */
    public List<FaultReport> reports() {
        return List.copyOf(reports);
    }
}
