package io.quorate.benchmarks.mix;

import io.quorate.benchmarks.stores.Setup;
import java.util.Locale;

/**
 * The measurements of one round. Resources are the totals of all servers.
 *
 * @param number 0 for the warm-up
 * @param stolenCores the steal time of a virtual machine, which delays servers and clients alike
 * @param firstError empty if there were no errors
 */
public record Round(
        Setup store,
        int number,
        double p50Millis,
        double p99Millis,
        double maxMillis,
        double cores,
        double stolenCores,
        double writtenMegabytesPerSecond,
        long memoryMebibytes,
        long diskMebibytes,
        int errors,
        String firstError) {
    public String text() {
        return String.format(
                        Locale.ROOT,
                        "%-22s %3d   p50 %6.2f   p99 %7.2f   max %7.1f ms   %.2f cores, %.2f stolen   %5.1f MB/s"
                                + "   %,d MiB, %,d on disk",
                        store.title,
                        number,
                        p50Millis,
                        p99Millis,
                        maxMillis,
                        cores,
                        stolenCores,
                        writtenMegabytesPerSecond,
                        memoryMebibytes,
                        diskMebibytes)
                + (errors == 0 ? "" : "   %,d errors, the first: %s".formatted(errors, firstError));
    }
}
