package io.quorate.benchmarks.peers;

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
    public static Idle watch(Workspace workspace, int workers, Duration quiet, Duration watched) {
        try (QuorateStore cluster = new QuorateStore(workspace, workers, StoreKind.PROCESSES)) {
            return watch(cluster, quiet, watched);
        }
    }

    /** Measures a running cluster after it has been idle for {@code quiet}. */
    public static Idle watch(QuorateStore cluster, Duration quiet, Duration watched) {
        List<ProcessHandle> processes = cluster.processes();
        Pause.millis(quiet.toMillis());
        long[] before = cpuMicros(processes);
        long beginNanos = System.nanoTime();
        Pause.millis(watched.toMillis());
        long[] after = cpuMicros(processes);
        double seconds = (System.nanoTime() - beginNanos) / 1e9;
        List<Idle.ProcessUsage> parts = new ArrayList<>();
        for (int i = 0; i < after.length; i++) {
            double percent = 100 * (after[i] - before[i]) / MICROS_PER_SECOND / seconds;
            parts.add(part(processes.get(i), percent));
        }
        return new Idle(cluster.workers(), quiet.toMillis() / 1e3, seconds, parts);
    }

    private static long[] cpuMicros(List<ProcessHandle> processes) {
        return processes.stream()
                .mapToLong(process -> ProcessStats.cpuMicros(process.pid()))
                .toArray();
    }

    private static Idle.ProcessUsage part(ProcessHandle process, double percent) {
        List<String> words = Arrays.asList(process.info().arguments().orElseGet(() -> new String[0]));
        for (String role : List.of("worker", "controller")) {
            if (words.contains(role)) {
                return new Idle.ProcessUsage(role, true, percent);
            }
        }
        return new Idle.ProcessUsage("supervisor", false, percent);
    }
}
