package io.quorate.core.transaction;

import io.quorate.api.Bytes;
import io.quorate.core.log.Entry;
import java.util.List;
import java.util.Map;

/** What a partition stores about an open transaction, in a {@linkplain SystemKeys#ofTransaction row}. */
public sealed interface TransactionRecord {
    TransactionId id();

    /** A participant's locks. The revision and the time of its record are those of the transaction's changes here. */
    record Intent(TransactionId id, List<Bytes> shared, List<Bytes> exclusive) implements TransactionRecord {}

    /**
     * The commit record in the coordinating partition, which is kept until all participants have applied their changes.
     *
     * @param changes by partition. The position of each entry is the revision of that partition's intent
     */
    record Decision(TransactionId id, Map<Integer, Entry> changes) implements TransactionRecord {}
}
