package io.quorate.resp.pubsub;

import io.quorate.api.Bytes;
import io.quorate.core.access.Permissions;
import io.quorate.core.redis.Reply;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The subscriptions of one connection. Only {@link Subscriptions} changes them, or on the Sentinel port {@link SentinelEvents}. */
public final class Subscriber {
    /** The connection, for what is written outside the order of its commands. */
    public interface Output {
        /** @param receivers the connections that get the same reply, and share its memory */
        void push(Reply reply, int receivers);

        /** Leaves out one large message, which is no sign of a slow client. */
        long unsentBytes();

        /** The input that has not become a command yet. */
        default long unparsedBytes() {
            return 0;
        }

        /** The memory of the commands that have no reply yet. */
        default long pendingBytes() {
            return 0;
        }

        /** While this is set, nothing is written to the socket. */
        void hold(boolean isHeld);

        /** Writes bytes that are no reply, while no reply is due. Thread-safe. */
        default CompletableFuture<?> writeRaw(Bytes bytes) {
            return CompletableFuture.failedFuture(new IOException("the connection has no socket"));
        }

        /** Closes the connection at once. */
        void abort();
    }

    public final Output output;
    public final PortView view;
    final Supplier<Permissions> permissions;
    Set<Topic> topics = new LinkedHashSet<>();
    boolean isClosed;

    /** The permissions against which all topics were last checked. */
    Permissions checked = Permissions.NONE;

    /** The work of its commands since the event loop last did other work, in bytes of topics. */
    long sliceBytes;

    private int patterns;
    private int shardChannels;

    /** The input that follows the current command, if that begins with another change of subscriptions; otherwise 0. */
    private int followingBytes;

    /** The rest of the input that had arrived when the last sync of the feed began. */
    private int syncedBytes;

    private boolean isSynced;

    /** The changes whose confirmations wait for the other workers, and what runs when none is left. */
    private int unshared;

    private @Nullable Runnable whenShared;

    public Subscriber(Output output, Supplier<Permissions> permissions, PortView view) {
        this.view = view;
        this.output = output;
        this.permissions = permissions;
    }

    /**
     * Announces a command that subscribes or unsubscribes. Consecutive ones in a pipeline share their round trips to the
     * partitions and to the other workers.
     *
     * @param following the bytes that have arrived after it, if the next command is of the same sort; otherwise 0
     */
    public void received(int bytes, int following) {
        isSynced = followingBytes > 0 && bytes <= syncedBytes;
        syncedBytes = isSynced ? syncedBytes - bytes : 0;
        followingBytes = following;
    }

    boolean isFollowed() {
        return followingBytes > 0;
    }

    /** Whether the current command had arrived when an earlier one began a sync. */
    boolean isSynced() {
        return isSynced;
    }

    void beginSync() {
        syncedBytes = followingBytes;
    }

    /** Holds back the output until each call has been followed by one of {@link #shared}. */
    void sharing() {
        unshared++;
        output.hold(true);
    }

    void shared() {
        if (--unshared == 0) {
            output.hold(false);
            Runnable waiting = whenShared;
            whenShared = null;
            if (waiting != null) {
                waiting.run();
            }
        }
    }

    /** Must precede the last call of {@link #shared}. */
    void whenShared(Runnable callback) {
        whenShared = callback;
    }

    /** Sends what is neither a reply nor a message of a topic. A client that does not read it is disconnected. */
    public void push(Reply reply) {
        output.push(reply, 1);
        if (output.unsentBytes() > Subscriptions.MAX_UNSENT_BYTES) {
            output.abort();
        }
    }

    public boolean isSubscribed() {
        return !topics.isEmpty();
    }

    public int count(Topic.Kind kind) {
        return switch (kind) {
            case CHANNEL -> topics.size() - patterns - shardChannels;
            case PATTERN -> patterns;
            case SHARD_CHANNEL -> shardChannels;
        };
    }

    /** Adds or removes a topic; returns whether that changed anything. */
    boolean change(Topic topic, boolean isAdded) {
        boolean isChanged = isAdded ? topics.add(topic) : topics.remove(topic);
        int delta = !isChanged ? 0 : isAdded ? 1 : -1;
        patterns += topic.kind() == Topic.Kind.PATTERN ? delta : 0;
        shardChannels += topic.kind() == Topic.Kind.SHARD_CHANNEL ? delta : 0;
        return isChanged;
    }

    /** Returns the given topics, or else all of that kind. If there are none, it confirms that. */
    List<Topic> toEnd(Topic.Kind kind, List<Topic> given) {
        List<Topic> ended = given.isEmpty()
                ? topics.stream().filter(topic -> topic.kind() == kind).toList()
                : given;
        if (ended.isEmpty()) {
            confirm(kind, "unsubscribe", Reply.NULL);
        }
        return ended;
    }

    /** Removes all topics, and returns them. */
    Set<Topic> clear() {
        Set<Topic> ended = topics;
        topics = new LinkedHashSet<>();
        patterns = 0;
        shardChannels = 0;
        return ended;
    }

    /** Confirms a change. As in Redis, shard channels are counted apart from channels and patterns. */
    void confirm(Topic.Kind kind, String action, Reply name) {
        int count = kind == Topic.Kind.SHARD_CHANNEL ? shardChannels : topics.size() - shardChannels;
        output.push(new Reply.Push(List.of(Reply.bulk(kind.prefix + action), name, new Reply.Int(count))), 1);
    }
}
