package io.quorate.core.replica.lead;

import io.quorate.api.Bytes;
import io.quorate.core.log.IdempotencyIds;
import io.quorate.core.replica.state.Replica;
import io.quorate.core.transaction.TransactionRecord;
import io.quorate.core.wire.TransactionCodecV1;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;

/** Writes a leader's intents and decisions to the slots of the {@link TransactionTable}, and waits for entries to commit. */
final class TransactionLog {
    /** The limit on a partition's intents, and on the transactions that it coordinates. */
    static final int MAX_OPEN = 2_048;

    private record Waiting(long index, Runnable applied, Runnable deposed) {}

    private final Replica replica;
    private final Batch batch;
    private final BitSet used = new BitSet();
    private final Deque<Waiting> waiting = new ArrayDeque<>();

    TransactionLog(Replica replica, Batch batch) {
        this.replica = replica;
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

    /** Runs one of the callbacks: the first once the entry is applied, or the second if the term ends before that. */
    void whenApplied(long index, Runnable applied, Runnable deposed) {
        if (index <= replica.table().applied().index()) {
            applied.run();
        } else {
            waiting.addLast(new Waiting(index, applied, deposed));
        }
    }

    void advanced() {
        while (!waiting.isEmpty()
                && waiting.getFirst().index() <= replica.table().applied().index()) {
            waiting.removeFirst().applied().run();
        }
    }

    void stepDown() {
        while (!waiting.isEmpty()) {
            waiting.removeFirst().deposed().run();
        }
    }
}
