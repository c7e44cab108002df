package io.quorate.transfer.load;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Lifetime;
import io.quorate.api.Limits;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.api.Value;
import io.quorate.core.collection.PageUnavailable;
import io.quorate.core.log.PageKeys;
import io.quorate.core.log.Space;
import io.quorate.core.redis.Budget;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Keyspace;
import io.quorate.core.redis.PartitionView;
import io.quorate.core.redis.UsedKey;
import io.quorate.redis.rdb.RestoredValue;
import io.quorate.transfer.key.WholeKey;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Turns one key after another into the records that RESTORE would write to an empty partition. Not thread-safe. */
final class RestoredRecords implements PartitionView, Budget.Allowance {
    /** The first entry of a log is a barrier, so no later version of a key, and no later collection ID, has this revision. */
    private static final Revision REVISION = new Revision(1, 1);

    /** Takes a key or one of its pages. */
    interface Sink {
        void add(Bytes owner, Space space, Bytes key, Record record);
    }

    private final Keyspace keyspace = new Keyspace();
    private final LongSupplier serials;
    private final Sink sink;

    /** @param serials returns a number that no other collection of the cluster has */
    RestoredRecords(LongSupplier serials, Sink sink) {
        this.serials = serials;
        this.sink = sink;
    }

    /** The caller limits the memory, which is a few times the size of the value. */
    void restore(Keyspace.Context context, WholeKey whole) throws CommandException {
        Record given = whole.record();
        // A short string is its own record. Building it would add much work for the load, and for the JIT compiler.
        if (whole.elements().isEmpty()
                && given.value().bytes().length() <= Math.min(context.maxValueBytes(), Limits.MAX_VALUE_BYTES)
                && context.database().canHold(whole.key())) {
            Bytes key = context.database().stored(whole.key());
            sink.add(
                    key,
                    Space.KEYS,
                    key,
                    Record.of(given.value(), REVISION, context.nowMillis(), given.expiresMillis()));
        } else {
            build(context, whole);
        }
    }

    private void build(Keyspace.Context context, WholeKey whole) throws CommandException {
        Budget budget = new Budget(this);
        keyspace.begin(context, this, budget);
        try {
            long millis = whole.record().expiresMillis();
            new RestoredValue(keyspace, whole.record().value(), whole.elements())
                    .save(whole.key(), millis == Record.NEVER ? Lifetime.FOREVER : new Lifetime.Until(millis));
            if (budget.isExceeded()) {
                throw new PageUnavailable(true);
            }
            emit(context.nowMillis(), millis);
        } catch (PageUnavailable | CommandException failure) {
            if (budget.stopError().isEmpty()) {
                throw failure;
            }
            throw new CommandException(budget.stopError().get());
        } finally {
            keyspace.end();
        }
    }

    private void emit(long nowMillis, long expiresMillis) {
        for (UsedKey used : keyspace.changes().usedKeys) {
            if (used.isStored() && used.write() instanceof Command.Put put) {
                sink.add(put.key(), Space.KEYS, put.key(), Record.of(put.value(), REVISION, nowMillis, expiresMillis));
                keyspace.changes().pages().forEachChange((page, content) -> {
                    if (!content.isEmpty()) {
                        Record stored = Record.of(Value.raw(content, ""), REVISION, nowMillis, Record.NEVER);
                        sink.add(put.key(), Space.PAGES, page, stored);
                    }
                });
            }
        }
    }

    @Override
    public Optional<Record> unexpired(Bytes storedKey) {
        return Optional.empty();
    }

    @Override
    public Bytes newCollectionId(Bytes databasePrefix) {
        return PageKeys.id(databasePrefix, REVISION, serials.getAsLong());
    }

    @Override
    public long maxWork() {
        return Long.MAX_VALUE / 2;
    }

    @Override
    public boolean reserve(long bytes) {
        return true;
    }

    @Override
    public boolean isCancelled() {
        return false;
    }
}
