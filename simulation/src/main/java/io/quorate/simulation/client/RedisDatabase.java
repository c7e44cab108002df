package io.quorate.simulation.client;

import io.quorate.api.Bytes;
import io.quorate.api.Partitioner;
import io.quorate.api.Partitioning;
import io.quorate.api.Revision;
import io.quorate.core.cluster.Now;
import io.quorate.core.key.Database;
import io.quorate.core.log.Publication;
import io.quorate.core.message.ClientReply;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.redis.AtomicCommand;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.redis.RedisOutcome;
import io.quorate.core.redis.Reply;
import io.quorate.simulation.cluster.SimulatedCluster;
import io.quorate.simulation.cluster.SimulatedWorker;
import io.quorate.simulation.machine.Invariant;
import io.quorate.simulation.machine.Violation;
import io.quorate.simulation.queue.DatabaseClient;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** The part of a Redis database that is in one partition. The pipelines, the collections and other clients share two. */
final class RedisDatabase {
    /** The keys of the sharded database share this hash tag, which maps to another partition than the other database. */
    static final String HASH_TAG = "{redis}";

    /** Long enough for several retries, and short enough that some requests time out. */
    static final long TIMEOUT_NANOS = 6_000 * Now.NANOS_PER_MILLI;

    private static final int MAX_VALUE_BYTES = 1_024;

    final Database database;
    final int partition;
    private final SimulatedCluster cluster;

    RedisDatabase(SimulatedCluster cluster, Database database, int partition) {
        this.cluster = cluster;
        this.database = database;
        this.partition = partition;
    }

    /** Returns two databases in different partitions, because a retry record does not name its database. */
    static List<RedisDatabase> all(SimulatedCluster cluster) {
        Partitioning partitioning = cluster.topology().partitioning();
        Database other = new Database(partitioning.partitioner() == Partitioner.CRC16 ? 2 : 1);
        return List.of(
                new RedisDatabase(cluster, Database.SHARDED, partitioning.of(Bytes.utf8(HASH_TAG))),
                new RedisDatabase(cluster, other, other.partition(partitioning)));
    }

    Bytes stored(String key) {
        return database.stored(Bytes.utf8(key));
    }

    /** Returns a transaction of commands whose arguments are separated by spaces. */
    static AtomicCommand transaction(List<String> commands, Map<Bytes, Revision> watched, boolean isLong) {
        return DatabaseClient.transaction(commands, watched, isLong, HASH_TAG);
    }

    /** Passes the reply to the callback, unless the command fails. That is a violation if it is sent without faults. */
    void send(SimulatedWorker worker, AtomicCommand command, boolean writes, Consumer<Reply> callback) {
        boolean faultFree = cluster.isFaultFree();
        long requestId = cluster.requests.expect(response -> {
            RedisOutcome outcome = ((ClientReply.Executed) response).outcome();
            if (outcome instanceof RedisOutcome.Done done && !(done.replies().getFirst() instanceof Reply.ErrorReply)) {
                callback.accept(done.replies().getFirst());
            } else if (faultFree) {
                throw violation(Invariant.CALM_SUCCEEDS, "without faults, %s returned %s".formatted(command, outcome));
            }
        });
        worker.request(requestId, new ClientRequest.Redis(batch(command, writes)), TIMEOUT_NANOS);
    }

    RedisBatch batch(AtomicCommand command, boolean writes) {
        return batch(List.of(command), writes, List.of(), Optional.empty());
    }

    RedisBatch batch(
            List<AtomicCommand> commands,
            boolean writes,
            List<RedisBatch.Script> scripts,
            Optional<Publication.Predecessor> after) {
        return new RedisBatch(
                partition,
                cluster.topology().partitions(),
                database,
                MAX_VALUE_BYTES,
                writes,
                commands,
                scripts,
                after,
                Optional.empty(),
                Optional.empty(),
                false);
    }

    Violation violation(Invariant invariant, String what) {
        return new Violation(invariant, "partition " + partition + ": " + what);
    }
}
