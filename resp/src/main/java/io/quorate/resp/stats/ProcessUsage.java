package io.quorate.resp.stats;

import com.sun.management.OperatingSystemMXBean;
import io.quorate.core.redis.Reply;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The memory and CPU time of the whole process, which under {@code quorate up} includes other nodes. */
public final class ProcessUsage {
    private static final long MIB = 1 << 20;

    /** The unit in which Linux counts CPU time. */
    private static final double TICKS_PER_SECOND = 100;

    private static final Pattern RESIDENT = Pattern.compile("VmRSS:\\s*(\\d+) kB");

    /** In a container, its limit. */
    private static final long MACHINE_BYTES =
            ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize();

    /** The kernel visits every thread for these figures, so they are read at most once in each tick. */
    private record Kernel(long nanos, Optional<Long> residentBytes, String cpu) {}

    private long peakBytes;
    private @Nullable Kernel kernel;

    private Kernel kernel() {
        long nanos = System.nanoTime();
        if (kernel == null || (nanos - kernel.nanos()) * TICKS_PER_SECOND >= TimeUnit.SECONDS.toNanos(1)) {
            kernel = new Kernel(nanos, residentBytes(), readCpu());
        }
        return kernel;
    }

    /** Returns the memory that the JVM uses now. The peak is the highest of these samples. */
    public long sample() {
        MemoryMXBean memory = ManagementFactory.getMemoryMXBean();
        long bytes = memory.getHeapMemoryUsage().getUsed()
                + memory.getNonHeapMemoryUsage().getUsed();
        peakBytes = Math.max(peakBytes, bytes);
        return bytes;
    }

    /** Returns the fields of INFO. The size of a database with a limit takes the place of used_memory. */
    public String memory(LongFunction<Optional<Long>> usedMemory) {
        long used = sample();
        return usedMemory.apply(used).map(bytes -> size("used_memory", bytes)).orElse("")
                + size("used_memory_peak", peakBytes)
                + "used_memory_peak_perc:" + ratio(100 * used, peakBytes) + "%\n"
                + size("total_system_memory", MACHINE_BYTES)
                + kernel().residentBytes()
                        .map(bytes -> size("used_memory_rss", bytes) + "mem_fragmentation_ratio:" + ratio(bytes, used)
                                + "\nmem_fragmentation_bytes:" + (bytes - used) + "\n")
                        .orElse("");
    }

    /** MEMORY STATS: the same figures under other names. */
    public Reply stats(long clientBytes) {
        long used = sample();
        Map<Reply, Reply> fields = new LinkedHashMap<>();
        fields.put(Reply.bulk("peak.allocated"), new Reply.Int(peakBytes));
        fields.put(Reply.bulk("total.allocated"), new Reply.Int(used));
        fields.put(Reply.bulk("clients.normal"), new Reply.Int(clientBytes));
        fields.put(Reply.bulk("peak.percentage"), new Reply.DoubleReply(ratio(100 * used, peakBytes)));
        kernel().residentBytes().ifPresent(bytes -> {
            fields.put(Reply.bulk("fragmentation"), new Reply.DoubleReply(ratio(bytes, used)));
            fields.put(Reply.bulk("fragmentation.bytes"), new Reply.Int(bytes - used));
        });
        return new Reply.MapReply(List.copyOf(fields.entrySet()));
    }

    private static Optional<Long> residentBytes() {
        try {
            return RESIDENT.matcher(Files.readString(Path.of("/proc/self/status")))
                    .results()
                    .map(found -> Long.parseLong(found.group(1)) << 10)
                    .findFirst();
        } catch (IOException notLinux) {
            return Optional.empty();
        }
    }

    private static String ratio(long dividend, long divisor) {
        long hundredths = Math.round(100.0 * dividend / divisor);
        return hundredths / 100 + (hundredths % 100 < 10 ? ".0" : ".") + hundredths % 100;
    }

    /** Returns a field of INFO, and its readable form. */
    public static String size(String name, long bytes) {
        return name + ":" + bytes + "\n" + name + (bytes == 0 ? "_human:0B" : "_human:" + ratio(bytes, MIB) + "M")
                + "\n";
    }

    /** The CPU time, or nothing on systems other than Linux. */
    public String cpu() {
        return kernel().cpu();
    }

    private static String readCpu() {
        try {
            String stat = Files.readString(Path.of("/proc/self/stat"));
            String[] afterName = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
            return String.format(
                    Locale.ROOT,
                    """
                    used_cpu_sys:%.2f
                    used_cpu_user:%.2f
                    used_cpu_sys_children:%.2f
                    used_cpu_user_children:%.2f
                    """,
                    Long.parseLong(afterName[12]) / TICKS_PER_SECOND,
                    Long.parseLong(afterName[11]) / TICKS_PER_SECOND,
                    Long.parseLong(afterName[14]) / TICKS_PER_SECOND,
                    Long.parseLong(afterName[13]) / TICKS_PER_SECOND);
        } catch (IOException notLinux) {
            return "";
        }
    }
}
