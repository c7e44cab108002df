package io.quorate.transfer.importer;

import io.quorate.client.BulkResult;
import java.util.Map;
import java.util.Optional;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/**
 * The number of records of an import by outcome.
 *
 * @param written written to the cluster or, in a dry run, valid
 * @param expired skipped because they have expired
 * @param existing skipped because the key exists
 * @param malformed skipped because they cannot be parsed
 * @param refused not written, because they were rejected or the import stopped
 * @param unknown possibly written
 * @param writtenOrExisting the key exists, and may have been written by an attempt whose response was lost
 */
public record ImportCounts(
        long written, long expired, long existing, long malformed, long refused, long unknown, long writtenOrExisting) {
    static final ImportCounts NONE = new ImportCounts(0, 0, 0, 0, 0, 0, 0);
    static final ImportCounts WRITTEN = new ImportCounts(1, 0, 0, 0, 0, 0, 0);
    static final ImportCounts EXPIRED = new ImportCounts(0, 1, 0, 0, 0, 0, 0);
    static final ImportCounts EXISTING = new ImportCounts(0, 0, 1, 0, 0, 0, 0);
    static final ImportCounts MALFORMED = new ImportCounts(0, 0, 0, 1, 0, 0, 0);
    static final ImportCounts REFUSED = new ImportCounts(0, 0, 0, 0, 1, 0, 0);
    static final ImportCounts UNKNOWN = new ImportCounts(0, 0, 0, 0, 0, 1, 0);
    static final ImportCounts WRITTEN_OR_EXISTING = new ImportCounts(0, 0, 0, 0, 0, 0, 1);

    /** Returns the note for keys that had revisions in their source, if any were written. */
    public Optional<String> revisionNote() {
        return Optional.of(
                        "The keys have new revisions. If you move locks here from another cluster, their fencing tokens"
                                + " can be lower than before.")
                .filter(_ -> written + writtenOrExisting > 0);
    }

    static ImportCounts of(BulkResult outcome) {
        return switch (outcome) {
            case BulkResult.Applied _ -> WRITTEN;
            case BulkResult.ConditionFailed(boolean inDoubt) -> inDoubt ? WRITTEN_OR_EXISTING : EXISTING;
            case BulkResult.NotApplied _ -> REFUSED;
            case BulkResult.Unknown _ -> UNKNOWN;
        };
    }

    ImportCounts plus(ImportCounts other) {
        return new ImportCounts(
                written + other.written,
                expired + other.expired,
                existing + other.existing,
                malformed + other.malformed,
                refused + other.refused,
                unknown + other.unknown,
                writtenOrExisting + other.writtenOrExisting);
    }

    long skipped() {
        return expired + existing + malformed;
    }

    public long total() {
        return written + skipped() + refused + unknown + writtenOrExisting;
    }

    public Map<String, Object> json() {
        return JsonMapper.shared().convertValue(this, new TypeReference<>() {});
    }

    @Override
    public String toString() {
        return written + " written, " + skipped() + " skipped (" + expired + " expired, " + existing
                + " existing, " + malformed + " malformed), " + refused + " rejected, " + unknown + " unknown"
                + (writtenOrExisting > 0 ? ", " + writtenOrExisting + " written or existing" : "");
    }
}
