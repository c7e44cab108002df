package io.quorate.node.jvm;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryNotificationInfo;
import java.lang.management.MemoryPoolMXBean;
import java.time.Duration;
import java.util.OptionalLong;
import javax.management.NotificationEmitter;

/**
 * Triggers a full collection whenever the old generation has grown substantially. The serial collector would wait until
 * the heap reaches its maximum size, which wastes gigabytes on a large machine.
 */
public final class OldGeneration {
    private static final String SERIAL_OLD_GENERATION = "Tenured Gen";
    private static final long MIN_GROWTH_BYTES = 32L << 20;

    /** Longer pauses come close to a failover, so the timing of further collections is left to the JVM. */
    private static final Duration MAX_PAUSE = Duration.ofSeconds(1);

    /** A long pause with less live data than this was caused by a busy machine. */
    private static final long SMALL_HEAP_BYTES = 512L << 20;

    private OldGeneration() {}

    /** Starts monitoring this process. Has no effect with other collectors. */
    public static void collectEarly() {
        ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getName().equals(SERIAL_OLD_GENERATION))
                .forEach(OldGeneration::monitor);
    }

    private static void monitor(MemoryPoolMXBean pool) {
        armThreshold(pool, Duration.ZERO);
        ((NotificationEmitter) ManagementFactory.getMemoryMXBean())
                .addNotificationListener(
                        (_, _) -> {
                            long startNanos = System.nanoTime();
                            System.gc();
                            armThreshold(pool, Duration.ofNanos(System.nanoTime() - startNanos));
                        },
                        notification -> notification.getType().equals(MemoryNotificationInfo.MEMORY_THRESHOLD_EXCEEDED),
                        null);
    }

    private static void armThreshold(MemoryPoolMXBean pool, Duration pause) {
        // A threshold of 0 disables the notification.
        pool.setUsageThreshold(
                nextThreshold(pool.getUsage().getUsed(), pool.getUsage().getMax(), pause)
                        .orElse(0));
    }

    /**
     * Returns the usage that triggers the next collection, given the usage after the last one and its pause; empty to leave it to the
     * JVM.
     */
    static OptionalLong nextThreshold(long usedBytes, long maxBytes, Duration pause) {
        long next = usedBytes + Math.max(MIN_GROWTH_BYTES, usedBytes / 2);
        return (usedBytes > SMALL_HEAP_BYTES && pause.compareTo(MAX_PAUSE) > 0) || next >= maxBytes
                ? OptionalLong.empty()
                : OptionalLong.of(next);
    }
}
