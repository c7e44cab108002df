package io.quorate.core.replica.follow;

import io.quorate.core.message.Replication;
import io.quorate.core.replica.context.Effect;
import io.quorate.core.replica.context.WorkerContext;
import io.quorate.core.replica.state.Replica;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Compares a follower's stored state with its leader's at the same log index.
 *
 * <p>When a checksum entry is applied, each side flushes and computes a digest of its store. A follower whose digest
 * differs requests a snapshot.
 */
public final class ConsistencyCheck {
    /** The result of a check; {@code bytes} is the size of the repair snapshot. */
    public record Result(int partition, boolean repaired, long bytes) {}

    private record Digest(long index, long value) {}

    private final Replica replica;
    private final WorkerContext context;
    private final Follower follower;
    private final Map<Long, String> requesters = new HashMap<>();
    private long activeCheck;
    private Consumer<Result> onResult = _ -> {};
    private @Nullable Digest ownDigest;
    private @Nullable Digest leaderDigest;

    public ConsistencyCheck(Replica replica, WorkerContext context, Follower follower) {
        this.replica = replica;
        this.context = context;
        this.follower = follower;
    }

    /** On a follower: requests a check from its leader, if one is known. */
    public void start(long comparison, Consumer<Result> callback) {
        follower.leader().ifPresent(member -> {
            activeCheck = comparison;
            onResult = callback;
            ownDigest = null;
            leaderDigest = null;
            context.emit(new Effect.SendRequest(
                    member.worker(),
                    new Replication.ChecksumRequest(replica.partition, replica.term(), member, comparison)));
        });
    }

    /** On a leader: records which worker gets the digest. */
    public void requestedBy(String worker, long comparison) {
        requesters.put(comparison, worker);
    }

    /** Called when the checksum entry is applied. Computes the digest of exactly this state, if it was requested. */
    public void reached(long comparison, long index) {
        if (requesters.containsKey(comparison) || activeCheck == comparison) {
            replica.flush();
            replica.store.submit(new Effect.Digest(replica.partition, comparison, index));
        }
    }

    public void digested(long comparison, long index, long digest) {
        String requester = requesters.remove(comparison);
        if (requester != null) {
            context.emit(new Effect.SendReply(
                    requester,
                    new Replication.ChecksumReply(
                            replica.partition, replica.term(), context.self, comparison, index, digest)));
        }
        if (activeCheck == comparison) {
            ownDigest = new Digest(index, digest);
            compare();
        }
    }

    public void leaderReplied(Replication.ChecksumReply reply) {
        if (reply.comparison() == activeCheck) {
            leaderDigest = new Digest(reply.index(), reply.digest());
            compare();
        }
    }

    private void compare() {
        if (ownDigest != null && ownDigest.equals(leaderDigest)) {
            finish(false, 0);
        } else {
            requestRepair();
        }
    }

    /** On a follower: requests a snapshot if the digests differ. */
    void requestRepair() {
        if (ownDigest != null && awaitsRepair()) {
            follower.requestRepair(ownDigest.index());
        }
    }

    /** Whether the follower is waiting for a snapshot because the digests differ. */
    boolean awaitsRepair() {
        return ownDigest != null && leaderDigest != null && ownDigest.index() == leaderDigest.index();
    }

    /** Finishes the check after the snapshot was installed. */
    void repaired(long bytes) {
        if (awaitsRepair()) {
            finish(true, bytes);
        }
    }

    private void finish(boolean repaired, long bytes) {
        onResult.accept(new Result(replica.partition, repaired, bytes));
        activeCheck = 0;
        ownDigest = null;
        leaderDigest = null;
    }
}
