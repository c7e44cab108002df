package io.quorate.node.jvm;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.util.Optional;
import java.util.function.Function;
import javax.management.NotificationEmitter;
import javax.management.NotificationListener;

/**
 * Enlarges a G1 heap whose live data has nearly reached the occupancy at which marking starts (ADR 56). G1 would otherwise
 * mark again and again. It resizes the heap during each marking, but counts garbage as used, so a {@code MinHeapFreeRatio}
 * that is always high enough would make the heap grow without end. Confined to the JVM's notification thread.
 */
final class HeapSizer {
    private static final String FREE_RATIO = "MinHeapFreeRatio";

    /** A marking must leave the old generation this far below the threshold of the next, in percent of the heap. */
    private static final int MARGIN_PERCENT = 5;

    private final int crowdedPercent;
    private final int usualFreePercent;
    private final int maxFreePercent;
    private boolean isCrowded;

    private HeapSizer(int markingPercent, int usualFreePercent, int maxFreePercent) {
        this.crowdedPercent = markingPercent - MARGIN_PERCENT;
        this.usualFreePercent = usualFreePercent;
        this.maxFreePercent = maxFreePercent;
    }

    static void start() {
        of(JvmOptions::value)
                .ifPresent(sizer -> ManagementFactory.getMemoryPoolMXBeans().stream()
                        .filter(pool -> pool.getName().equals("G1 Old Gen"))
                        .forEach(sizer::listen));
    }

    /** Returns empty unless the JVM has the options, and G1 has a fixed threshold, as the launcher gives it. */
    static Optional<HeapSizer> of(Function<String, Optional<String>> options) {
        // JDK 27 has renamed it, and accepts the earlier name only on the command line.
        Optional<String> marking = options.apply("G1IHOP").or(() -> options.apply("InitiatingHeapOccupancyPercent"));
        Optional<String> minFree = options.apply(FREE_RATIO);
        Optional<String> maxFree = options.apply("MaxHeapFreeRatio");
        boolean isFixed = options.apply("UseG1GC").equals(Optional.of("true"))
                && options.apply("G1UseAdaptiveIHOP").equals(Optional.of("false"));
        return isFixed && marking.isPresent() && minFree.isPresent() && maxFree.isPresent()
                ? Optional.of(new HeapSizer(
                        Integer.parseInt(marking.get()),
                        Integer.parseInt(minFree.get()),
                        Integer.parseInt(maxFree.get())))
                : Optional.empty();
    }

    private void listen(MemoryPoolMXBean old) {
        for (GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans()) {
            boolean marks = collector.getName().equals("G1 Concurrent GC");
            NotificationListener listener = (_, _) -> {
                int free = freePercent(
                        marks,
                        100 * old.getUsage().getUsed() / Runtime.getRuntime().totalMemory());
                JvmOptions.change(FREE_RATIO, String.valueOf(free));
            };
            ((NotificationEmitter) collector).addNotificationListener(listener, null, null);
        }
    }

    /** Notes a collection, and returns how much of the heap the next marking must leave free. */
    int freePercent(boolean hasMarked, long oldPercent) {
        isCrowded = (isCrowded || hasMarked) && oldPercent >= crowdedPercent;
        return Math.clamp(isCrowded ? 100 - crowdedPercent : 0, usualFreePercent, maxFreePercent);
    }
}
