package io.quorate.storage.log;

import io.quorate.storage.log.SegmentChain.BlockLocation;
import io.quorate.storage.log.block.BlockFormatV1;
import java.util.List;

/** The result of a read-only scan of the log directory. */
sealed interface ScanResult {
    /** No log exists. {@code unused} lists preallocated segments without a durable block. */
    record New(List<Long> unused) implements ScanResult {}

    /**
     * A log without gaps.
     *
     * @param segments the live segments, oldest first, with the record range of each
     * @param superseded segments whose blocks were all copied to later ones
     * @param unused trailing segments without a durable block
     * @param last the last valid block
     */
    record Intact(List<SegmentInfo> segments, List<Long> superseded, List<Long> unused, BlockLocation last)
            implements ScanResult {}

    /** The log cannot be opened. */
    record Unusable(RecoveredLog outcome) implements ScanResult {}

    /** @param last the last readable record, or 0 */
    static Unusable corrupt(String segment, long offset, long last, long known, String what) {
        String reason = "The log is corrupt: " + segment + " at byte " + offset + ": " + what + ". Records up to "
                + last + " are readable" + (known > last ? ", but records up to " + known + " were written" : "")
                + ". Nothing was deleted.";
        return new Unusable(new RecoveredLog.Corrupt(segment, offset, last, Math.max(known, last), reason));
    }

    static Unusable unsupportedVersion(String segment, int version) {
        return new Unusable(new RecoveredLog.UnsupportedVersion(segment, version, versionMessage(segment, version)));
    }

    static String versionMessage(String file, int version) {
        return file + " has log format version " + version + ", but this release reads version " + BlockFormatV1.VERSION
                + ". Start the release that wrote it. Nothing was changed.";
    }
}
