package io.quorate.benchmarks.stores;

import io.quorate.acceptance.harness.Unchecked;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.LongUnaryOperator;

/** Reads the CPU time, memory and I/O of a process from {@code /proc}. */
public final class ProcessStats {
    /** Linux reports times in hundredths of a second (USER_HZ), regardless of the kernel's tick rate. */
    private static final long MICROS_PER_TICK = 10_000;

    private static final int USER_TIME = 11;
    private static final int TIMES_END = 15;
    private static final int STEAL_TIME = 8;
    private static final long KIBI = 1_024;

    private ProcessStats() {}

    static long total(List<ProcessHandle> processes, LongUnaryOperator counter) {
        return processes.stream().mapToLong(ProcessHandle::pid).map(counter).sum();
    }

    /** Returns the CPU microseconds of the process and its exited children, or 0 if it has exited. */
    public static long cpuMicros(long pid) {
        return cpuMicros(text(pid, "stat"));
    }

    /** Parses {@code /proc/PID/stat}. Its second field is a name in parentheses that may contain any character. */
    static long cpuMicros(String stat) {
        String[] fields = stat.substring(stat.lastIndexOf(')') + 1).strip().split(" ", -1);
        long ticks = 0;
        for (int i = USER_TIME; i < TIMES_END && i < fields.length; i++) {
            ticks += Long.parseLong(fields[i]);
        }
        return ticks * MICROS_PER_TICK;
    }

    /** Returns the CPU microseconds that the hypervisor has withheld from all processes, or 0 if that is unknown. */
    public static long stolenMicros() {
        return stolenMicros(text(Path.of("/proc/stat")));
    }

    static long stolenMicros(String stat) {
        String[] fields = stat.split("\\s+", -1);
        return fields.length > STEAL_TIME ? Long.parseLong(fields[STEAL_TIME]) * MICROS_PER_TICK : 0;
    }

    /** Returns the proportional set size (PSS) of the process, or 0 if it has exited. */
    public static long memoryBytes(long pid) {
        return memoryBytes(text(pid, "smaps_rollup"));
    }

    static long memoryBytes(String rollup) {
        return sum(rollup, "Pss") * KIBI;
    }

    /** Returns a member of {@code /proc/PID/smaps_rollup}, or 0 if the process has exited. */
    static long mappedBytes(long pid, String name) {
        return sum(text(pid, "smaps_rollup"), name) * KIBI;
    }

    /** Returns the largest resident set size of the process since {@link #resetPeak}, or 0 if it has exited. */
    static long peakBytes(long pid) {
        return sum(text(pid, "status"), "VmHWM") * KIBI;
    }

    /** Lowers the peak to the current resident set size. See proc_pid_clear_refs(5). */
    static void resetPeak(long pid) {
        Unchecked.io(() -> Files.writeString(Path.of("/proc", Long.toString(pid), "clear_refs"), "5"));
    }

    /** Returns a counter of {@code /proc/PID/io}, or 0 if the process has exited. */
    public static long io(long pid, String counter) {
        return sum(text(pid, "io"), counter);
    }

    private static long sum(String text, String name) {
        return text.lines()
                .filter(line -> line.startsWith(name + ":"))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                .sum();
    }

    static String text(long pid, String file) {
        return text(Path.of("/proc", Long.toString(pid), file));
    }

    static String text(Path file) {
        try {
            return Files.readString(file, StandardCharsets.UTF_8);
        } catch (IOException gone) {
            return "";
        }
    }
}
