package io.quorate.core.replica.lead;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.api.Value;
import io.quorate.core.cluster.Now;
import io.quorate.core.log.Change;
import io.quorate.core.log.Entry;
import io.quorate.core.log.FieldTimes;
import io.quorate.core.log.PageKeys;
import io.quorate.core.log.Space;
import io.quorate.core.log.SystemKeys;
import io.quorate.core.port.Expiries;
import io.quorate.core.redis.KeyspaceEvents;
import io.quorate.core.replica.context.Effect;
import io.quorate.core.replica.context.WorkerContext;
import io.quorate.core.replica.entry.OpenEntry;
import io.quorate.core.replica.lead.pipeline.LeaderContext;
import io.quorate.core.replica.lead.pipeline.RequestView;
import io.quorate.core.replica.lead.redis.NotificationSetting;
import io.quorate.core.replica.limit.Cleanup;
import io.quorate.core.replica.lock.Claim;
import io.quorate.core.replica.lock.Locks;
import io.quorate.core.replica.state.FieldSweep;
import io.quorate.core.replica.state.Replica;
import io.quorate.core.replica.table.UnflushedExpiries;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Deletes expired records through the leader's log. The store finds them, so unexpired records cost no memory or work
 * here once they are flushed. Searches are paced, but after a full result the next one starts as soon as the deletions are
 * applied.
 *
 * <p>A search needs no flush. {@link UnflushedExpiries} adds what the store lacks, and each record is checked again in
 * memory, which keeps every later change until the result has arrived. A search begins at the earliest expiry that has not
 * been handled, and so skips the records whose deletion is unflushed. Only if it leaves some does the next one flush.
 *
 * <p>Log time can jump forward between two terms, but not within one. A Redis retry record is therefore renewed instead of
 * deleted until this term has lasted for a whole TTL. Only then is it certain that its request is no longer retried.
 *
 * <p>Garbage records go to the {@link GarbageCollector} when they are applied. They are stored as expired, so a search finds
 * those of earlier terms.
 */
public final class ExpirySweeper implements Cleanup {
    /** The {@linkplain Expiries#weight weight} at which a search ends. */
    public static final int MAX_FOUND = 1_024;

    private static final long PAUSE_NANOS = 500 * Now.NANOS_PER_MILLI;
    private static final long MAX_WAIT_MILLIS = 60_000;

    private final LeaderContext leader;
    private final Replica replica;
    private final WorkerContext context;
    private final OpenEntry openEntry;
    private final NotificationSetting notifications;
    private final Locks locks;
    private final FieldSweep fields;
    private final GarbageCollector garbage;
    private final UnflushedExpiries unflushed;

    /** The log time before which no retry record is deleted. */
    private final long keepsRetriesUntilMillis;

    /** No record that is yet to be deleted expires earlier, except for those of a search in progress. */
    private long nextMillis;

    private boolean searching;
    private long notBeforeNanos;
    private long notBeforeIndex;

    /** The entry with the deletions of the last search that has found any. */
    private long deletedIndex;

    /** The first search is due at once, because a new leader does not know the earliest expiry. */
    ExpirySweeper(LeaderContext leader, NotificationSetting notifications) {
        this.locks = leader.locks();
        this.leader = leader;
        this.replica = leader.replica();
        this.context = leader.worker();
        this.openEntry = leader.openEntry();
        this.notifications = notifications;
        this.keepsRetriesUntilMillis = openEntry.logTimeMillis() + context.settings.idempotencyMillis();
        this.fields = new FieldSweep(context, replica.partition, leader.term()::hasEnded, this::resume);
        this.garbage = new GarbageCollector(leader);
        this.unflushed = new UnflushedExpiries(replica.table);
        this.nextMillis = Long.MIN_VALUE;
        this.notBeforeNanos = context.nanos();
    }

    void applied(Entry entry) {
        for (Change change : entry.changes()) {
            switch (change) {
                case Change.Put put -> expires(Space.KEYS, put.key(), put.record());
                case Change.RecordOutcome recorded -> expires(Space.SYSTEM, recorded.id(), recorded.record());
                case Change.PutSystem renew -> expires(Space.SYSTEM, renew.id(), renew.record());
                case Change.PutPage put -> {
                    if (PageKeys.isGarbage(put.key()) && !garbage.add(put.key())) {
                        expires(Space.PAGES, put.key(), put.record());
                    }
                }
                default -> {}
            }
        }
        if (entry.index() == notBeforeIndex) {
            wake();
        }
    }

    private void expires(Space space, Bytes key, Record record) {
        long dueMillis = FieldTimes.dueMillis(record);
        if (dueMillis != Record.NEVER) {
            unflushed.add(space, key, dueMillis);
        }
        if (dueMillis < nextMillis) {
            nextMillis = dueMillis;
            wake();
        }
    }

