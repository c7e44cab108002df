package io.quorate.simulation;

import io.quorate.core.cluster.Now;
import io.quorate.simulation.cluster.Coverage;
import io.quorate.simulation.cluster.InjectedBug;
import io.quorate.simulation.cluster.SimulatedCluster;
import io.quorate.simulation.fault.FaultPlan;
import io.quorate.simulation.machine.Invariant;
import io.quorate.simulation.machine.Violation;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a seed is run with; the same values give the same run, on any machine.
 *
 * @param seed decides everything
 * @param faultyMillis how long there are faults, in simulated time, from 1; a time without faults follows
 * @param bug a rule made wrong on purpose
 * @param only the numbers of the planned faults that are made; empty for all of them
 */
public record SeedRun(long seed, long faultyMillis, Optional<InjectedBug> bug, Optional<Set<Integer>> only) {
    /** The time without faults, in which everything has to recover. */
    public static final long RECOVERY_MILLIS = 26_000;

    private static final int LAST_LINES = 40;

    public SeedRun {
        if (faultyMillis < 1) {
            throw new IllegalArgumentException("a run takes time");
        }
        only = only.map(Set::copyOf);
    }

    /** Runs the seed with all faults that it plans. */
    public SeedRun(long seed, long faultyMillis, Optional<InjectedBug> bug) {
        this(seed, faultyMillis, bug, Optional.empty());
    }

    /**
     * How a run went.
     *
     * @param traceHash two runs that have the same did the same
     * @param events that happened
     * @param operations of clients
     * @param applied writes that were acknowledged
     * @param served reads that were answered
     * @param simulatedMillis until its end, or until the first promise was broken
     * @param coverage which faults were made, and what they met
     * @param failure the first promise that was broken
     */
    public record Report(
            String traceHash,
            long events,
            int operations,
            int applied,
            int served,
            long simulatedMillis,
            Coverage coverage,
            Optional<Failure> failure) {
        /** Faults that were made. */
        public int faults() {
            return coverage.injected();
        }
    }

    /** A promise that was broken, and how that was seen. */
    public record Failure(Invariant invariant, String message) {
        private static final Pattern PARTITION = Pattern.compile("partition[ =](\\d+)");

        /** The partition that a person would look at first: the one that the words name, or 0. */
        public int partition() {
            Matcher named = PARTITION.matcher(message);
            return named.find() ? Integer.parseInt(named.group(1)) : 0;
        }
    }

    /** Runs the seed to its end, or until a promise is broken. */
    public Report run() {
        return run(simulation());
    }

    /** Runs the seed and tells what happens, line by line. */
    public Report run(Consumer<String> trace) {
        return runObserved(cluster -> cluster.time.listen(event -> event.line()
                .ifPresent(line -> trace.accept("%.6f s  %s".formatted(cluster.time.nanos() / 1e9, line)))));
    }

    /** Runs the seed after somebody has been shown its cluster, to listen to it and look at it. */
    public Report runObserved(Consumer<SimulatedCluster> observer) {
        Simulation simulation = simulation();
        observer.accept(simulation.cluster());
        return run(simulation);
    }

    /** Runs the seed again and answers the last lines of what happened. */
    public List<String> lastLines() {
        Deque<String> lines = new ArrayDeque<>();
        Report _ = run(line -> {
            if (lines.size() == LAST_LINES) {
                lines.removeFirst();
            }
            lines.addLast(line);
        });
        return List.copyOf(lines);
    }

    /** Describes the cluster of the seed. */
    public String topology() {
        return SimulatedCluster.Topology.of(seed).toString();
    }

    /** A line for each fault that the run makes. */
    public List<String> faultLines() {
        return plan().faults().stream()
                .map(planned -> "%.3f s  fault %d: %s%s"
                        .formatted(
                                planned.atNanos() / 1e9,
                                planned.number(),
                                planned.kind().cliName(),
                                planned.trigger()
                                        .map(step -> ", aimed at " + step)
                                        .orElse("")))
                .toList();
    }

    /** The plan of the faults that the run makes. */
    FaultPlan plan() {
        FaultPlan full = FaultPlan.of(seed, faultyMillis * Now.NANOS_PER_MILLI);
        return only.map(numbers -> full.only(planned -> numbers.contains(planned.number())))
                .orElse(full);
    }

    private Simulation simulation() {
        return new Simulation(seed, SimulatedCluster.Topology.of(seed), plan(), bug);
    }

    private Report run(Simulation simulation) {
        Optional<Failure> broken = Optional.empty();
        try {
            simulation.run(faultyMillis * Now.NANOS_PER_MILLI, RECOVERY_MILLIS * Now.NANOS_PER_MILLI);
        } catch (Violation violation) {
            broken = Optional.of(new Failure(violation.invariant(), String.valueOf(violation.getMessage())));
        } catch (RuntimeException failure) {
            // The core's own checks are promises too.
            broken = Optional.of(new Failure(Invariant.CORE_CHECK, failure.toString()));
        }
        return new Report(
                "%016x".formatted(simulation.time().traceHash()),
                simulation.time().executedSteps(),
                simulation.clients().operations(),
                simulation.clients().applied(),
                simulation.clients().served(),
                simulation.time().nanos() / Now.NANOS_PER_MILLI,
                simulation.coverage(),
                broken);
    }
}
