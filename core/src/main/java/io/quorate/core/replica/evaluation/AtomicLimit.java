package io.quorate.core.replica.evaluation;

import io.quorate.api.ItemResult;
import io.quorate.api.Outcome;
import io.quorate.api.Problem;
import io.quorate.api.WriteRequest;
import io.quorate.core.log.Change;
import io.quorate.core.replica.table.EntrySizes;
import java.util.List;
import java.util.Optional;

/**
 * Limits how much the commands of one write may change and read together, because it all goes into one entry and one
 * answer.
 */
public final class AtomicLimit {
    private static final int MAX_BYTES = 2 << 20;

    /** What a named write reads is kept for as long as its name, so the limit is lower. */
    private static final int MAX_RECORDED_BYTES = 64 << 10;

    private AtomicLimit() {}

    /** The reason why a write is too large; empty if it is not. */
    public static Optional<Outcome> rejection(WriteRequest request, List<Change> changes, List<ItemResult> items) {
        if (!request.isAtomic()) {
            return Optional.empty();
        }
        long read = EntrySizes.ofResults(items);
        long changed = changes.stream().mapToLong(EntrySizes::of).sum();
        if (read + changed > MAX_BYTES) {
            return tooLarge("the commands of this write change and read, together, more than " + MAX_BYTES + " bytes");
        }
        return read > MAX_RECORDED_BYTES && request.name().isPresent()
                ? tooLarge("what a named write reads is kept in case it is repeated, and this write reads more than "
                        + MAX_RECORDED_BYTES + " bytes: read less with it, or send it without a name")
                : Optional.empty();
    }

    private static Optional<Outcome> tooLarge(String detail) {
        return Optional.of(new Outcome.NotApplied(Problem.VALUE_TOO_LARGE, detail));
    }
}
