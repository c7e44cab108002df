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
public final class OldObjects {
    private static final String SERIAL_COLLECTORS_POOL = "Tenured Gen";
    private static final long LEAST_GROWTH_BYTES = 32L << 20;

    /** To collect among more than this takes a second or so: the JVM decides when that has to be. */
    private static final long MOST_IN_USE_BYTES = 512L << 20;

    private OldObjects() {}

    /** Looks after this process from now on; with another collector there is nothing to do. */
    public static void collectEarly() {
        ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getName().equals(SERIAL_COLLECTORS_POOL))
                .forEach(OldObjects::lookAfter);
    }

    private static void lookAfter(MemoryPoolMXBean pool) {
        waitForGrowth(pool);
        ((NotificationEmitter) ManagementFactory.getMemoryMXBean())
                .addNotificationListener(
                        (_, _) -> {
                            System.gc();
                            waitForGrowth(pool);
                        },
                        notification -> notification.getType().equals(MemoryNotificationInfo.MEMORY_THRESHOLD_EXCEEDED),
                        null);
    }

    private static void waitForGrowth(MemoryPoolMXBean pool) {
        // A threshold of 0 is none.
        pool.setUsageThreshold(
                next(pool.getUsage().getUsed(), pool.getUsage().getMax()).orElse(0));
    }

    /** With how many bytes to collect next, if so many are in use after a collection; empty to leave that to the JVM. */
    static OptionalLong next(long usedBytes, long maxBytes) {
        long next = usedBytes + Math.max(LEAST_GROWTH_BYTES, usedBytes / 2);
        return usedBytes > MOST_IN_USE_BYTES || next >= maxBytes ? OptionalLong.empty() : OptionalLong.of(next);
    }
}
