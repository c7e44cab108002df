package io.quorate.simulation.client;

import io.quorate.api.Bytes;
import io.quorate.api.Revision;
import io.quorate.core.message.ClientReply;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.AtomicCommand;
import io.quorate.core.redis.Databases;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.redis.RedisOutcome;
import io.quorate.core.redis.Reply;
import io.quorate.simulation.cluster.SimulatedCluster;
import io.quorate.simulation.cluster.SimulatedRedis;
import io.quorate.simulation.cluster.SimulatedWorker;
import io.quorate.simulation.machine.Invariant;
import io.quorate.simulation.machine.Violation;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Sends single atomic commands to a database that the pipelines and the collections use too. */
final class RedisDatabase {
    /** Keeps the keys of database 0 in one partition. */
    static final String TAG = RedisWorkload.HASH_TAG;

    private final SimulatedCluster cluster;
    private final int number;
    private final int partition;

    private RedisDatabase(SimulatedCluster cluster, int number) {
        this.cluster = cluster;
        this.number = number;
        this.partition = RedisWorkload.partitionOf(cluster.topology().partitioning(), number);
    }

    static List<RedisDatabase> all(SimulatedCluster cluster) {
        return RedisWorkload.databases(cluster.topology().partitioning()).stream()
                .map(number -> new RedisDatabase(cluster, number))
                .toList();
    }

    Bytes stored(String key) {
        return Databases.stored(number, Bytes.utf8(key));
    }

    /** Returns a transaction of commands whose arguments are separated by spaces. */
    static AtomicCommand transaction(List<String> commands, Map<Bytes, Revision> watched, boolean isLong) {
        return AtomicCommand.transaction(
                Stream.concat(
                                commands.stream().map(RedisDatabase::parse),
                                Stream.of(SimulatedRedis.longWith(TAG)).filter(_ -> isLong))
                        .toList(),
                watched);
    }

    static Arguments parse(String command) {
        return CollectionCall.arguments(List.of(command.split(" ", -1)));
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
        var batch = new RedisBatch(
                partition,
                cluster.topology().partitions(),
                number,
                RedisConnections.MAX_VALUE_BYTES,
                writes,
                List.of(command));
        worker.request(requestId, new ClientRequest.Redis(batch), RedisConnections.TIMEOUT_NANOS);
    }

    Violation violation(Invariant invariant, String what) {
        return new Violation(invariant, "partition " + partition + ": " + what);
    }
}
