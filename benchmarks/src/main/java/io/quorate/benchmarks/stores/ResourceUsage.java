package io.quorate.benchmarks.stores;

import io.quorate.benchmarks.load.MeasurementListener;
import io.quorate.cli.Pause;
import java.time.Duration;
import java.util.List;

/**
 * Measures the CPU time and memory of a store's processes during a load. The set of processes is fixed at construction.
 */
public final class ResourceUsage implements MeasurementListener {
    private static final long POLL_MILLIS = 200;
    private static final Duration DEFAULT_WAIT = Duration.ofSeconds(5);

    /** Servers that use less than a tenth of a core count as idle. */
    private static final long IDLE_MICROS = POLL_MILLIS * 1_000 / 10;

    private final List<ProcessHandle> processes;
    private long beginMicros;
    private long endMicros;

    public ResourceUsage(List<ProcessHandle> processes) {
        this.processes = List.copyOf(processes);
    }

    @Override
    public void onStart() {
        beginMicros = cpuMicros();
    }

    @Override
    public void onEnd() {
        endMicros = cpuMicros();
    }

    /** Returns the CPU time used in the measured interval. */
    public long micros() {
        return endMicros - beginMicros;
    }

    /** Returns the current proportional set size (PSS) of all processes. */
    public long memoryBytes() {
        return processes.stream()
                .mapToLong(process -> ProcessStats.memoryBytes(process.pid()))
                .sum();
    }

    private long cpuMicros() {
        return processes.stream()
                .mapToLong(process -> ProcessStats.cpuMicros(process.pid()))
                .sum();
    }

    /** Waits up to five seconds for the servers to finish their background work. */
    public void awaitIdle() {
        awaitIdle(DEFAULT_WAIT);
    }

    public void awaitIdle(Duration limit) {
        long before = cpuMicros();
        for (int i = 0; i < limit.toMillis() / POLL_MILLIS && Pause.millis(POLL_MILLIS); i++) {
            long now = cpuMicros();
            if (now - before <= IDLE_MICROS) {
                return;
            }
            before = now;
        }
    }
}
