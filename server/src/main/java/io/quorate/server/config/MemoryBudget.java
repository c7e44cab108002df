package io.quorate.server.config;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.util.Optional;

/**
 * What one worker may hold in memory: its share of what its process has. All bounds of a worker that are counted in
 * bytes follow from it, so that together they fit.
 *
 * <p>Half of the heap may be in use, as a collector needs the other half. What is beside the heap is for RocksDB, buffers
 * and the JVM itself.
 *
 * @param tableBytes for recent keys and read caches: MEMORY, or less
 * @param workBytes for requests, entries and messages on their way
 * @param storeBytes for RocksDB, outside the heap
 */
public record MemoryBudget(long tableBytes, long workBytes, long storeBytes) {
    /** What a process needs in its heap for itself. */
    private static final long PROCESS_OVERHEAD_BYTES = 24L << 20;

    /** With less for a worker, single values of the greatest length would not fit. */
    private static final long MIN_WORKER_BYTES = 8L << 20;

    private static final long MAX_WORK_BYTES = 256L << 20;
    private static final long MIN_STORE_BYTES = 8L << 20;
    private static final long MAX_STORE_BYTES = 96L << 20;

    /** RocksDB has a quarter of what is beside the heap, and no more than a quarter as much as the heap. */
    private static final int STORE_DIVISOR = 4;

    /** The heap of a worker that is a process of its own, if there is no reason for another. */
    private static final long DEFAULT_HEAP_BYTES = 512L << 20;

    /** Tables have at most five eighths of a worker's share. */
    private static final double MAX_TABLE_FRACTION = 0.625;

    /**
     * The share of each worker in this process.
     *
     * @param workers in this process
     * @param requestedBytes MEMORY
     */
    public static MemoryBudget inThisProcess(int workers, long requestedBytes) throws InvalidSettingsException {
        return of(Runtime.getRuntime().maxMemory(), machineBytes(), workers, requestedBytes);
    }

    /** The same for each of some workers that are processes of their own on this machine. */
    public static MemoryBudget ofProcess(int workers, long requestedBytes) throws InvalidSettingsException {
        return of(heapOfProcess(workers, requestedBytes), machineBytes(), 1, requestedBytes);
    }

    /** The memory of this machine, or of the container if that has less. */
    private static long machineBytes() {
        return ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize();
    }

    static MemoryBudget of(long heapBytes, long machineBytes, int workers, long requestedBytes)
            throws InvalidSettingsException {
        long share = (heapBytes / 2 - PROCESS_OVERHEAD_BYTES) / workers;
        if (share < MIN_WORKER_BYTES) {
            throw new InvalidSettingsException("A heap of " + mebibytes(heapBytes) + " is too small for " + workers
                    + (workers == 1 ? " worker" : " workers") + ": give the JVM at least "
                    + mebibytes(heapFor(workers, MIN_WORKER_BYTES)) + ", "
                    + heapOption(heapFor(workers, MIN_WORKER_BYTES)) + ".");
        }
        long tables = Math.min(requestedBytes, (long) (share * MAX_TABLE_FRACTION));
        long offHeap = Math.clamp(machineBytes - heapBytes, 0, heapBytes);
        return new MemoryBudget(
                tables,
                Math.min(MAX_WORK_BYTES, share - tables),
                Math.clamp(offHeap / STORE_DIVISOR / workers, MIN_STORE_BYTES, MAX_STORE_BYTES));
    }

    /** What to tell who asked for more than there is; empty when MEMORY fits. */
    public Optional<String> shortage(int workers, long requestedBytes) {
        long heap = heapFor(workers, (long) Math.ceil(requestedBytes / MAX_TABLE_FRACTION));
        return tableBytes >= requestedBytes
                ? Optional.empty()
                : Optional.of("MEMORY is " + mebibytes(requestedBytes) + ", and the heap of the JVM has room for "
                        + mebibytes(tableBytes) + (workers == 1 ? "" : " for each worker")
                        + ", which is used. For all of it: "
                        + heapOption(heap) + ".");
    }

    private static String heapOption(long heapBytes) {
        return "QUORATE_JAVA_OPTS=-Xmx" + Math.ceilDiv(heapBytes, 1L << 20) + "m";
    }

    /** The heap of a process with so many workers that have such a share. */
    private static long heapFor(int workers, long share) {
        return 2 * (workers * share + PROCESS_OVERHEAD_BYTES);
    }

    /**
     * The heap for each of some workers that are processes of their own on this machine: enough for MEMORY, unless all
     * together would have more than half of the machine.
     */
    public static long heapOfProcess(int workers, long requestedBytes) {
        return heapOfProcess(machineBytes(), workers, requestedBytes);
    }

    static long heapOfProcess(long machineBytes, int workers, long requestedBytes) {
        long wanted = heapFor(1, (long) Math.ceil(requestedBytes / MAX_TABLE_FRACTION));
        long max = Math.max(heapFor(1, MIN_WORKER_BYTES), machineBytes / 2 / workers);
        return Math.min(max, Math.max(DEFAULT_HEAP_BYTES, wanted));
    }

    private static String mebibytes(long bytes) {
        return (bytes >> 20) + " MiB";
    }
}
