package io.quorate.core.replica.lead;

import io.quorate.api.Bytes;
import io.quorate.core.log.IdempotencyIds;
import io.quorate.core.transaction.TransactionRecord;
import io.quorate.core.wire.TransactionCodecV1;
import java.util.BitSet;

/** Writes a leader's intents and decisions to the slots of the {@link TransactionTable}. */
final class TransactionLog {
    /** The limit on a partition's intents, and on the transactions that it coordinates. */
    static final int MAX_OPEN = 2_048;

    private final Batch batch;
    private final BitSet used = new BitSet();

    TransactionLog(Batch batch) {

        this.batch = batch;
    }

    /** Notes a slot that an earlier leader has filled. */
    void inherit(int slot) {
        used.set(slot);
    }

    /** Adds the record to the open entry; returns its slot. */
    int add(TransactionRecord record) {
        int slot = used.nextClearBit(0);
        used.set(slot);
        batch.mergeSlot(
                IdempotencyIds.ofTransaction(slot),
                TransactionCodecV1.encode(record),
                record instanceof TransactionRecord.Decision);
        return slot;
    }

    void remove(int slot) {
        used.clear(slot);
        batch.mergeSlot(IdempotencyIds.ofTransaction(slot), Bytes.EMPTY, false);
    }
}
