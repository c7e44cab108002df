package io.quorate.core.replica.entry;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.api.Value;
import io.quorate.core.collection.StoredCollection;
import io.quorate.core.log.Change;
import io.quorate.core.log.ClockOffset;
import io.quorate.core.log.Entry;
import io.quorate.core.log.LogRecord;
import io.quorate.core.log.PageKeys;
import io.quorate.core.log.Space;
import io.quorate.core.port.Expiries;
import io.quorate.core.redis.KeyspaceEvents;
import io.quorate.core.replica.context.LogClock;
import io.quorate.core.replica.context.WorkerContext;
import io.quorate.core.replica.evaluation.Evaluation;
import io.quorate.core.replica.rules.Rule;
import io.quorate.core.replica.state.Removals;
import io.quorate.core.replica.state.Replica;
import io.quorate.core.replica.state.ReplicaLog;
import io.quorate.core.replica.table.EntrySizes;
import io.quorate.core.replica.table.Lookup;
import io.quorate.core.replica.table.UncommittedTail;
import io.quorate.core.wire.EntryCodecV1;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The log entry that the leader is building. The writes of one event loop iteration become one entry (group commit).
 *
 * <p>An entry changes a key at most once, because its position is the revision of that version (ADR 6). Collections are
 * the exception: a Redis command's change replaces an earlier one in the open entry, unless a client may have learned that
 * revision. So the pages of a busy queue are logged once for each entry, not for each command.
 */
public final class OpenEntry {
    static final int MAX_CHANGES = 2_048;

    public static final int MAX_BYTES = 1 << 20;

    private final Replica replica;
    private final WorkerContext context;
    private final long term;
    private final LogClock clock;
    private final UncommittedTail tail = new UncommittedTail();
    public final List<Change> changes = new ArrayList<>();
    private int bytes;

    /** A client may have learned the revision of the keys that are changed before this position. */
    private int revealed;

    /** The absent keys whose watches have the revision of the open entry, and so would miss a change in it. */
    private Set<Bytes> watched = new HashSet<>();

    private Consumer<Change> listener = _ -> {};
    private boolean mayHavePages;
    private long createdIds;
    public final Removals removals;
    private long logTimeMillis;
    private ClockOffset offset = ClockOffset.NONE;
    private @Nullable Evaluation evaluation;
    private long closedMillis;
    private ClockOffset closedOffset;

    public OpenEntry(Replica replica, WorkerContext context, long term) {
        this.replica = replica;
        this.context = context;
        this.term = term;
        this.removals = new Removals(term);
        ReplicaLog log = replica.log;
        Optional<Entry> last =
                Optional.of(log.last().index()).filter(log::holds).map(log::entryAt);
        this.closedMillis = last.map(Entry::logTimeMillis).orElse(replica.table.logTimeMillis());
        this.closedOffset = last.map(Entry::clockOffset).orElse(replica.table.clockOffset());
        this.clock = replica.clock;
        clock.lead(term, log.last().term(), closedMillis, closedOffset);
        for (long index = replica.table.applied().index() + 1;
                index <= log.last().index();
                index++) {
            Entry entry = log.entryAt(index);
            entry.changes().forEach(change -> tail.add(entry.index(), UncommittedTail.FINAL, change));
            mayHavePages |= entry.changes().stream().anyMatch(Change.PutPage.class::isInstance);
        }
        mayHavePages |= replica.table.hasAppliedPages() || context.redis().storesPages(replica.partition);
    }

    /** Sets the listener for changes. It must not change the entry. */
    public void onChange(Consumer<Change> newListener) {
        listener = newListener;
    }

    /** Returns the index of the open entry. */
    public long index() {
        return replica.log.last().index() + 1;
    }

    /** Returns the revision of the open entry. */
    public Revision revision() {
        return new Revision(term, index());
    }

    /** Looks a key up in memory, including the uncommitted entries and the open one. */
    public Lookup lookup(Space space, Bytes key) {
        return lookup(space, key, space.isClientData());
    }

    /** @param caches whether the record is worth keeping decoded */
    public Lookup lookup(Space space, Bytes key, boolean caches) {
        Lookup uncommitted = context.rules.enforces(Rule.CONDITIONS_SEE_UNCOMMITTED)
                ? tail.lookup(space, key)
                : Lookup.NotInMemory.NOT_IN_MEMORY;
        return uncommitted instanceof Lookup.NotInMemory ? replica.table.lookup(space, key, caches) : uncommitted;
    }

