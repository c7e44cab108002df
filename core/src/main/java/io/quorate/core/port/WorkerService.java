package io.quorate.core.port;

import io.quorate.api.Bytes;
import io.quorate.api.Outcome;
import io.quorate.api.ReadOutcome;
import io.quorate.api.ReadRequest;
import io.quorate.api.WriteRequest;
import io.quorate.core.access.Caller;
import io.quorate.core.access.Permissions;
import io.quorate.core.activity.HotKeys;
import io.quorate.core.activity.Refusal;
import io.quorate.core.activity.SlowRequests;
import io.quorate.core.activity.WorkerSample;
import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.cluster.RedisConfig;
import io.quorate.core.cluster.Software;
import io.quorate.core.key.Numbering;
import io.quorate.core.message.ClientReply;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.message.KeyCounts;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.redis.RedisOutcome;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.UUID;
import java.util.function.Consumer;

/** The worker's interface to its HTTP and Redis servers. Calls and callbacks run on the worker's event loop. */
public interface WorkerService {
    /** Returns this service on behalf of a caller; by default requests are anonymous. */
    default WorkerService as(Caller caller) {
        return this;
    }

    /** The callback of a request whose clients can disconnect. With any other callback, it is retried until its timeout. */
    interface Withdrawable<T> extends Consumer<T> {
        /**
         * Asked before a write or a Redis batch is retried, and after {@link #clientLeft}. Once true, it must stay true. If
         * other commands of the batch remain, the reply to a withdrawn one is meaningless.
         *
         * @param command the index of an atomic command in the batch; 0 for a write
         */
        boolean withdraws(int command);

        /** Only the first atomic command stays in the batch, because it is a long request or waits for one. */
        default void shortened() {}
    }

    /** Reports that the client of a Redis transaction across partitions has left, so that it is withdrawn promptly. */
    default void clientLeft() {}

    /** Writes through the partition's leader. The callback runs within the timeout. */
    void write(WriteRequest request, long timeoutMillis, Consumer<Outcome> callback);

    /**
     * Reads from the local replica if the consistency level allows, otherwise from the leader. Without a local replica,
     * a {@code LOCAL} read with no minimum revision fails with {@code MISDIRECTED}, naming the workers that have one.
     */
    void read(ReadRequest request, long timeoutMillis, Consumer<ReadOutcome> callback);

    /** Runs Redis commands at the partition's leader, retrying them until the timeout. */
    void run(RedisBatch request, long timeoutMillis, Consumer<RedisOutcome> callback);

    /** A blocking command that has no outcome yet. */
    interface BlockedCommand {
        /** See {@code WorkerCore.unblock}. */
        void unblock(boolean isDisconnected);
    }

    /** Like {@link #run} for one blocking command, which waits until its own timeout. */
    default BlockedCommand block(RedisBatch request, long timeoutMillis, Consumer<RedisOutcome> callback) {
        run(request, timeoutMillis, callback);
        return _ -> {};
    }

    /** Sends a scan, a watch or a step of an {@link AtomicPage}, to its leader. The callback runs within the timeout. */
    void send(ClientRequest request, long timeoutMillis, Consumer<ClientReply> callback);

    /** Lists keys held by this worker, ascending over all its partitions. */
    void keys(KeyQuery query, Consumer<KeyPage> callback);

    /** Compares every local follower with its leader, and repairs those that differ. */
    void pull(Consumer<PullReport> callback);

    /** Returns whether the space of deleted data is being freed, after starting that if asked to. */
    default boolean compact(boolean starts) {
        return false;
    }

    /** Returns this worker's copy of the partition map. */
    ClusterMap map();

    /** Returns the cluster's feature level, as far as this worker knows it. */
    default int level() {
        return FeatureLevel.CURRENT;
    }

    /** Returns the cluster's Redis settings, as this worker applies them. */
    default RedisConfig redisConfig() {
        return RedisConfig.NONE;
    }

    /** Whether Redis commands on keys may run, because the worker knows which database a number stands for. */
    default boolean knowsRedisConfig() {
        return true;
    }

    /** Returns the numbers of the databases, once the worker {@linkplain #knowsRedisConfig knows them}. */
    default Numbering numbering() {
        return Numbering.DEFAULT;
    }

    /** Counts what all Redis databases hold, for a controller; empty if a partition cannot tell now. */
    default void countDatabases(Consumer<Optional<List<KeyCounts>>> callback) {
        callback.accept(Optional.empty());
    }

    WorkerStatus status();

    /** Returns the last log index of each replica, by partition. */
    default Map<Integer, Long> logEnds() {
        return Map.of();
    }

    /** Returns the counters and sizes from which the controllers build the overview. */
    WorkerSample sample();

    /** Returns what this worker's clients have done recently, without regard to permissions. */
    Activity activity();

    /** Returns what the Redis clients have been refused, without the names that the reader may not see. */
    default List<Refusal> refusals(Permissions reader) {
        return List.of();
    }

    record Activity(HotKeys.Rates rates, List<SlowRequests.Request> slowest) {}

    /** The checks of {@code /trafficz} by name: a load balancer should use the worker when all of them pass. */
    default SequencedMap<String, Boolean> trafficChecks() {
        return rolloutChecks();
    }

    /** The checks of {@code /rolloutz} by name: a rolling upgrade may continue when all of them pass. */
    default SequencedMap<String, Boolean> rolloutChecks() {
        return status().checks();
    }

    /**
     * Selects the keys to list.
     *
     * @param prefix may be empty
     * @param after the exclusive lower bound; empty to start at the first key
     * @param limit the maximum number of keys, 1 to 10,000
     */
    record KeyQuery(Bytes prefix, Optional<Bytes> after, int limit) {}

    /**
     * A page of keys.
     *
     * @param more whether keys follow the last one
     */
    record KeyPage(List<Bytes> keys, boolean more) {}

    /**
     * The result of {@link #pull}.
     *
     * @param partitions replicas to compare
     * @param behind replicas that could not be compared in time
     * @param repaired replicas that differed and were replaced
     * @param snapshots snapshots received
     * @param bytes the size of those snapshots
     * @param millis the duration
     */
    record PullReport(int partitions, int behind, int repaired, int snapshots, long bytes, long millis) {}

    /**
     * The status of a worker.
     *
     * @param checks the readiness checks by name
     */
    record WorkerStatus(
            String worker,
            Optional<UUID> cluster,
            long incarnation,
            int partitionsHeld,
            int partitionsLed,
            boolean draining,
            SequencedMap<String, Boolean> checks,
            Software software) {}
}
