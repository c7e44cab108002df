package io.quorate.core.replica.poll;

import io.quorate.api.Bytes;
import io.quorate.api.Problem;
import io.quorate.core.cluster.Now;
import io.quorate.core.log.Change;
import io.quorate.core.log.Entry;
import io.quorate.core.log.Publication;
import io.quorate.core.message.ClientReply;
import io.quorate.core.message.FeedOutcome;
import io.quorate.core.message.FeedOutcome.Published;
import io.quorate.core.message.FeedRequest;
import io.quorate.core.replica.context.WorkerContext;
import io.quorate.core.replica.lease.Lease;
import io.quorate.core.replica.response.Origin;
import io.quorate.core.replica.rules.Rule;
import io.quorate.core.replica.state.MessageRing;
import io.quorate.core.replica.state.Replica;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Serves the pub/sub feeds of the workers from the replica's {@link MessageRing}. Returning messages needs no lease,
 * because committed entries are final. Reporting the end of the log, or that a position is unknown, does.
 */
public final class Feeds {
    /** A reply takes no further entry once it has this size. */
    private static final long REPLY_BYTES = 1 << 20;

    /**
     * A feed learns of entries without messages within this time. A replica that restarts or installs a snapshot cannot
     * serve a feed whose position is older than its own.
     */
    private static final long PROGRESS_NANOS = 500 * Now.NANOS_PER_MILLI;

    private final class Waiting extends LongPolls.Poll {
        final long afterIndex;

        Waiting(Origin origin, long afterIndex, long untilNanos) {
            super(origin, untilNanos);
            this.afterIndex = afterIndex;
        }

        @Override
        boolean respondIfReady() {
            MessageRing ring = replica.messages;
            if (!ring.hasAllAfter(afterIndex)) {
                respond(origin, gone());
                return true;
            }
            List<Published> entries = ring.after(afterIndex, REPLY_BYTES);
            long upTo = Math.max(afterIndex, applied());
            if (!entries.isEmpty() && entries.getLast().index() < ring.lastIndex()) {
                upTo = entries.getLast().index();
            } else {
                // The ring ends at the applied index. Only the log has the entries that a rule might allow beyond it.
                long end = context.rules.enforces(Rule.MESSAGE_AWAITS_COMMIT)
                        ? applied()
                        : replica.log.last().index();
                while (upTo < end) {
                    List<Publication> publications = MessageRing.publications(replica.log.entryAt(++upTo));
                    if (!publications.isEmpty()) {
                        entries.add(new Published(upTo, publications));
                    }
                }
            }
            if (!entries.isEmpty() || untilNanos <= context.nanos()) {
                respond(origin, new FeedOutcome.Messages(entries, upTo));
                return true;
            }
            if (upTo > afterIndex) {
                untilNanos = Math.min(untilNanos, context.nanos() + PROGRESS_NANOS);
            }

            return false;
        }

        @Override
        void timedOut() {
            untilNanos = context.nanos();
            respondIfReady();
        }

        /** The feed gets its current position, from which it resumes. */
        @Override
        void deposed() {
            timedOut();
        }
    }

    /** Reads the retained entries. Only a confirmed leader may report that no key has changed. */
    private final class WaitingForKeys extends LongPolls.Poll {
        final long afterIndex;
        final long deadlineNanos;

        WaitingForKeys(Origin origin, FeedRequest.ChangedKeys request, long deadlineNanos) {
            super(origin, until(request.waitMillis(), deadlineNanos));
            this.afterIndex = request.afterIndex();
            this.deadlineNanos = deadlineNanos;
        }

        @Override
        boolean respondIfReady() {
            boolean isReady =
                    afterIndex < applied() || afterIndex > replica.log.last().index();
            if (isReady) {
                respond(origin, replica.log.holds(afterIndex + 1) ? changedKeys(afterIndex) : gone());
            }
            return isReady;
        }

        @Override
        void timedOut() {
            confirm(origin, deadlineNanos, new FeedOutcome.Messages(List.of(), afterIndex));
        }

        @Override
        void deposed() {
            replica.notLeader(origin);
        }
    }

    private final Replica replica;
    private final WorkerContext context;
    private final Lease lease;
    public final LongPolls polls;

    public Feeds(Replica replica, WorkerContext context, Lease lease) {
        this.replica = replica;
        this.context = context;
        this.lease = lease;
        this.polls = new LongPolls(context, context.settings.maxWaiting());
    }

    public void handle(Origin origin, FeedRequest request, long deadlineNanos) {
        switch (request) {
            case FeedRequest.FindEnd find -> confirm(origin, deadlineNanos, end(find.agoMillis()));
            case FeedRequest.Poll poll
            when poll.afterIndex() > replica.log.last().index() -> confirm(origin, deadlineNanos, gone());
            case FeedRequest.Poll poll ->
                offer(new Waiting(origin, poll.afterIndex(), until(poll.waitMillis(), deadlineNanos)));
            case FeedRequest.ChangedKeys keys -> offer(new WaitingForKeys(origin, keys, deadlineNanos));
        }
    }

    private long until(int waitMillis, long deadlineNanos) {
        return Math.min(deadlineNanos, context.nanos() + waitMillis * Now.NANOS_PER_MILLI);
    }

    private void offer(LongPolls.Poll poll) {
        if (!polls.offer(poll)) {
            String detail = "too many feeds are waiting in partition " + replica.partition;
            respond(poll.origin, new FeedOutcome.NotServed(Problem.OVERLOADED, detail));
        }
    }

    private FeedOutcome changedKeys(long afterIndex) {
        List<Published> entries = new ArrayList<>();
        for (Entry entry : replica.log.from(afterIndex + 1, REPLY_BYTES)) {
            if (entry.index() > applied()) {
                break;
            }
            if (entry.changes().stream().anyMatch(Change.Clear.class::isInstance)) {
                return gone();
            }
            entries.add(new Published(
                    entry.index(),
                    entry.changes().stream()
                            .flatMap(change -> change.clientKey().stream())
                            .map(key -> new Publication(key, Bytes.EMPTY, false, Optional.empty()))
                            .toList()));
        }
        return new FeedOutcome.Messages(entries, afterIndex + entries.size());
    }

    private FeedOutcome end(long agoMillis) {
        if (agoMillis == 0) {
            return new FeedOutcome.End(replica.messages.lastIndex(), applied());
        }
        OptionalLong index = replica.messages.indexBefore(context.nanos() - agoMillis * Now.NANOS_PER_MILLI);
        return index.isEmpty() ? gone() : new FeedOutcome.End(index.getAsLong(), index.getAsLong());
    }

    private FeedOutcome gone() {
        return new FeedOutcome.NotServed(
                Problem.POSITION_GONE,
                "the leader of partition " + replica.partition + " does not retain the messages that come next");
    }

    private void confirm(Origin origin, long deadlineNanos, FeedOutcome outcome) {
        lease.confirm(
                origin,
                context.nanos(),
                deadlineNanos,
                () -> respond(origin, outcome),
                detail -> respond(origin, new FeedOutcome.NotServed(Problem.NO_QUORUM, detail)));
    }

    private long applied() {
        return replica.table.applied().index();
    }

    private void respond(Origin origin, FeedOutcome outcome) {
        replica.responder.respond(origin, new ClientReply.Polled(outcome));
    }
}
