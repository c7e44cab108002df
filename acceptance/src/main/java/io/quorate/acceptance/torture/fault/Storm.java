package io.quorate.acceptance.torture.fault;

import io.quorate.acceptance.torture.client.Availability;
import io.quorate.acceptance.torture.client.RunClients;
import io.quorate.acceptance.torture.cluster.ControllerView;
import io.quorate.acceptance.torture.cluster.Standing;
import io.quorate.acceptance.torture.cluster.StrikeKind;
import io.quorate.acceptance.torture.cluster.Violations;
import io.quorate.cli.Pause;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Injects faults one after another, each type equally often, with quiet periods in between. Occasionally two faults
 * overlap.
 */
public final class Storm {
    /** The time that the cluster may take to become healthy after all faults have ended. */
    public static final Duration HEALTHY_LIMIT = Duration.ofSeconds(90);

    private static final Duration WRITES_LIMIT = Duration.ofSeconds(20);
    private static final long LEAST_CALM_MILLIS = 800;
    private static final long MOST_CALM_MILLIS = 2_500;
    private static final int ONE_OF_SO_MANY_IS_DOUBLE = 4;

    /** The faults that may overlap. They leave all disks intact, so two of them cannot lose data. */
    private static final Set<StrikeKind> DOUBLE = EnumSet.of(
            StrikeKind.KILL,
            StrikeKind.KILL_CONTROLLER,
            StrikeKind.PAUSE,
            StrikeKind.PAUSE_CONTROLLER,
            StrikeKind.CUT,
            StrikeKind.TARGET_AWAY);

    private final Strikes faults;
    private final List<StrikeKind> kinds;
    private final ControllerView view;
    private final RunClients workload;
    private final Availability availability;
    private final int partitions;
    private final Violations findings;
    private final Consumer<String> events;
    private final List<StrikeReport> strikes = Collections.synchronizedList(new ArrayList<>());

    public Storm(
            Strikes faults,
            Set<StrikeKind> kinds,
            ControllerView view,
            RunClients workload,
            Availability availability,
            int partitions,
            Violations findings,
            Consumer<String> events) {
        this.faults = faults;
        this.kinds = kinds.stream().sorted().toList();
        this.view = view;
        this.workload = workload;
        this.availability = availability;
        this.partitions = partitions;
        this.findings = findings;
        this.events = events;
    }

    /** Injects faults until the time is up or the cluster fails to recover. */
    public void rage(long seed, Duration howLong) {
        SplittableRandom seeds = new SplittableRandom(seed);
        Deque<StrikeKind> next = new ArrayDeque<>();
        long endNanos = System.nanoTime() + howLong.toNanos();
        boolean healed = true;
        while (healed && !kinds.isEmpty() && System.nanoTime() - endNanos < 0) {
            SplittableRandom random = seeds.split();
            if (next.isEmpty()) {
                List<StrikeKind> shuffled = new ArrayList<>(kinds);
                Collections.shuffle(shuffled, new Random(random.nextLong()));
                next.addAll(shuffled);
            }
            healed = Pause.millis(random.nextLong(LEAST_CALM_MILLIS, MOST_CALM_MILLIS))
                    && strike(next.removeFirst(), random);
        }
    }

    /** Injects one or two faults and returns whether the cluster became healthy afterwards. */
    private boolean strike(StrikeKind kind, SplittableRandom random) {
        Standing before = view.standing();
        Strike first = faults.begin(kind, random, Set.of());
        events.accept(first.what());
        Optional<Strike> second = second(first, random);
        Set<String> struck =
                second.map(other -> union(first.struck(), other.struck())).orElse(first.struck());
        workload.avoid(struck);
        lastAndHeal(first, second);
        long healedNanos = System.nanoTime();
        String missing = view.awaitHealthy(HEALTHY_LIMIT);
        workload.avoid(Set.of());
        if (!missing.isEmpty()) {
            findings.violation("the cluster is not healthy " + HEALTHY_LIMIT.toSeconds() + " s after the end of '"
                    + first.what() + "'"
                    + second.map(other -> " and '" + other.what() + "'").orElse("") + ": " + missing);
        }
        long wholeNanos = System.nanoTime();
        long fromNanos = first.fromNanos() == Strike.FROM_HEAL ? healedNanos : first.fromNanos();
        Set<Integer> affected = affected(before, first, second);
        awaitWrites(affected, healedNanos);
        strikes.add(report(first, second, affected, fromNanos, healedNanos, wholeNanos));
        return missing.isEmpty();
    }

