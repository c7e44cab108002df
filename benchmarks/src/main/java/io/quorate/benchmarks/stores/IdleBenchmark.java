package io.quorate.benchmarks.stores;

import io.quorate.benchmarks.report.Idle;
import io.quorate.cli.Pause;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Measures the CPU use of an idle cluster. */
public final class IdleBenchmark {
    private static final double MICROS_PER_SECOND = 1e6;

    private IdleBenchmark() {}

    /** Starts a cluster and measures it while idle. */
    public static Idle measure(Workspace workspace, int workers, Duration settling, Duration measured) {
        try (QuorateStore cluster = new QuorateStore(workspace, workers, StoreKind.PROCESSES)) {
            return measure(cluster, settling, measured);
        }
    }

    /** Measures a running cluster after it has been idle for {@code settling}. */
    public static Idle measure(QuorateStore cluster, Duration settling, Duration measured) {
        List<ProcessHandle> processes = cluster.processes();
        Pause.millis(settling.toMillis());
        long[] before = cpuMicros(processes);
        long startNanos = System.nanoTime();
        Pause.millis(measured.toMillis());
        long[] after = cpuMicros(processes);
        double seconds = (System.nanoTime() - startNanos) / 1e9;
        List<Idle.ProcessUsage> usages = new ArrayList<>();
        for (int i = 0; i < after.length; i++) {
            double percent = 100 * (after[i] - before[i]) / MICROS_PER_SECOND / seconds;
            usages.add(usageOf(processes.get(i), percent));
        }
        return new Idle(cluster.workers(), settling.toMillis() / 1e3, seconds, usages);
    }

    private static long[] cpuMicros(List<ProcessHandle> processes) {
        return processes.stream()
                .mapToLong(process -> ProcessStats.cpuMicros(process.pid()))
                .toArray();
    }

    private static Idle.ProcessUsage usageOf(ProcessHandle process, double percent) {
        List<String> arguments = Arrays.asList(process.info().arguments().orElseGet(() -> new String[0]));
        for (String role : List.of("worker", "controller")) {
            if (arguments.contains(role)) {
                return new Idle.ProcessUsage(role, true, percent);
            }
        }
        return new Idle.ProcessUsage("supervisor", false, percent);
    }
}
