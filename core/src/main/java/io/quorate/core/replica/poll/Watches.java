package io.quorate.core.replica.poll;

import io.quorate.api.KeyChange;
import io.quorate.api.Problem;
import io.quorate.api.Revision;
import io.quorate.api.WatchOutcome;
import io.quorate.api.WatchRequest;
import io.quorate.core.cluster.Now;
import io.quorate.core.collection.StoredCollection;
import io.quorate.core.key.KeyPrefix;
import io.quorate.core.log.Change;
import io.quorate.core.log.ClockOffset;
import io.quorate.core.log.Entry;
import io.quorate.core.log.KeyRanges;
import io.quorate.core.message.ClientReply;
import io.quorate.core.replica.context.WorkerContext;
import io.quorate.core.replica.lease.Lease;
import io.quorate.core.replica.response.Origin;
import io.quorate.core.replica.rules.Rule;
import io.quorate.core.replica.state.Replica;
import io.quorate.core.replica.state.ReplicaLog;
import io.quorate.core.replica.state.WorkerMemory;
import java.util.ArrayList;
import java.util.List;

/**
 * A leader's watches. Changes come from the committed entries retained in memory. These are identical on all replicas,
 * so a watch can resume on any later leader.
 *
 * <p>Returning changes needs no lease, because committed entries are final. Reporting that nothing changed, or that a
 * position is unknown, does.
 */
public final class Watches {
    /** The maximum number of waiting watches per partition. */
    static final int MAX_WAITING = 1_024;

    /** The maximum number of changes examined per response, whether or not they match. */
    static final int MAX_EXAMINED = 20_000;

    /** The timeout for confirming leadership. */
    private static final long CONFIRM_NANOS = 1_000 * Now.NANOS_PER_MILLI;

    /** A waiting watch gets a progress response once it has skipped more than the retained bytes divided by this. */
    private static final int SKIPPED_DIVISOR = 4;

    /** How long a staged write waits for a watch to poll again, or for a flush. */
    public static final long PATIENCE_NANOS = 500 * Now.NANOS_PER_MILLI;

    private final class Waiting extends LongPolls.Poll {
        final WatchRequest request;
        final KeyPrefix prefix;

        /** The entry after which the watch started. */
        final long startIndex;

        /** The last entry examined without a match. */
        long examinedIndex;

        Waiting(Origin origin, WatchRequest request, long untilNanos, long startIndex) {
            super(origin, untilNanos);
            this.request = request;
            this.prefix = KeyPrefix.decode(request.prefix());
            this.startIndex = startIndex;
            this.examinedIndex = startIndex;
        }

        /** Responds with the new changes, or returns false if there are none and the watch may keep waiting. */
        @Override
        boolean respondIfReady() {
            long end = context.rules.enforces(Rule.WATCH_AWAITS_COMMIT)
                    ? replica.table.applied().index()
                    : replica.log.last().index();
            List<Found> changes = new ArrayList<>();
            long bytes = 0;
            int examined = 0;
            long index = examinedIndex;
            while (index < end && bytes < request.maxBytes() && examined < MAX_EXAMINED) {
                Entry entry = replica.log.entryAt(index + 1);
                if (context.rules.enforces(Rule.CLEAR_ENDS_WATCHES) && clearsAny(entry, prefix)) {
                    cleared(this, changes, index);
                    return true;
                }
                index++;
                examined += 1 + entry.changes().size();
                bytes += add(changes, entry, seenItems(request, index), prefix);
            }
            if (changes.isEmpty() && index >= end && mayWait(this, index)) {
                examinedIndex = index;
                return false;
            }
            respond(origin, changes, index);
            return true;
        }

        @Override
        void timedOut() {
            Revision examined = revisionAt(examinedIndex);
            lease.confirm(
                    origin,
                    context.nanos(),
                    context.nanos() + CONFIRM_NANOS,
                    () -> respond(origin, List.of(), examined),
                    detail -> reject(origin, Problem.NO_QUORUM, detail));
        }

        @Override
        void deposed() {
            replica.notLeader(origin);
        }
    }

    private record Found(KeyChange change, Revision entry) {}

    private final Replica replica;
    private final WorkerContext context;
    private final WorkerMemory memory;
    private final Lease lease;
    private final long barrier;
    public final LongPolls polls;

    /** The watches that have had a response and have not polled again, and until when they may. */
    private int expectedPolls;

    private long expectedUntilNanos = Long.MIN_VALUE;

    /** @param barrier the first entry of the leader's term */
    public Watches(Replica replica, WorkerContext context, WorkerMemory memory, Lease lease, long barrier) {
        this.replica = replica;
        this.context = context;
        this.memory = memory;
        this.lease = lease;
        this.barrier = barrier;
        this.polls = new LongPolls(context, MAX_WAITING);
    }

    /** Whether a watch is about to poll again, and could lose its position if large entries were applied first. */
    public boolean expectsPolls() {
        return expectedPolls > 0 && context.nanos() < expectedUntilNanos;
    }

    /** Whether a watch waits, or is about to poll again. */
    public boolean isInUse() {
        return !polls.isEmpty() || expectsPolls();
    }

