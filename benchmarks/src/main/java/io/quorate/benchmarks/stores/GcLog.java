package io.quorate.benchmarks.stores;

import java.util.LongSummaryStatistics;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a part of the log of G1 or the serial collector says. The JVM's memory pools would not do, because G1 frees old
 * objects in the same pauses in which it promotes others.
 */
record GcLog(long youngCollections, long fullCollections, long promotedBytes) {
    /** The JVM option that writes the log to a file. */
    static final String OPTION = "-Xlog:gc,gc+heap,gc+plab=debug:file=%s:none:filecount=0";

    private static final Pattern SERIAL = Pattern.compile("Tenured: (\\d+)K\\(\\d+K\\)->(\\d+)K");
    private static final Pattern G1 = Pattern.compile("Old \\w+ allocation: .*, (?:used|direct allocated): (\\d+)B");

    /** A mixed collection also copies objects that were already old, so it counts as an average young one. */
    static GcLog parse(String text) {
        LongSummaryStatistics young = new LongSummaryStatistics();
        long mixed = 0;
        long full = 0;
        long copiedBytes = 0;
        for (String line : text.lines().toList()) {
            copiedBytes += copiedBytes(line);
            if (line.contains("Pause Full")) {
                full++;
            } else if (line.contains("Pause Young (Mixed)")) {
                mixed++;
            } else if (line.contains("Pause Young")) {
                young.accept(copiedBytes);
            }
            copiedBytes = line.contains("Pause ") ? 0 : copiedBytes;
        }
        return new GcLog(young.getCount() + mixed, full, young.getSum() + Math.round(mixed * young.getAverage()));
    }

    private static long copiedBytes(String line) {
        Matcher serial = SERIAL.matcher(line);
        if (serial.find()) {
            return (Long.parseLong(serial.group(2)) - Long.parseLong(serial.group(1))) << 10;
        }
        Matcher g1 = G1.matcher(line);
        return g1.find() ? Long.parseLong(g1.group(1)) : 0;
    }
}
