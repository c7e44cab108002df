package io.quorate.core.replica.quorum;

import io.quorate.api.Bytes;
import io.quorate.core.cluster.Now;
import io.quorate.core.key.Database;
import io.quorate.core.key.InternalRecord;
import io.quorate.core.replica.catchup.LeaderTerm;
import io.quorate.core.replica.context.LeaderComponent;
import io.quorate.core.replica.context.WorkerContext;
import io.quorate.core.replica.state.Replica;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;

/**
 * Releases the replies of relaxed databases before their entries are committed (ADR 144). TLA+ action {@code Release}.
 *
 * <p>An entry is <em>released</em> once W members, including the leader, have written it, that is, handed it to their
 * operating systems. It then survives everything that a committed entry does, except power failures. Nothing else changes:
 * it is committed and applied after the same syncs as any other, so whatever reads the applied state must first wait for
 * {@link #lastIndex}.
 */
public final class RelaxedReplies implements LeaderComponent {
    /** Nothing more is released while a released entry has been uncommitted for this long. That bounds the loss. */
    static final long MAX_UNCOMMITTED_NANOS = 1_000 * Now.NANOS_PER_MILLI;

    private record Release(long index, long nanos) {}

    private final Replica replica;
    private final WorkerContext context;
    private final LeaderTerm term;
    private final long barrier;
    private final CommitQueue waiting = new CommitQueue(this::releasedIndex);
    private final Deque<Release> uncommitted = new ArrayDeque<>();

    /** The codes of the databases whose replies may depend on uncommitted entries up to {@link #lastIndex}. */
    private final BitSet databases = new BitSet();

    private long lastIndex;

    RelaxedReplies(Replica replica, WorkerContext context, LeaderTerm term) {
        this.replica = replica;
        this.context = context;
        this.term = term;
        this.barrier = replica.log.last().index() + 1;
    }

    /** Whether a request of this database may use the key and remain relaxed. All databases share the functions. */
    public static boolean covers(Database database, Bytes storedKey) {
        return Database.of(storedKey).equals(database)
                && !(database.isSharded() && InternalRecord.FUNCTIONS.is(storedKey));
    }

    /** Calls the listener once the entry is released, as if it had been applied. */
    public void await(Database database, long index, CommitQueue.Listener listener) {
        if (lastIndex <= appliedIndex()) {
            databases.clear();
        }
        databases.set(database.code());
        lastIndex = Math.max(lastIndex, index);
        if (index <= replica.log.last().index()) {
            release();
        }
        waiting.await(index, listener);
    }

    /**
     * Returns an entry that includes all that the replies of a database have shown; 0 if the applied state does. The
     * sharded database stands for all, because its prefixes can span them.
     */
    public long lastIndex(Database database) {
        return isAheadOfState(database) || (database.isSharded() && lastIndex > appliedIndex()) ? lastIndex : 0;
    }

    /** Whether the replies of a database may have shown more than the applied state has. */
    public boolean isAheadOfState(Database database) {
        return lastIndex > appliedIndex() && databases.get(database.code());
    }

    /** Call it when a member has written or synced more. */
    public void advance() {
        if (waiting.size() > 0) {
            release();
            waiting.advanced();
        }
    }

    private void release() {
        while (!uncommitted.isEmpty() && uncommitted.getFirst().index() <= appliedIndex()) {
            uncommitted.removeFirst();
        }
        long written = context.rules.released(term.configuration, replica.writtenIndex(), term.written(), barrier);
        if (written > releasedIndex()
                && (uncommitted.isEmpty()
                        || context.nanos() - uncommitted.getFirst().nanos() < MAX_UNCOMMITTED_NANOS)) {
            uncommitted.addLast(new Release(written, context.nanos()));
        }
    }

    private long releasedIndex() {
        return Math.max(
                appliedIndex(),
                uncommitted.isEmpty() ? 0 : uncommitted.getLast().index());
    }

    private long appliedIndex() {
        return replica.table.applied().index();
    }

    public int size() {
        return waiting.size();
    }

    @Override
    public void stepDown() {
        waiting.stepDown();
    }
}