    /** Starts a search if a record may have expired. Called only on an established leader. */
    void tick() {
        garbage.tick();
        boolean awaitsCommit = replica.table.applied().index() < notBeforeIndex;
        if (searching || awaitsCommit || leader.longLocks().holdsPartition() || nextMillis == Record.NEVER) {
            return;
        }
        long logTime = openEntry.logTimeMillis();
        if (logTime < nextMillis || context.nanos() < notBeforeNanos) {
            wake();
            return;
        }
        if (unflushed.needsFlush(logTime)) {
            replica.flush();
        }
        replica.store.submit(new Effect.FindExpired(replica.partition, nextMillis, logTime, MAX_FOUND));
        unflushed.searchQueued();
        searching = true;
        nextMillis = Record.NEVER;
    }

    private void wake() {
        if (searching) {
            return;
        }
        long nowMillis = openEntry.logTimeMillis();
        long millis = Math.min(MAX_WAIT_MILLIS, Math.max(nextMillis, nowMillis) - nowMillis);
        context.wakeBy(Math.max(notBeforeNanos, context.nanos() + millis * Now.NANOS_PER_MILLI));
    }

    @Override
    public boolean hasGarbage(Bytes prefix) {
        return garbage.has(prefix);
    }

    @Override
    public boolean expedite(long logTimeMillis) {
        if (nextMillis <= logTimeMillis) {
            resume();
            return true;
        }
        return searching || replica.table.applied().index() < deletedIndex;
    }

    /** Ends the pause between searches. */
    private void resume() {
        notBeforeNanos = context.nanos();
        wake();
    }

    /** Repeats a search whose result could not be used at once, and is now outdated. */
    private void searchAgain() {
        searching = false;
        startOver();
        context.wakeBy(context.nanos());
    }

    /** Makes the next search find every expired record. */
    private void startOver() {
        nextMillis = Long.MIN_VALUE;
        unflushed.loseTrack();
    }

    /** Adds the unflushed records to those of the store. */
    private Expiries withUnflushed(long logTimeMillis, Expiries stored) {
        Set<Expiries.Due> due = new TreeSet<>(stored.due());
        due.addAll(unflushed.take(logTimeMillis, MAX_FOUND - stored.weight()));
        return new Expiries(List.copyOf(due), Math.min(stored.nextMillis(), unflushed.nextMillis()));
    }

    /** Handles the result of a search. */
    void found(long logTimeMillis, Expiries stored) {
        if (leader.longLocks().holdsPartition()) {
            searchAgain();
            return;
        }
        Expiries expiries = withUnflushed(logTimeMillis, stored);
        Optional<KeyspaceEvents> events = expiries.due().isEmpty()
                ? Optional.of(KeyspaceEvents.NONE)
                : notifications.readOrLoad(this::searchAgain);
        if (events.isEmpty()) {
            return;
        }
        List<Bytes> retryIds = new ArrayList<>();
        List<Bytes> hashes = new ArrayList<>();
        int deferred = 0;
        for (Expiries.Due due : expiries.due()) {
            if (logTimeMillis < keepsRetriesUntilMillis
                    && due.space() == Space.SYSTEM
                    && SystemKeys.isRetryId(due.key())) {
                retryIds.add(due.key());
            } else if (due.space() == Space.PAGES) {
                garbage.add(due.key());
                deferred++;
            } else if (due.keyMillis() > logTimeMillis) {
                hashes.add(due.key());
                deferred++;
            } else if (due.space() == Space.KEYS && !locks.isEmpty() && locks.blocks(Claim.toRead(due.key()))) {
                deferred++;
            } else {
                openEntry.expired(due, events.get());
                deletedIndex = openEntry.lastAssignedIndex();
            }
        }
        boolean isAtLimit = expiries.weight() >= MAX_FOUND;
        fields.sweep(hashes, isAtLimit);
        if (deferred > 0) {
            startOver();
        }
        boolean isFull = isAtLimit && deferred < expiries.due().size();
        RequestView view = new RequestView(leader);
        retryIds.forEach(id -> view.read(Space.SYSTEM, id));
        Runnable finish = () -> {
            if (!leader.term().hasEnded()) {
                boolean isComplete = renew(retryIds, view);
                searched(expiries, !isComplete || isFull);
            }
        };
        if (view.hasMisses()) {
            view.load(finish, this::searchAgain);
        } else {
            finish.run();
        }
    }

    /** Renews the retry records that are still expired; returns false if some are left for the next search. */
    private boolean renew(List<Bytes> retryIds, RequestView view) {
        long bytes = 0;
        for (Bytes id : retryIds) {
            Optional<Record> found = view.read(Space.SYSTEM, id);
            if (view.hasMisses() || bytes >= OpenEntry.MAX_BYTES) {
                return false;
            }
            if (found.isPresent() && found.get().expiredAt(openEntry.logTimeMillis())) {
                openEntry.makeRoomFor(List.of(), Optional.of(id));
                Value replies = found.get().value();
                openEntry.putSystem(id, replies.bytes(), keepsRetriesUntilMillis);
                bytes += replies.bytes().length();
            }
        }
        return true;
    }

    private void searched(Expiries expiries, boolean more) {
        searching = false;
        nextMillis = Math.min(nextMillis, expiries.nextMillis());
        if (more) {
            startOver();
        }
        notBeforeNanos = context.nanos() + (more ? 0 : PAUSE_NANOS);
        notBeforeIndex = more ? openEntry.lastAssignedIndex() : 0;
        if (nextMillis != Record.NEVER) {
            wake();
        }
    }
}
