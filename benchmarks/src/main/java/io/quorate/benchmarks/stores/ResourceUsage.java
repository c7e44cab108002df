package io.quorate.benchmarks.stores;

import io.quorate.benchmarks.load.MeasurementListener;
import java.util.List;
import java.util.stream.Stream;

/**
 * Measures the CPU time of a store's processes during a load, and the CPU time of its client. The set of the
 * store's processes is fixed at construction.
 */
final class ResourceUsage implements MeasurementListener {

    private final List<ProcessHandle> processes;
    private long beginMicros;
    private long endMicros;
    private long beginNanos;
    private long beginClientMicros;
    private double clientCores;

    ResourceUsage(List<ProcessHandle> processes) {
        this.processes = List.copyOf(processes);
    }

    @Override
    public void onStart() {
        beginClientMicros = clientMicros();
        beginNanos = System.nanoTime();
        beginMicros = ProcessStats.total(processes, ProcessStats::cpuMicros);
    }

    @Override
    public void onEnd() {
        endMicros = ProcessStats.total(processes, ProcessStats::cpuMicros);
        long nanos = System.nanoTime() - beginNanos;
        clientCores = (clientMicros() - beginClientMicros) * 1_000.0 / nanos;
    }

    /** Returns how many cores the client used in the measured interval. Near 1, it may have limited the rate. */
    double clientCores() {
        return clientCores;
    }

    /** The clients are this process, its children that have ended, and Node.js. */
    private static long clientMicros() {
        Stream<ProcessHandle> node = ProcessHandle.current()
                .children()
                .filter(child -> child.info().command().orElse("").matches(".*/node(js)?"));
        return ProcessStats.total(
                Stream.concat(Stream.of(ProcessHandle.current()), node).toList(), ProcessStats::cpuMicros);
    }

    /** Returns the CPU time used in the measured interval. */
    long micros() {
        return endMicros - beginMicros;
    }
}
