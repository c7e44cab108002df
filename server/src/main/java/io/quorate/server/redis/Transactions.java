package io.quorate.server.redis;

import io.quorate.api.Bytes;
import io.quorate.api.Partitioning;
import io.quorate.api.Problem;
import io.quorate.api.Revision;
import io.quorate.server.redis.command.ClientState;
import io.quorate.server.redis.command.CommandSpec;
import io.quorate.server.redis.command.Prepared;
import io.quorate.server.redis.execution.Cluster;
import io.quorate.server.redis.execution.Execution;
import io.quorate.server.redis.execution.KeyOperation;
import io.quorate.server.redis.execution.ReadBudget;
import io.quorate.server.redis.execution.RedisLimits;
import io.quorate.server.redis.protocol.Errors;
import io.quorate.server.redis.protocol.Reply;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** The transaction handling of one connection: MULTI, EXEC, DISCARD and the queued commands. */
final class Transactions {
    sealed interface Exec {
        /** The reply is known without contacting the cluster. */
        record Known(Reply reply) implements Exec {}

        /** The commands must be executed on a partition. */
        record Ready(int partition, Pipeline.Work work) implements Exec {}
    }

    private final Cluster cluster;
    private final ClientState client;

    Transactions(Cluster cluster, ClientState client) {
        this.cluster = cluster;
        this.client = client;
    }

    Reply begin() {
        if (client.transaction().isPresent()) {
            return Errors.failure("ERR MULTI calls can not be nested");
        }
        client.begin();
        return Reply.OK;
    }

    Reply discard() {
        if (client.transaction().isEmpty()) {
            return Errors.failure("ERR DISCARD without MULTI");
        }
        client.end();
        return Reply.OK;
    }

    /** Inside a transaction UNWATCH has no effect, because EXEC clears all watches anyway. */
    Reply unwatch() {
        Optional<ClientState.Transaction> transaction = client.transaction();
        if (transaction.isPresent()) {
            return transaction.get().add(Prepared.known(Reply.OK), 0) ? Reply.QUEUED : full(transaction.get());
        }
        client.end();
        return Reply.OK;
    }

    Reply queue(ClientState.Transaction transaction, CommandSpec spec, Prepared prepared, int bytes) {
        return switch (prepared) {
            case Prepared.Immediate _, Prepared.Keyed _ ->
                transaction.add(prepared, bytes) ? Reply.QUEUED : full(transaction);
            case Prepared.Watch _ -> Errors.failure("ERR WATCH inside MULTI is not allowed");
            case Prepared.Exclusive _, Prepared.Authentication _, Prepared.Control _ -> {
                transaction.abort();
                yield Errors.failure("ERR " + spec.name() + " is not possible in a transaction here: it is not about"
                        + " keys of one partition");
            }
        };
    }

    private static Reply full(ClientState.Transaction transaction) {
        transaction.abort();
        return Errors.failure("ERR a transaction has at most " + RedisLimits.MAX_QUEUED + " commands and "
                + RedisLimits.MAX_QUEUED_BYTES + " bytes");
    }

    Exec exec() {
        Optional<ClientState.Transaction> transaction = client.transaction();
        if (transaction.isEmpty()) {
            return new Exec.Known(Errors.failure("ERR EXEC without MULTI"));
        }
        ClientState.Watched watched = client.end();
        if (transaction.get().isAborted()) {
            return new Exec.Known(Errors.failure(Errors.ABORTED));
        }
        return exec(transaction.get().commands(), watched);
    }

    private Exec exec(List<Prepared> commands, ClientState.Watched watched) {
        List<KeyOperation> operations = new ArrayList<>();
        for (Prepared each : commands) {
            if (each instanceof Prepared.Keyed(KeyOperation operation)) {
                operations.add(operation);
            }
        }
        if (operations.isEmpty() && watched.partition().isEmpty()) {
            return new Exec.Known(combine(commands, List.of()));
        }
        Optional<Partitioning> partitioning = cluster.partitioning();
        if (partitioning.isEmpty()) {
            return new Exec.Known(Errors.of(Problem.NOT_READY, "this worker does not know the cluster's map yet"));
        }
        Set<Integer> partitions = new TreeSet<>();
        watched.partition().ifPresent(partitions::add);
        operations.stream()
                .flatMap(each -> each.keys().stream())
                .forEach(key -> partitions.add(partitioning.get().of(key)));
        if (partitions.size() > 1) {
            return new Exec.Known(Errors.failure(Errors.CROSS_SLOT));
        }
        int partition = partitions.iterator().next();
        return new Exec.Ready(partition, callback -> {
            if (watched.hasFailed()) {
                callback.accept(Errors.failure(Errors.ABORTED));
                return;
            }
            Map<Bytes, Revision> revisions = watched.revisions();
            if (operations.isEmpty() && revisions.isEmpty()) {
                callback.accept(combine(commands, List.of()));
                return;
            }
            new Execution(
                            cluster,
                            partition,
                            new Execution.Plan(operations, revisions, new ReadBudget(), client.ackTracker()),
                            result -> callback.accept(reply(commands, result)))
                    .start();
        });
    }

    private static Reply reply(List<Prepared> commands, Execution.Result result) {
        return switch (result) {
            case Execution.Result.Done(List<Reply> replies) -> combine(commands, replies);
            case Execution.Result.WatchedKeyChanged _ -> new Reply.NullArray();
            case Execution.Result.Failed(Reply.Failure why) -> why;
        };
    }

    private static Reply combine(List<Prepared> commands, List<Reply> ofOperations) {
        Iterator<Reply> next = ofOperations.iterator();
        List<Reply> replies = new ArrayList<>();
        for (Prepared each : commands) {
            switch (each) {
                case Prepared.Immediate(var reply) -> replies.add(reply.get());
                case Prepared.Keyed _ -> replies.add(next.next());
                case Prepared.Exclusive _, Prepared.Authentication _, Prepared.Watch _, Prepared.Control _ ->
                    throw new IllegalStateException("not in a transaction");
            }
        }
        return new Reply.Array(replies);
    }
}
