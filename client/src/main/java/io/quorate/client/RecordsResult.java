package io.quorate.client;

import io.quorate.api.Record;
import java.util.List;
import java.util.Optional;

/** The result of {@link QuorateClient#getRecords}. Immutable and thread-safe. */
public sealed interface RecordsResult {
    /**
     * Returns the records, in the order of the keys.
     *
     * @throws QuorateException if the request failed
     */
    default List<Optional<Record>> orThrow() {
        if (this instanceof NotServed failed) {
            throw new QuorateException(failed.why());
        }
        return ((Records) this).records();
    }

    /**
     * Every key was read.
     *
     * @param records in the order of the keys; empty for a key that does not exist. Their origin is not reported
     */
    record Records(List<Optional<Record>> records) implements RecordsResult {
        public Records {
            records = List.copyOf(records);
        }
    }

    /** At least one read failed or timed out. */
    record NotServed(Refusal why) implements RecordsResult {}
}