    public void watch(Origin origin, WatchRequest request, long deadlineNanos) {
        expectedPolls = Math.max(0, expectedPolls - 1);
        if (request.after().isEmpty()) {
            respond(origin, List.of(), replica.table.applied().index());
            return;
        }
        ReplicaLog log = replica.log;
        Revision after = request.after().get();
        if (after.index() > log.last().index() || hasOtherTerm(after)) {
            unknown(origin, after, deadlineNanos);
            return;
        }
        long seen = request.items() == 0 ? after.index() : after.index() - 1;
        long base = log.base().index();
        if (seen < base && context.rules.enforces(Rule.WATCH_NEEDS_RETAINED_ENTRIES)) {
            reject(
                    origin,
                    Problem.POSITION_GONE,
                    "partition %d retains changes after entry %d, and the position is at entry %d"
                            .formatted(replica.partition, base, seen));
            return;
        }
        long begin = Math.max(context.rules.watchedAfter(seen, barrier), base);
        long untilNanos = Math.min(deadlineNanos, context.nanos() + request.waitMillis() * Now.NANOS_PER_MILLI);
        if (!polls.offer(new Waiting(origin, request, untilNanos, begin))) {
            reject(origin, Problem.OVERLOADED, "too many watches are waiting in partition " + replica.partition);
        }
    }

    private boolean hasOtherTerm(Revision after) {
        long term = replica.log.termAt(after.index());
        return term >= 0 && term != after.term();
    }

    /** Rejects a position that is not in this log, after confirming leadership: a newer leader might have it. */
    private void unknown(Origin origin, Revision after, long deadlineNanos) {
        lease.confirm(
                origin,
                context.nanos(),
                deadlineNanos,
                () -> reject(
                        origin,
                        Problem.POSITION_GONE,
                        ("the log of partition %d has no entry %s: the position is from another cluster"
                                        + " or an earlier history of this one")
                                .formatted(replica.partition, after)),
                detail -> reject(origin, Problem.NO_QUORUM, detail));
    }

    private void reject(Origin origin, Problem problem, String detail) {
        replica.responder.respond(origin, new ClientReply.Watched(new WatchOutcome.NotServed(problem, detail)));
    }

    /** A clear removes whole databases. */
    private static boolean clearsAny(Entry entry, KeyPrefix prefix) {
        return entry.changes().stream()
                .anyMatch(change -> change instanceof Change.Clear(KeyRanges keys)
                        && (prefix.spansDatabases()
                                ? keys.overlaps(prefix.stored())
                                : keys.contains(prefix.stored().successor())));
    }

    /**
     * Ends the watch at an entry that cleared keys without listing them. The client first receives the earlier
     * changes, and must then re-read the keys.
     */
    private void cleared(Waiting watch, List<Found> before, long index) {
        if (before.isEmpty()) {
            reject(
                    watch.origin,
                    Problem.POSITION_GONE,
                    "keys of partition %d were flushed at entry %d, and the position is before it"
                            .formatted(replica.partition, index + 1));
        } else {
            respond(watch.origin, before, index);
        }
    }

    private static int seenItems(WatchRequest request, long index) {
        return request.after().filter(after -> after.index() == index).isPresent() ? request.items() : 0;
    }

    /**
     * Whether the watch may keep waiting. After too much time or too many skipped entries it is sent its position, so
     * that it can resume before those entries are trimmed.
     */
    private boolean mayWait(Waiting watch, long examined) {
        long skipped = replica.log.bytesAfter(watch.startIndex) - replica.log.bytesAfter(examined);
        return context.nanos() < watch.untilNanos && skipped <= memory.retainedBytes() / SKIPPED_DIVISOR;
    }

    /** Adds the entry's changes from {@code fromItem} on; returns their bytes. */
    private long add(List<Found> changes, Entry entry, int fromItem, KeyPrefix prefix) {
        long bytes = 0;
        for (int item = fromItem; item < entry.changes().size(); item++) {
            Change change = entry.changes().get(item);
            if (change.clientKey().filter(prefix::contains).isPresent()) {
                KeyChange keyChange = toKeyChange(change, entry, item);
                changes.add(new Found(keyChange, entry.position().revision()));
                bytes += keyChange.bytes();
            }
        }
        return bytes;
    }

    private KeyChange toKeyChange(Change change, Entry entry, int item) {
        ClockOffset offset = replica.clock.offset();
        long timeMillis = offset.toWallTime(entry.logTimeMillis());
        Revision revision = entry.position().revision();
        return switch (change) {
            case Change.Put put ->
                new KeyChange.Put(
                        put.key(), offset.toWallTime(StoredCollection.summarize(put.record())), item, timeMillis);
            case Change.Delete delete -> new KeyChange.Deleted(delete.key(), revision, item, timeMillis);
            case Change.Expire expire -> new KeyChange.Expired(expire.key(), revision, item, timeMillis);
            default -> throw new IllegalStateException("not a change of a key");
        };
    }

    private void respond(Origin origin, List<Found> changes, long upTo) {
        respond(origin, changes, revisionAt(upTo));
    }

    private Revision revisionAt(long index) {
        return new Revision(replica.log.termAt(index), index);
    }

    private void respond(Origin origin, List<Found> found, Revision upTo) {
        // The time runs from the first response, or a watch that has ended would be expected for as long as others
        // poll.
        if (!expectsPolls()) {
            expectedPolls = 0;
            expectedUntilNanos = context.nanos() + PATIENCE_NANOS;
        }
        expectedPolls++;
        var changes = new WatchOutcome.Changes(found.stream().map(Found::change).toList(), upTo, context.self.worker());
        List<Revision> entries = found.stream()
                        .allMatch(each -> each.entry().equals(each.change().revision()))
                ? List.of()
                : found.stream().map(Found::entry).toList();
        replica.responder.respond(origin, new ClientReply.Watched(changes, entries));
    }
}
