package io.quorate.acceptance.torture;

import java.util.List;
import java.util.stream.Collectors;

/**
 * How the backup of a run did.
 *
 * @param lag the age of the newest restorable moment, sampled while clients wrote
 * @param restorablePercent of the time in which clients wrote
 * @param gapsMillis between the spans that can be restored
 * @param restored the times of the moments that were restored
 * @param keysChecked in all restores together, absent ones included
 */
record BackupReport(
        Percentiles lag, long restorablePercent, List<Long> gapsMillis, List<String> restored, long keysChecked) {
    List<String> lines() {
        String gaps =
                gapsMillis.stream().map(gap -> "%.1f s".formatted(gap / 1e3)).collect(Collectors.joining(", "));
        return List.of(
                "backup: lag p50 %d ms, p99 %d ms, max %d ms; %d%% of the time restorable; gaps: %s"
                        .formatted(
                                lag.p50Millis(),
                                lag.p99Millis(),
                                lag.maxMillis(),
                                restorablePercent,
                                gaps.isEmpty() ? "none" : gaps),
                "restores: %d, which are in the history as %d reads".formatted(restored.size(), keysChecked));
    }
}
