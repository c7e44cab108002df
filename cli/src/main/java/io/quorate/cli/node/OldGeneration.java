package io.quorate.cli.node;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryNotificationInfo;
import java.lang.management.MemoryPoolMXBean;
import java.util.OptionalLong;
import javax.management.NotificationEmitter;

/**
 * Has old objects collected before they fill the heap. The JVM's serial collector waits until the heap has grown to its
 * limit, which on a large machine is gigabytes that nobody uses.
 */
public final class OldGeneration {
    private static final String SERIAL_COLLECTORS_POOL = "Tenured Gen";
    private static final long MIN_GROWTH_BYTES = 32L << 20;

    /** To collect among more than this takes a second or so: the JVM decides when that has to be. */
    private static final long MAX_USED_BYTES = 512L << 20;

    private OldGeneration() {}

    /** Looks after this process from now on; with another collector there is nothing to do. */
    public static void collectEarly() {
        ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getName().equals(SERIAL_COLLECTORS_POOL))
                .forEach(OldGeneration::monitor);
    }

    private static void monitor(MemoryPoolMXBean pool) {
        armThreshold(pool);
        ((NotificationEmitter) ManagementFactory.getMemoryMXBean())
                .addNotificationListener(
                        (_, _) -> {
                            System.gc();
                            armThreshold(pool);
                        },
                        notification -> notification.getType().equals(MemoryNotificationInfo.MEMORY_THRESHOLD_EXCEEDED),
                        null);
    }

    private static void armThreshold(MemoryPoolMXBean pool) {
        // A threshold of 0 is none.
        pool.setUsageThreshold(
                nextThreshold(pool.getUsage().getUsed(), pool.getUsage().getMax())
                        .orElse(0));
    }

    /** With how many bytes to collect next, if so many are in use after a collection; empty to leave that to the JVM. */
    static OptionalLong nextThreshold(long usedBytes, long maxBytes) {
        long next = usedBytes + Math.max(MIN_GROWTH_BYTES, usedBytes / 2);
        return usedBytes > MAX_USED_BYTES || next >= maxBytes ? OptionalLong.empty() : OptionalLong.of(next);
    }
}
