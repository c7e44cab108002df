package io.quorate.benchmarks.stores;

import io.quorate.benchmarks.load.MeasurementListener;
import io.quorate.platform.threads.Pause;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * Measures the CPU time and memory of a store's processes during a load, and the CPU time of its client. The set of the
 * store's processes is fixed at construction.
 */
public final class ResourceUsage implements MeasurementListener {
    private static final long POLL_MILLIS = 200;
    private static final Duration DEFAULT_WAIT = Duration.ofSeconds(5);

    /** Servers that use less than a tenth of a core count as idle. */
    private static final long IDLE_MICROS = POLL_MILLIS * 1_000 / 10;

    private final List<ProcessHandle> processes;
    private long beginMicros;
    private long endMicros;
    private long beginNanos;
    private long beginClientMicros;
    private double clientCores;

    public ResourceUsage(List<ProcessHandle> processes) {
        this.processes = List.copyOf(processes);
    }

    @Override
    public void onStart() {
        beginClientMicros = clientMicros();
        beginNanos = System.nanoTime();
        beginMicros = cpuMicros();
    }

    @Override
    public void onEnd() {
        endMicros = cpuMicros();
        long nanos = System.nanoTime() - beginNanos;
        clientCores = (clientMicros() - beginClientMicros) * 1_000.0 / nanos;
    }

    /** Returns how many cores the client used in the measured interval. Near 1, it may have limited the rate. */
    public double clientCores() {
        return clientCores;
    }

    /** The clients are this process, its children that have ended, and Node.js. */
    private static long clientMicros() {
        Stream<ProcessHandle> node = ProcessHandle.current()
                .children()
                .filter(child -> child.info().command().orElse("").matches(".*/node(js)?"));
        return Stream.concat(Stream.of(ProcessHandle.current()), node)
                .mapToLong(process -> ProcessStats.cpuMicros(process.pid()))
                .sum();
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