    /** Whether the key's latest version is in an uncommitted entry or in the open one. */
    public boolean isUncommitted(Space space, Bytes key) {
        return tail.isUncommitted(space, key);
    }

    /** Whether the open entry changes the key, or cannot take a change of it for another reason. */
    public boolean changes(Space space, Bytes key) {
        return !changes.isEmpty()
                && (tail.isChangedBy(index(), space, key)
                        || (!watched.isEmpty() && space == Space.KEYS && watched.contains(key)));
    }

    /** Whether a collection's change to the key can go into the open entry. */
    public boolean canMerge(Bytes key) {
        return !changes(Space.KEYS, key) || tail.position(index(), Space.KEYS, key) >= revealed;
    }

    /** Keeps the versions in the open entry, because a client learns their revision. */
    public void revealRevisions() {
        revealed = changes.size();
    }

    /** Whether a key may own pages. A write must then read the record that it replaces, so that it can drop them. */
    public boolean mayHavePages() {
        return mayHavePages;
    }

    /** See {@link Removals#watch}. */
    public Revision watchRemoval(Bytes key) {
        Revision last = removals.watch(key);
        if (last.index() == index()) {
            watched.add(key);
        }
        return last;
    }

    public Bytes newCollectionId(Bytes databasePrefix) {
        return PageKeys.id(databasePrefix, revision(), createdIds++);
    }

    /** Adds the change to a collection's key, for which {@link #canMerge} must hold. */
    public void merge(Bytes key, Change change) {
        merge(tail.position(index(), Space.KEYS, key), change);
    }

    /** @param content empty to remove the page, or all pages if the key is an ID */
    public void mergePage(Bytes key, Bytes content) {
        mayHavePages = true;
        merge(
                tail.position(index(), Space.PAGES, key),
                content.isEmpty() ? new Change.DeletePage(key) : new Change.PutPage(key, record(content)));
    }

    /**
     * Sets a row of the transaction table. One that is freed and filled again takes a single change.
     *
     * @param isDecision whether it goes last in any case, so that the entry has its transactions in their serial order
     */
    void mergeRow(Bytes id, Bytes content, boolean isDecision) {
        merge(
                isDecision ? UncommittedTail.FINAL : tail.position(index(), Space.SYSTEM, id),
                new Change.PutSystem(id, record(content)));
    }

    /** Adds a system record, which the open entry must not have changed yet. */
    public void putSystem(Bytes id, Bytes content, long expiresMillis) {
        add(new Change.PutSystem(id, Record.of(Value.raw(content, ""), revision(), logTimeMillis(), expiresMillis)));
    }

    private Record record(Bytes content) {
        return Record.of(Value.raw(content, ""), revision(), logTimeMillis(), Record.NEVER);
    }

    /** @param position that of the change which it replaces, if there is one */
    private void merge(int position, Change change) {
        if (position == UncommittedTail.FINAL) {
            add(changes.size(), change);
        } else {
            tail.add(index(), position, change);
            bytes += EntrySizes.of(change) - EntrySizes.of(changes.set(position, change));
            added(change);
        }
    }

    /** Removes all pages of a collection; does nothing if the ID is empty. */
    public void dropPages(Bytes id) {
        if (!id.isEmpty()) {
            mergePage(id, Bytes.EMPTY);
        }
    }

    /** Whether the open entry stays within its usual size with that many more changes and bytes. */
    public boolean hasRoomFor(int moreChanges, long moreBytes) {
        return changes.size() + moreChanges < MAX_CHANGES && bytes + moreBytes <= MAX_BYTES;
    }

    /** Returns the number of idempotency keys and sessions, including uncommitted ones. */
    public int idempotencyRecords() {
        return replica.table.idempotencyRecords() + tail.idempotencyRecords();
    }

    public void applied(Entry entry) {
        tail.applied(entry);
    }

    /** Returns the index of the last entry that has a change, whether open or closed. */
    public long lastAssignedIndex() {
        return changes.isEmpty() ? index() - 1 : index();
    }

    /** Returns the log time of a change made now. */
    public long logTimeMillis() {
        if (changes.isEmpty()) {
            logTimeMillis = clock.next();
            offset = clock.offset();
        }
        return logTimeMillis;
    }

