package io.quorate.core.replica.entry;

import io.quorate.api.Bytes;
import io.quorate.core.log.SystemKeys;
import io.quorate.core.transaction.TransactionRecord;
import io.quorate.core.wire.TransactionCodecV1;
import java.util.BitSet;

/** Writes a leader's intents and decisions to the rows of the {@link TransactionTable}. */
public final class TransactionLog {
    /** The limit on a partition's intents, and on the transactions that it coordinates. */
    public static final int MAX_OPEN = 2_048;

    private final OpenEntry openEntry;
    private final BitSet used = new BitSet();

    public TransactionLog(OpenEntry openEntry) {

        this.openEntry = openEntry;
    }

    /** Notes a row that an earlier leader has filled. */
    public void inherit(int row) {
        used.set(row);
    }

    /** Adds the record to the open entry; returns its row. */
    public int add(TransactionRecord record) {
        int row = used.nextClearBit(0);
        used.set(row);
        openEntry.mergeRow(
                SystemKeys.ofTransaction(row),
                TransactionCodecV1.encode(record),
                record instanceof TransactionRecord.Decision);
        return row;
    }

    public void remove(int row) {
        used.clear(row);
        openEntry.mergeRow(SystemKeys.ofTransaction(row), Bytes.EMPTY, false);
    }
}
