package io.quorate.acceptance.torture;

import java.util.List;
import java.util.stream.Collectors;

/**
 * The backup results of a run.
 *
 * @param lag the age of the newest restore point, sampled while clients were writing
 * @param restorablePercent the share of the write period that can be restored
 * @param gapsMillis the gaps between restorable time ranges
 * @param restored the times of the restore points that were tested
 * @param keysChecked the total over all restores, including absent keys
 * @param collectionsChecked the total over all restores of the keys that were compared with a model of collections
 */
record BackupReport(
        Percentiles lag,
        long restorablePercent,
        List<Long> gapsMillis,
        List<String> restored,
        long keysChecked,
        long collectionsChecked) {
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
                "restores: %d, added to the history as %d reads; %d collections compared"
                        .formatted(restored.size(), keysChecked, collectionsChecked));
    }
}