    /** Returns an evaluator for the open entry. */
    public Evaluation evaluation() {
        long logTime = logTimeMillis();
        if (evaluation == null || !evaluation.isAt(index(), logTime, offset)) {
            evaluation = new Evaluation(revision(), logTime, offset);
        }
        return evaluation;
    }

    /** Returns {@link #logTimeMillis} as a wall-clock time. */
    public long wallMillis() {
        long logTime = logTimeMillis();
        return offset.toWallTime(logTime);
    }

    /** The clock offset at the last {@link #logTimeMillis}. */
    public ClockOffset offset() {
        return offset;
    }

    /** Logs the clock offset if it has changed, so that a restart or a backup finds it even in an idle partition. */
    public void logOffset() {
        if (!changes.isEmpty() && !offset.equals(clock.offset())) {
            close();
        }
        if (changes.isEmpty() && !closedOffset.equals(clock.offset())) {
            add(new Change.Time());
        }
    }

    /**
     * Advances log time to a time that the leader's clock has reached; returns an index whose log time is at least
     * that.
     */
    public long advanceTimeTo(long wantedMillis) {
        long assignedMillis = changes.isEmpty() ? closedMillis : logTimeMillis;
        if (assignedMillis < wantedMillis) {
            add(new Change.Time());
        }
        return lastAssignedIndex();
    }

    /** Closes the open entry unless it has room for changes to these keys and to the idempotency record. */
    public void makeRoomFor(List<Bytes> wanted, Optional<Bytes> id) {
        boolean conflicts = id.isPresent() && changes(Space.SYSTEM, id.get());
        for (Bytes key : wanted) {
            conflicts |= changes(Space.KEYS, key);
        }
        if (conflicts || isFull() || changes.size() + wanted.size() >= MAX_CHANGES) {
            close();
        }
    }

    public void expire(Change.Expire expire) {
        makeRoomFor(expire);
        add(expire);
    }

    /** Removes an expired record that the store reported and publishes its event, unless it has changed since. */
    public void expired(Expiries.Due due, KeyspaceEvents events) {
        Change.Expire expire = new Change.Expire(due.space(), due.key());
        makeRoomFor(expire);
        long logTime = logTimeMillis();
        Lookup current = lookup(due.space(), due.key());
        boolean isStillExpired = switch (current) {
            case Lookup.Found(Record record) -> record.expiredAt(logTime);
            case Lookup.Absent _ -> false;
            case Lookup.NotInMemory _ -> logTime >= due.keyMillis();
        };
        if (isStillExpired) {
            add(expire);
            context.redis().expired(due.space() == Space.KEYS ? 1 : 0, 0);
            if (context.rules.enforces(Rule.EXPIRY_DROPS_PAGES)) {
                dropPages(
                        current instanceof Lookup.Found(Record record)
                                ? StoredCollection.idOf(record.value())
                                : due.pagesId());
            }
            expire.clientKey()
                    .ifPresent(key -> events.expired(key).forEach(message -> add(new Change.Publish(message))));
        }
    }

    private void makeRoomFor(Change.Expire expire) {
        // With its two notifications, a long key fills most of a log record.
        if (changes(expire.space(), expire.key())
                || isFull()
                || bytes + expire.key().length() > MAX_BYTES) {
            close();
        }
    }

    private boolean isFull() {
        return changes.size() >= MAX_CHANGES - 1 || bytes >= MAX_BYTES;
    }

    /** Adds a change; the caller has made room for it. */
    public void add(Change change) {
        add(UncommittedTail.FINAL, change);
    }

    private void add(int position, Change change) {
        tail.add(index(), position, change);
        if (changes.isEmpty()) {
            logTimeMillis();
            context.touch(replica.partition);
        }
        changes.add(change);
        bytes += EntrySizes.of(change);
        added(change);
    }

    private void added(Change change) {
        removals.added(change, index());
        listener.accept(change);
    }

    /** Appends the open entry to the log. */
    public void close() {
        if (changes.isEmpty()) {
            return;
        }
        ReplicaLog log = replica.log;
        Entry entry =
                new Entry(term, index(), log.last().term(), logTimeMillis, offset, replica.commitIndex(), changes);
        EntryCodecV1.cacheEncoding(entry);
        log.append(entry, replica.persist(new LogRecord.EntryWritten(replica.partition, entry)));
        closedMillis = logTimeMillis;
        closedOffset = offset;
        changes.clear();
        if (!watched.isEmpty()) {
            watched = new HashSet<>();
        }
        revealed = 0;
        bytes = 0;
    }
}
