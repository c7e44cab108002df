package io.quorate.node.jvm;

import com.sun.management.ThreadMXBean;
import io.quorate.platform.threads.Pause;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.util.Optional;
import java.util.function.LongSupplier;
import javax.management.JMException;
import javax.management.ObjectName;
import org.slf4j.LoggerFactory;

/**
 * Returns to the operating system what the startup or a burst of work has left unused, once the process is idle or calm again (ADR 56).
 * The collector and the C library would keep it. Confined to its own thread.
 */
public final class IdleMemory {
    private static final long CHECK_MILLIS = 2_000;

    /** Heartbeats and health checks allocate less between two checks, and a hundred commands a second more. */
    private static final long IDLE_BYTES = 512L << 10;

    private static final long MIN_WORK_BYTES = 32L << 20;

    /** A burst allocates at least this much between two checks, and is over when the rate is this fraction (1/n) of its peak. */
    private static final long MIN_BURST_BYTES = 64L << 20;

    private static final int CALM_DIVISOR = 4;

    /** It must stay that low for this many checks, in which the memtables and the JIT compiler give up their memory. */
    private static final int CALM_CHECKS = 40;

    /** The pause between two releases, in checks. A load that comes and goes should rarely meet one. */
    private static final int MIN_CHECKS = 150;

    /** With less spare memory than this, the C heap is trimmed after every so many checks. That may delay its users by 15 ms. */
    private static final long SHORT_BYTES = 32L << 20;

    private static final int TRIM_CHECKS = 2;

    /** A full collection of this much takes about 100 ms, far less than a lease. */
    private static final long MAX_LIVE_BYTES = 64L << 20;

    private static final String MIN_FREE = "MinHeapFreeRatio";
    private static final String MAX_FREE = "MaxHeapFreeRatio";

    private static final String MARKING_INTERVAL = "G1PeriodicGCInterval";

    /** The old generation must stay below the occupancy at which marking starts. */
    private static final String CALM_FREE_PERCENT = "50";

    /** G1 reads a new interval within a second, and then marks if it has not collected for this long. */
    private static final long MARKING_MILLIS = 500;

    /** G1 counts garbage as used. The collections between two markings free what the first has found. */
    private static final long COLLECTING_MILLIS = 20_000;

    enum Release {
        NONE,
        /** Requests may be waiting, so nothing pauses for long. */
        CALM,
        IDLE
    }

    private long peakBytes;
    private int calmChecks;
    private long allocatedBytes;
    private long workBytes;
    private int checksLeft;
    private long trimmedAtBytes;
    private long busyChecks;

    IdleMemory() {}

    /** Does nothing on a JVM that does not count allocations. */
    public static void start() {
        if (ManagementFactory.getThreadMXBean() instanceof ThreadMXBean threads) {
            Thread.ofPlatform().daemon().name("idle-memory").start(() -> {
                IdleMemory memory = new IdleMemory();
                while (Pause.millis(CHECK_MILLIS)) {
                    Release due = memory.due(threads.getTotalThreadAllocatedBytes());
                    if (due != Release.NONE) {
                        release(due);
                    } else if (memory.isTrimDue(SpareMemory.PROCESS::bytes)) {
                        trim();
                    }
                }
            });
        }
    }

    /** Notes what the process has allocated since it started, and returns whether and how to release memory now. */
    Release due(long totalBytes) {
        long bytes = totalBytes - allocatedBytes;
        allocatedBytes = totalBytes;
        checksLeft = Math.max(0, checksLeft - 1);
        peakBytes = Math.max(peakBytes, bytes);
        calmChecks = bytes < peakBytes / CALM_DIVISOR ? calmChecks + 1 : 0;
        workBytes += bytes > IDLE_BYTES ? bytes : 0;
        boolean isIdle = bytes <= IDLE_BYTES && workBytes >= MIN_WORK_BYTES;
        if (checksLeft > 0 || !(isIdle || (peakBytes >= MIN_BURST_BYTES && calmChecks >= CALM_CHECKS))) {
            return Release.NONE;
        }
        // What a burst has left may not be free yet when the process becomes idle.
        peakBytes = isIdle && calmChecks < CALM_CHECKS ? peakBytes : 0;
        workBytes = isIdle ? 0 : workBytes;
        checksLeft = MIN_CHECKS;
        return bytes <= IDLE_BYTES ? Release.IDLE : Release.CALM;
    }

    /** Whether the process works, and is so short of memory that its record cache would gain from a smaller C heap. */
    boolean isTrimDue(LongSupplier spareBytes) {
        boolean isDue = allocatedBytes - trimmedAtBytes >= MIN_WORK_BYTES
                && ++busyChecks >= TRIM_CHECKS
                && spareBytes.getAsLong() < SHORT_BYTES;
        if (isDue) {
            trimmedAtBytes = allocatedBytes;
            busyChecks = 0;
        }
        return isDue;
    }

    private static void release(Release due) {
        if (due == Release.IDLE && survivingBytes() <= MAX_LIVE_BYTES) {
            // G1 enlarges the heap again within a few collections of the next load.
            with(MIN_FREE, "0", () -> with(MAX_FREE, "10", System::gc));
        } else {
            with(MAX_FREE, CALM_FREE_PERCENT, IdleMemory::markConcurrently);
        }
        trim();
    }

    private static void trim() {
        try {
            ManagementFactory.getPlatformMBeanServer()
                    .invoke(
                            new ObjectName("com.sun.management:type=DiagnosticCommand"),
                            "systemTrimNativeHeap",
                            new Object[0],
                            new String[0]);
        } catch (JMException unsupported) {
            LoggerFactory.getLogger(IdleMemory.class).debug("Cannot trim the C heap", unsupported);
        }
    }

    private static long survivingBytes() {
        return ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool ->
                        pool.getType() == MemoryType.HEAP && !pool.getName().contains("Eden"))
                .map(MemoryPoolMXBean::getUsage)
                .mapToLong(usage -> usage.getUsed())
                .sum();
    }

    /** G1 resizes its heap at the end of a marking. */
    private static void markConcurrently() {
        Runnable mark = () -> with(MARKING_INTERVAL, String.valueOf(MARKING_MILLIS), () -> Pause.millis(CHECK_MILLIS));
        mark.run();
        Pause.millis(COLLECTING_MILLIS);
        mark.run();
        Pause.millis(CHECK_MILLIS);
    }

    /** Runs an action while an option of the JVM has another value. */
    private static void with(String option, String value, Runnable action) {
        Optional<String> usual = JvmOptions.value(option);
        JvmOptions.change(option, value);
        action.run();
        usual.ifPresent(before -> JvmOptions.change(option, before));
    }
}