    /** Holds each fault for its duration, then undoes it. */
    private static void lastAndHeal(Strike first, Optional<Strike> second) {
        Optional<Thread> other = second.map(strike -> Thread.ofVirtual().start(() -> lastAndHeal(strike)));
        lastAndHeal(first);
        try {
            if (other.isPresent()) {
                other.get().join();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void lastAndHeal(Strike strike) {
        strike.hold().run();
        strike.heal().run();
    }

    private Optional<Strike> second(Strike first, SplittableRandom random) {
        List<StrikeKind> candidates = kinds.stream()
                .filter(DOUBLE::contains)
                .filter(kind -> kind != first.kind())
                .toList();
        boolean wanted = random.nextInt(ONE_OF_SO_MANY_IS_DOUBLE) == 0;
        long laterMillis = random.nextLong(0, 1_500);
        if (!wanted || !DOUBLE.contains(first.kind()) || candidates.isEmpty()) {
            return Optional.empty();
        }
        StrikeKind kind = candidates.get(random.nextInt(candidates.size()));
        Pause.millis(laterMillis);
        Strike second = faults.begin(kind, random, first.struck());
        events.accept("  and " + second.what());
        return Optional.of(second);
    }

    /**
     * Returns the partitions led by an affected worker, or all partitions if the fault affects a controller or every
     * node.
     */
    private Set<Integer> affected(Standing before, Strike first, Optional<Strike> second) {
        Set<String> struck =
                second.map(other -> union(first.struck(), other.struck())).orElse(first.struck());
        boolean all = struck.isEmpty() || struck.stream().anyMatch(id -> id.startsWith("c"));
        return all ? IntStream.range(0, partitions).boxed().collect(Collectors.toSet()) : before.ledBy(struck);
    }

    private static Set<String> union(Set<String> some, Set<String> others) {
        Set<String> all = new java.util.TreeSet<>(some);
        all.addAll(others);
        return all;
    }

    private void awaitWrites(Set<Integer> affected, long sinceNanos) {
        boolean written = ControllerView.await(
                WRITES_LIMIT,
                () -> affected.stream().allMatch(partition -> availability.writtenSince(partition, sinceNanos)));
        if (!written) {
            findings.violation("no write to partitions "
                    + affected.stream()
                            .filter(partition -> !availability.writtenSince(partition, sinceNanos))
                            .toList() + " succeeded within " + WRITES_LIMIT.toSeconds()
                    + " s although the cluster is healthy");
        }
    }

    private StrikeReport report(
            Strike first,
            Optional<Strike> second,
            Set<Integer> affected,
            long fromNanos,
            long healedNanos,
            long wholeNanos) {
        long nowNanos = System.nanoTime();
        TreeMap<Integer, Long> gaps = new TreeMap<>();
        affected.forEach(partition ->
                gaps.put(partition, availability.longestGapNanos(partition, fromNanos, nowNanos) / 1_000_000));
        return new StrikeReport(
                second.map(other -> StrikeReport.TWO_AT_ONCE)
                        .orElse(first.kind().written()),
                first.what() + second.map(other -> " and " + other.what()).orElse(""),
                (healedNanos - fromNanos) / 1_000_000,
                (wholeNanos - healedNanos) / 1_000_000,
                gaps);
    }

    /** Returns the faults injected so far. */
    public List<StrikeReport> strikes() {
        synchronized (strikes) {
            return List.copyOf(strikes);
        }
    }
}
