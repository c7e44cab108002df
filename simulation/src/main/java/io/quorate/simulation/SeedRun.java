package io.quorate.simulation;

import io.quorate.core.cluster.Now;
import io.quorate.simulation.cluster.Coverage;
import io.quorate.simulation.cluster.Feature;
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
 * The parameters of a simulation run. The same values produce the same run on any machine.
 *
 * @param seed determines every random choice
 * @param faultyMillis simulated time during which faults are injected, at least 1; a fault-free recovery period follows
 * @param bug the injected bug, if any
 * @param only the numbers of the planned faults to inject; empty for all of them
 * @param growth whether the cluster consists of the nodes of {@code quorate serve}, and grows from one
 */
public record SeedRun(
        long seed, long faultyMillis, Optional<InjectedBug> bug, Optional<Set<Integer>> only, boolean growth) {
    /** Length of the fault-free period in which the cluster must recover. */
    public static final long RECOVERY_MILLIS = 26_000;

    private static final int LAST_LINES = 40;

    /** These need a particular topology or an older release. */
    private static final Set<Feature> NOT_IN_GROWTH = Set.of(Feature.LOOPS, Feature.REGIONS, Feature.UPGRADE);

    public SeedRun {
        if (faultyMillis < 1) {
            throw new IllegalArgumentException("faultyMillis must be at least 1");
        }
        only = only.map(Set::copyOf);
    }

    /** Creates a run that grows only if the bug needs that. */
    public SeedRun(long seed, long faultyMillis, Optional<InjectedBug> bug, Optional<Set<Integer>> only) {
        this(seed, faultyMillis, bug, only, bug.filter(InjectedBug::needsGrowth).isPresent());
    }

    /** Creates a run that injects all planned faults. */
    public SeedRun(long seed, long faultyMillis, Optional<InjectedBug> bug) {
        this(seed, faultyMillis, bug, Optional.empty());
    }

    /**
     * The result of a run.
     *
     * @param traceHash equal for runs that executed the same events
     * @param events simulation steps executed
     * @param operations client operations issued
     * @param applied writes acknowledged
     * @param served reads served
     * @param simulatedMillis time until the end of the run or the first violation
     * @param failure the first invariant violation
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
        public int faults() {
            return coverage.injected();
        }
    }

    /** A violated invariant, with the details of the violation. */
    public record Failure(Invariant invariant, String message) {
        private static final Pattern PARTITION = Pattern.compile("partition[ =](\\d+)");

        /** Returns the partition that the message names, or 0. */
        public int partition() {
            Matcher named = PARTITION.matcher(message);
            return named.find() ? Integer.parseInt(named.group(1)) : 0;
        }
    }

    public Report run() {
        return runObserved(_ -> {});
    }

    /** Runs the seed and passes each trace line to the consumer. */
    public Report run(Consumer<String> trace) {
        return runObserved(cluster -> cluster.time.listen(event -> event.line()
                .ifPresent(line -> trace.accept("%.6f s  %s".formatted(cluster.time.nanos() / 1e9, line)))));
    }

    /** Runs the seed after giving the observer a chance to attach to the cluster. */
    public Report runObserved(Consumer<SimulatedCluster> observer) {
        Simulation simulation = new Simulation(seed, firstTopology(), featuresOn(), plan(), bug);
        observer.accept(simulation.cluster);
        Optional<Failure> failure = Optional.empty();
        try {
            simulation.run(faultyMillis * Now.NANOS_PER_MILLI, RECOVERY_MILLIS * Now.NANOS_PER_MILLI);
        } catch (Violation violation) {
            failure = Optional.of(new Failure(violation.invariant(), String.valueOf(violation.getMessage())));
        } catch (RuntimeException thrown) {
            // A failed assertion in the core is a violation too.
            failure = Optional.of(new Failure(Invariant.CORE_CHECK, thrown.toString()));
        }
        SimulatedCluster cluster = simulation.cluster;
        return new Report(
                "%016x".formatted(cluster.time.traceHash()),
                cluster.time.executedSteps(),
                simulation.clients.operations(),
                simulation.clients.applied(),
                simulation.clients.served(),
                cluster.time.nanos() / Now.NANOS_PER_MILLI,
                cluster.coverage,
                failure);
    }

    /** Runs the seed again and returns the last lines of its trace. */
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

    public List<String> features() {
        return featuresOn().stream().map(Feature::cliName).toList();
    }

    private List<Feature> featuresOn() {
        return Feature.of(seed).stream()
                .filter(feature -> !growth || !NOT_IN_GROWTH.contains(feature))
                .toList();
    }

    private SimulatedCluster.Topology firstTopology() {
        return growth ? SimulatedCluster.Topology.ofFirstNode(seed) : SimulatedCluster.Topology.of(seed);
    }

    public String topology() {
        return firstTopology().toString();
    }

    public List<String> faultLines() {
        return plan().faults().stream()
                .map(planned -> "%.3f s  fault %d: %s%s"
                        .formatted(
                                planned.atNanos() / 1e9,
                                planned.number(),
                                planned.kind().cliName(),
                                planned.trigger()
                                        .map(step -> ", triggered by " + step)
                                        .orElse("")))
                .toList();
    }

    FaultPlan plan() {
        long nanos = faultyMillis * Now.NANOS_PER_MILLI;
        FaultPlan full = growth ? FaultPlan.ofGrowth(seed, nanos) : FaultPlan.of(seed, nanos);
        return only.map(numbers -> full.only(planned -> numbers.contains(planned.number())))
                .orElse(full);
    }
}
