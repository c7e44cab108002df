package io.quorate.core.replica.evaluation;

import io.quorate.api.ItemResult;
import io.quorate.api.Outcome;
import io.quorate.api.Problem;
import io.quorate.api.WriteRequest;
import io.quorate.core.log.Change;
import io.quorate.core.replica.table.EntrySizes;
import java.util.List;
import java.util.Optional;

/** Limits the bytes that an atomic write changes and reads, because they must fit into one entry and one response. */
public final class AtomicLimit {
    public static final int MAX_BYTES = 2 << 20;

    /** The lower limit for the results of an idempotent write, which are stored in its idempotency record. */
    private static final int MAX_RECORDED_BYTES = 64 << 10;

    private AtomicLimit() {}

    /** Returns the rejection if the write is too large. */
    public static Optional<Outcome> rejection(WriteRequest request, List<Change> changes, List<ItemResult> items) {
        if (!request.isAtomic()) {
            return Optional.empty();
        }
        long read = EntrySizes.ofResults(items);
        long changed = changes.stream().mapToLong(EntrySizes::of).sum();
        if (read + changed > MAX_BYTES) {
            return tooLarge("the commands of this write change and read more than " + MAX_BYTES + " bytes in total");
        }
        return read > MAX_RECORDED_BYTES && request.name().isPresent()
                ? tooLarge("an idempotent write stores its results for retries and may read at most "
                        + MAX_RECORDED_BYTES + " bytes: read less, or send it without an idempotency key or session")
                : Optional.empty();
    }

    private static Optional<Outcome> tooLarge(String detail) {
        return Optional.of(new Outcome.NotApplied(Problem.VALUE_TOO_LARGE, detail));
    }
}
