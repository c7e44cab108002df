package io.quorate.core.replica.state;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.core.log.Change;
import io.quorate.core.log.Entry;
import io.quorate.core.log.Space;
import io.quorate.core.log.SystemKeys;
import io.quorate.core.replica.context.WorkerContext;
import io.quorate.core.replica.table.Lookup;
import io.quorate.core.transaction.TransactionRecord;
import io.quorate.core.wire.TransactionCodecV1;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The intents and decisions in a replica's applied state.
 *
 * <p>They are ordinary records in numbered rows, so stores, snapshots and backups need not know them. A free row keeps an
 * empty record and the lowest is used first, so the table is loaded by reading rows until one is absent.
 */
public final class TransactionTable {
    /** A row in use. Followers rarely need its content, so it is decoded on demand. */
    public static final class Row {
        public final int number;
        public final Record record;
        private @Nullable TransactionRecord content;

        private Row(int number, Record record) {
            this.number = number;
            this.record = record;
        }

        public TransactionRecord content() {
            if (content == null) {
                content = TransactionCodecV1.decode(record.value().bytes());
            }
            return content;
        }
    }

    private final Replica replica;
    private final WorkerContext context;

    /** The rows that have been applied or loaded. The store is current for all others. */
    private final BitSet known = new BitSet();

    /** By number; null if free or unknown. */
    private final List<@Nullable Row> rows = new ArrayList<>();

    private boolean isLoaded;
    private boolean isLoading;

    TransactionTable(Replica replica, WorkerContext context) {
        this.replica = replica;
        this.context = context;
    }

    void applied(Entry entry) {
        if (entry.plain() != null) {
            return;
        }
        for (Change change : entry.changes()) {
            if (change instanceof Change.PutSystem(Bytes id, Record record) && SystemKeys.isTransactionId(id)) {
                put(SystemKeys.transactionRow(id), record);
            }
        }
    }

    private void put(int number, Record record) {
        known.set(number);
        while (rows.size() <= number) {
            rows.add(null);
        }
        rows.set(number, record.value().bytes().isEmpty() ? null : new Row(number, record));
        while (!rows.isEmpty() && rows.getLast() == null) {
            rows.removeLast();
        }
    }

    /** Returns whether the table is complete. If not, it starts to load, and requests a tick once it is. */
    public boolean load() {
        while (!isLoaded && !isLoading) {
            int number = known.nextClearBit(0);
            Bytes id = SystemKeys.ofTransaction(number);
            switch (replica.table.lookup(Space.SYSTEM, id)) {
                case Lookup.Found(Record record) -> loaded(number, Optional.of(record));
                case Lookup.Absent _ -> loaded(number, Optional.empty());
                case Lookup.NotInMemory _ ->
                    context.redis()
                            .readNow(replica.partition, Space.SYSTEM, id)
                            .ifPresentOrElse(stored -> loaded(number, stored.record()), () -> loadLater(number, id));
            }
        }
        return isLoaded;
    }

    private void loadLater(int number, Bytes id) {
        isLoading = true;
        replica.storeReads.load(
                Space.SYSTEM,
                id,
                record -> {
                    isLoading = false;
                    loaded(number, record);
                    if (replica.transactions() == this && !replica.isInstalling() && load()) {
                        context.wakeBy(context.nanos());
                    }
                },
                () -> isLoading = false);
    }

    private void loaded(int number, Optional<Record> record) {
        if (!known.get(number)) {
            record.ifPresentOrElse(found -> put(number, found), () -> isLoaded = true);
        }
    }

    /** The rows in use that are known so far. */
    public Stream<Row> used() {
        return rows.stream().flatMap(Stream::ofNullable);
    }

    public boolean isEmpty() {
        return rows.isEmpty();
    }

    /** Whether the partition has ever taken part in a transaction. */
    public boolean wasUsed() {
        return !known.isEmpty();
    }

    /** Whether a committed transaction may have changed the key, although this replica does not show it yet. */
    public boolean mayHide(Bytes key) {
        return !load()
                || (!isEmpty()
                        && used().anyMatch(row -> row.content() instanceof TransactionRecord.Intent intent
                                && intent.exclusive().contains(key)));
    }
}
