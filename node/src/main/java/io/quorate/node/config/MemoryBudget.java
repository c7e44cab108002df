package io.quorate.node.config;

import com.sun.management.OperatingSystemMXBean;
import io.quorate.core.replica.rules.WorkerSettings;
import io.quorate.node.jvm.JvmOptions;
import java.lang.management.ManagementFactory;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The memory budget of one worker. All of a worker's byte limits are derived from it, so that their sum fits into the
 * process.
 *
 * <p>At most half of the heap is budgeted, because the garbage collector needs the other half. Memory outside the heap
 * is for RocksDB, buffers and the JVM itself.
 *
 * @param tableBytes for memtables and read caches; at most MEMORY
 * @param workBytes for requests, log entries and messages in flight
 * @param storeBytes for RocksDB and the guaranteed part of the record cache, outside the heap
 * @param cacheBytes the size of memtables and read caches above which the caches are evicted
 * @param retainedBytes for the applied entries of each replica, as part of {@code workBytes}
 * @param spareBytes the rest of the budget, for entries that the peers of a large replica lack
 * @param maxRecordCacheBytes the size up to which the record cache may borrow memory that nothing else uses (ADR 148)
 */
public record MemoryBudget(
        long tableBytes,
        long workBytes,
        long storeBytes,
        long cacheBytes,
        long retainedBytes,
        long spareBytes,
        long maxRecordCacheBytes) {
    private static final long PROCESS_OVERHEAD_BYTES = 24L << 20;

    /** With a smaller budget, a single value of the maximum size would not fit. */
    private static final long MIN_WORKER_BYTES = 8L << 20;

    private static final long MAX_WORK_BYTES = 256L << 20;
    private static final long MIN_STORE_BYTES = 8L << 20;

    /** The default of MEMORY is this fraction of the machine, within these limits. */
    private static final int MACHINE_DIVISOR = 32;

    private static final long MIN_DEFAULT_BYTES = 128L << 20;
    private static final long MAX_DEFAULT_BYTES = 1L << 30;

    /** RocksDB gets a quarter of the memory outside the heap, and at most a quarter of the limit on direct memory. */
    private static final int STORE_DIVISOR = 4;

    /** The default heap of a worker in its own process. */
    private static final long DEFAULT_HEAP_BYTES = 512L << 20;

    /** The launcher's maximum heap, as a part of the machine. */
    private static final double HEAP_FRACTION = 0.4;

    /** Enough for small records that are a third of the memory. It shrinks with a heap below {@link #HEAP_FRACTION}. */
    private static final double RECORD_CACHE_FRACTION = 0.6;

    private static final double MAX_TABLE_FRACTION = 0.625;

    /** The workers of one process divide the default caches among them, into at most this many parts. */
    private static final int MAX_SHARING_WORKERS = 4;

    /** With less room for unflushed writes, large values would arrive faster than a checkpoint makes room for them. */
    private static final int MAX_WRITE_BUFFER_PARTS = 2;

    /**
     * Returns the budget of each loop in this process.
     *
     * @param memoryBytes MEMORY, which the loops of a worker divide
     */
    public static MemoryBudget inThisProcess(int processWorkers, int loops, Optional<Long> memoryBytes)
            throws InvalidSettingsException {
        long heapBytes = Runtime.getRuntime().maxMemory();
        int workers = processWorkers * loops;
        if (memoryBytes.isPresent()) {
            return ofHeap(heapBytes, workers, Math.max(MIN_WORKER_BYTES, memoryBytes.get() / loops));
        }
        long defaultBytes = defaultBytes(machineBytes(), share(heapBytes, workers));
        return ofHeap(heapBytes, workers, defaultBytes).sharedBy(workers, defaultBytes);
    }

    /** The default grows only into the part of a worker's share of the heap that its requests cannot use. */
    static long defaultBytes(long machineBytes, long shareBytes) {
        long wantedBytes = Math.min(machineBytes / MACHINE_DIVISOR, shareBytes - MAX_WORK_BYTES);
        return Math.clamp(wantedBytes, MIN_DEFAULT_BYTES, MAX_DEFAULT_BYTES);
    }

    private static long share(long heapBytes, int workers) {
        return (heapBytes / 2 - PROCESS_OVERHEAD_BYTES) / workers;
    }

    /** Returns the memory that the heap of a worker is sized for, if each has its own process on this machine. */
    private static long requestedOfProcess(int workers, Optional<Long> memoryBytes) {
        return memoryBytes.orElseGet(
                () -> defaultBytes(machineBytes() / Math.min(workers, MAX_WRITE_BUFFER_PARTS), Long.MAX_VALUE));
    }

    /** Limits the caches to a part of those that a worker would have in a process of its own. */
    MemoryBudget sharedBy(int workers, long defaultBytes) {
        int parts = Math.min(workers, MAX_SHARING_WORKERS);
        long tables = Math.min(tableBytes, defaultBytes / Math.min(parts, MAX_WRITE_BUFFER_PARTS));
        return new MemoryBudget(
                tables,
                workBytes,
                storeBytes,
                Math.min(cacheBytes, defaultBytes / parts),
                retainedBytes / parts,
                spareBytes + tableBytes - tables,
                maxRecordCacheBytes);
    }

    /** Returns the budget of each worker when every worker has its own process on this machine. */
    public static MemoryBudget ofProcess(int workers, Optional<Long> memoryBytes) throws InvalidSettingsException {
        return ofHeap(heapOfProcess(workers, memoryBytes), 1, requestedOfProcess(workers, memoryBytes));
    }

    /** Returns the memory of the machine, or the container's limit if that is lower. */
    private static long machineBytes() {
        return ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize();
    }

    /** The store's memory follows the JVM's limit on direct memory, which defaults to that on the heap. */
    private static MemoryBudget ofHeap(long heapBytes, int workers, long requestedBytes)
            throws InvalidSettingsException {
        long directBytes =
                Long.parseLong(JvmOptions.value("MaxDirectMemorySize").orElse("0"));
        return of(
                heapBytes,
                directBytes > 0 ? directBytes : heapBytes,
                machineBytes(),
                borrowedBytes(heapBytes),
                workers,
                requestedBytes);
    }

    /** Whoever sizes the heap or the direct memory has limited the whole process, which then borrows nothing. */
    private static long borrowedBytes(long heapBytes) {
        return Stream.of("-Xmx", "-XX:MaxHeapSize=", "-XX:MaxDirectMemorySize=").anyMatch(JvmOptions::isGiven)
                ? 0
                : (long) (RECORD_CACHE_FRACTION
                        * Math.min((double) JvmOptions.memoryBytes(), heapBytes / HEAP_FRACTION));
    }

    /** Returns the limit on direct memory that gives a worker process the store caches of a worker in a shared process. */
    public static long directOfProcess(int workers, long heapBytes) {
        return Math.max(heapBytes, (long) (machineBytes() * HEAP_FRACTION) / workers);
    }

    static MemoryBudget of(
            long heapBytes, long directBytes, long machineBytes, long borrowedBytes, int workers, long requestedBytes)
            throws InvalidSettingsException {
        long share = share(heapBytes, workers);
        if (share < MIN_WORKER_BYTES) {
            throw new InvalidSettingsException("A heap of " + mebibytes(heapBytes) + " is too small for " + workers
                    + (workers == 1 ? " worker" : " workers") + ". Give the JVM at least "
                    + mebibytes(heapFor(workers, MIN_WORKER_BYTES)) + ": "
                    + heapOption(heapFor(workers, MIN_WORKER_BYTES)) + ".");
        }
        long tables = Math.min(requestedBytes, (long) (share * MAX_TABLE_FRACTION));
        long work = Math.min(MAX_WORK_BYTES, share - tables);
        long offHeap = Math.clamp(machineBytes - heapBytes, 0, directBytes);
        return new MemoryBudget(
                tables,
                work,
                Math.max(MIN_STORE_BYTES, offHeap / STORE_DIVISOR / workers),
                tables,
                WorkerSettings.STANDARD.retainedBytes(),
                share - tables - work,
                borrowedBytes / workers);
    }

    /** Returns a warning if the heap cannot hold an explicit MEMORY, or half of a worker's part of the smallest default. */
    public Optional<String> warning(int workers, Optional<Long> memoryBytes) {
        return heapWarning(workers, memoryBytes.orElse(MIN_DEFAULT_BYTES))
                .filter(_ -> memoryBytes.isPresent() || tableBytes < MIN_DEFAULT_BYTES / 2 / workers);
    }

    Optional<String> heapWarning(int workers, long requestedBytes) {
        long heap = heapFor(workers, (long) Math.ceil(requestedBytes / MAX_TABLE_FRACTION));
        return tableBytes >= requestedBytes
                ? Optional.empty()
                : Optional.of("MEMORY is " + mebibytes(requestedBytes) + ", but the JVM heap limits it to "
                        + mebibytes(tableBytes) + (workers == 1 ? "" : " per worker") + ". To use the full amount, set "
                        + heapOption(heap) + ".");
    }

    private static String heapOption(long heapBytes) {
        return "QUORATE_JAVA_OPTS=-Xmx" + Math.ceilDiv(heapBytes, 1L << 20) + "m";
    }

    /** Returns the heap size that gives each worker the specified share. */
    private static long heapFor(int workers, long share) {
        return 2 * (workers * share + PROCESS_OVERHEAD_BYTES);
    }

    /**
     * Returns the heap size of each worker process: enough for MEMORY, but in total at most half of the machine's
     * memory.
     */
    public static long heapOfProcess(int workers, Optional<Long> memoryBytes) {
        return heapOfProcess(machineBytes(), workers, requestedOfProcess(workers, memoryBytes));
    }

    static long heapOfProcess(long machineBytes, int workers, long requestedBytes) {
        long needed = heapFor(1, (long) Math.ceil(requestedBytes / MAX_TABLE_FRACTION));
        long max = Math.max(heapFor(1, MIN_WORKER_BYTES), machineBytes / 2 / workers);
        return Math.min(max, Math.max(DEFAULT_HEAP_BYTES, needed));
    }

    private static String mebibytes(long bytes) {
        return (bytes >> 20) + " MiB";
    }
}
