package io.quorate.cli.node;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import javax.management.NotificationEmitter;
import javax.management.NotificationListener;

/**
 * Enlarges a G1 heap whose live data has nearly reached the occupancy at which marking starts (ADR 80). G1 would otherwise
 * mark again and again. It resizes the heap during each marking, but counts garbage as used, so a {@code MinHeapFreeRatio}
 * that is always high enough would make the heap grow without end. Confined to the JVM's notification thread.
 */
final class HeapSizer {
    private static final String FREE_RATIO = "MinHeapFreeRatio";

    /** A marking must leave the old generation this far below the threshold of the next, in percent of the heap. */
    private static final int MARGIN_PERCENT = 5;

    private final int crowdedPercent;
    private final int usualFreePercent;
    private boolean isCrowded;

    HeapSizer(int markingPercent, int usualFreePercent) {
        this.crowdedPercent = markingPercent - MARGIN_PERCENT;
        this.usualFreePercent = usualFreePercent;
    }

    /** Does nothing unless G1 has a fixed threshold, as the launcher gives it. */
    static void start() {
        var jvm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
        if (isOn(jvm, "UseG1GC") && !isOn(jvm, "G1UseAdaptiveIHOP")) {
            HeapSizer sizer = new HeapSizer(number(jvm, "InitiatingHeapOccupancyPercent"), number(jvm, FREE_RATIO));
            ManagementFactory.getMemoryPoolMXBeans().stream()
                    .filter(pool -> pool.getName().equals("G1 Old Gen"))
                    .forEach(old -> sizer.listen(jvm, old));
        }
    }

    private void listen(HotSpotDiagnosticMXBean jvm, MemoryPoolMXBean old) {
        int maxFreePercent = number(jvm, "MaxHeapFreeRatio");
        for (GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans()) {
            boolean marks = collector.getName().equals("G1 Concurrent GC");
            NotificationListener listener = (_, _) -> {
                int free = freePercent(
                        marks,
                        100 * old.getUsage().getUsed() / Runtime.getRuntime().totalMemory());
                jvm.setVMOption(FREE_RATIO, String.valueOf(Math.min(free, maxFreePercent)));
            };
            ((NotificationEmitter) collector).addNotificationListener(listener, null, null);
        }
    }

    /** Notes a collection, and returns how much of the heap the next marking must leave free. */
    int freePercent(boolean hasMarked, long oldPercent) {
        isCrowded = (isCrowded || hasMarked) && oldPercent >= crowdedPercent;
        return Math.max(usualFreePercent, isCrowded ? 100 - crowdedPercent : 0);
    }

    private static boolean isOn(HotSpotDiagnosticMXBean jvm, String option) {
        return Boolean.parseBoolean(jvm.getVMOption(option).getValue());
    }

    private static int number(HotSpotDiagnosticMXBean jvm, String option) {
        return Integer.parseInt(jvm.getVMOption(option).getValue());
    }
}
