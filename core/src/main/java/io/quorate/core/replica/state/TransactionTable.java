package io.quorate.core.replica.state;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.core.log.Change;
import io.quorate.core.log.Entry;
import io.quorate.core.log.IdempotencyIds;
import io.quorate.core.log.Space;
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
 * <p>They are ordinary records in numbered slots, so stores, snapshots and backups need not know them. A free slot keeps an
 * empty record and the lowest is used first, so the table is loaded by reading slots until one is absent.
 */
public final class TransactionTable {
    /** A slot in use. Followers rarely need its content, so it is decoded on demand. */
    public static final class Slot {
        public final int number;
        public final Record record;
        private @Nullable TransactionRecord content;

        private Slot(int number, Record record) {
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

    /** The slots that have been applied or loaded. The store is current for all others. */
    private final BitSet known = new BitSet();

    /** By number; null if free or unknown. */
    private final List<@Nullable Slot> slots = new ArrayList<>();

    private boolean isLoaded;
    private boolean isLoading;

    TransactionTable(Replica replica, WorkerContext context) {
        this.replica = replica;
        this.context = context;
    }

    void applied(Entry entry) {
        for (Change change : entry.changes()) {
            if (change instanceof Change.RenewSession(Bytes id, Record record) && IdempotencyIds.isTransactionId(id)) {
                put(IdempotencyIds.transactionSlot(id), record);
            }
        }
    }

    private void put(int number, Record record) {
        known.set(number);
        while (slots.size() <= number) {
            slots.add(null);
        }
        slots.set(number, record.value().bytes().isEmpty() ? null : new Slot(number, record));
        while (!slots.isEmpty() && slots.getLast() == null) {
            slots.removeLast();
        }
    }

    /** Returns whether the table is complete. If not, it starts to load, and requests a tick once it is. */
    public boolean load() {
        while (!isLoaded && !isLoading) {
            int number = known.nextClearBit(0);
            Bytes id = IdempotencyIds.ofTransaction(number);
            switch (replica.table().lookup(Space.IDEMPOTENCY, id)) {
                case Lookup.Found(Record record) -> loaded(number, Optional.of(record));
                case Lookup.Absent _ -> loaded(number, Optional.empty());
                case Lookup.NotInMemory _ ->
                    context.redis()
                            .readNow(replica.partition, Space.IDEMPOTENCY, id)
                            .ifPresentOrElse(stored -> loaded(number, stored.record()), () -> loadLater(number, id));
            }
        }
        return isLoaded;
    }

    private void loadLater(int number, Bytes id) {
        isLoading = true;
        replica.storeReads()
                .load(
                        Space.IDEMPOTENCY,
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

    /** The slots in use that are known so far. */
    public Stream<Slot> used() {
        return slots.stream().flatMap(Stream::ofNullable);
    }

    public boolean isEmpty() {
        return slots.isEmpty();
    }

    /** Whether the partition has ever taken part in a transaction. */
    public boolean wasUsed() {
        return !known.isEmpty();
    }

    /** Whether a committed transaction may have changed the key, although this replica does not show it yet. */
    public boolean mayHide(Bytes key) {
        return !load()
                || (!isEmpty()
                        && used().anyMatch(slot -> slot.content() instanceof TransactionRecord.Intent intent
                                && intent.exclusive().contains(key)));
    }
}
