package io.quorate.resp.keyspace;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Outcome;
import io.quorate.api.Partitioning;
import io.quorate.api.WriteRequest;
import io.quorate.core.key.Database;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.InternalCommands;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.redis.RedisOutcome;
import io.quorate.core.redis.Reply;
import io.quorate.resp.client.ClientState;
import io.quorate.resp.client.Prepared;
import io.quorate.resp.discovery.ServerMode;
import io.quorate.resp.execution.GatewayClient;
import io.quorate.resp.execution.Snapshots;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * FLUSHALL and FLUSHDB: clears each partition with one log entry, several partitions at a time. FLUSHALL removes
 * all keys. For FLUSHDB, each leader decides which keys belong to the database. On the cluster port, both clear
 * the sharded database in the partitions that the worker owns.
 *
 * <p>After the first failure no further partition is started, and completed deletions are not rolled back.
 */
public final class FlushCommand {
    public static final int MAX_IN_FLIGHT = 64;

    /** Both modes reply only after everything is deleted, so that a client never reads a flushed key. */
    private static final Set<String> MODES = Set.of("ASYNC", "SYNC");

    private final GatewayClient gateway;
    private final Partitioning partitioning;
    private final int partitions;

    /** Empty for all databases. */
    private final Optional<Database> database;

    private final Consumer<Reply> callback;
    private final BitSet started = new BitSet();
    private long lastCandidate;
    private int inFlight;
    private Optional<Reply> failure = Optional.empty();
    private boolean ended;

    private FlushCommand(ClientState client, Optional<Database> database, Consumer<Reply> callback) {
        this.gateway = client.gateway();
        this.partitioning = gateway.partitioning().orElseThrow();
        this.partitions =
                database.orElse(Database.SHARDED).isSharded() ? gateway.map().partitions() : 1;

        this.database = database;
        this.callback = callback;
        gateway.settings()
                .slots()
                .ifPresent(slots -> IntStream.range(0, partitions)
                        .filter(partition -> !slots.get(partition * Partitioning.SLOTS / partitions))
                        .forEach(started::set));
    }

    static Prepared of(Arguments arguments, ClientState client) throws CommandException {
        if (arguments.count() > 2 || (arguments.count() == 2 && !MODES.contains(arguments.keyword(1)))) {
            throw Errors.syntax();
        }
        if (!client.settings().config().get().allowFlush() && !client.isLoader()) {
            // As a limit, it also aborts a transaction.
            throw CommandException.limit(Errors.flushIsOff(arguments.keyword(0)));
        }

        Database selected = client.database();
        return new Prepared.Exclusive(callback -> {
            if (arguments.keyword(0).equals("FLUSHALL") && client.settings().mode() != ServerMode.CLUSTER) {
                Consumer<Reply> flushed =
                        _ -> client.settings().server().snapshots().ifPresent(Snapshots::flushed);
                new FlushCommand(client, Optional.empty(), flushed.andThen(callback)).advance();
            } else if (client.permissions().canFlush(selected)) {
                new FlushCommand(client, Optional.of(selected), callback).advance();
            } else {
                callback.accept(Errors.of(
                        client.deny(client.gateway().service().numbering().describe("FLUSHDB", selected))));
            }
        });
    }

    private void advance() {
        while (failure.isEmpty() && inFlight < MAX_IN_FLIGHT && started.cardinality() < partitions) {
            inFlight++;
            Bytes key = keyOfNext();
            if (database.isEmpty()) {
                clear(key);
            } else {
                clearDatabase(database.get(), key);
            }
        }
        if (inFlight == 0 && !ended) {
            ended = true;
            callback.accept(failure.orElse(Reply.OK));
        }
    }

    /** Marks another partition as started and returns a key that hashes to it. */
    private Bytes keyOfNext() {
        while (true) {
            lastCandidate++;
            Bytes candidate = database.orElse(Database.SHARDED).stored(Bytes.utf8(Long.toString(lastCandidate)));
            int partition = partitioning.of(candidate);
            if (!started.get(partition)) {
                started.set(partition);
                return candidate;
            }
        }
    }

    private void clear(Bytes key) {
        gateway.write(WriteRequest.of(new Command.Clear(key)), outcome -> {
            inFlight--;
            switch (outcome) {
                case Outcome.Applied applied -> gateway.writes().applied(partitioning.of(key), applied);
                case Outcome.NotApplied not -> failed(Errors.of(not.problem(), not.detail()));
                case Outcome.Unknown unknown -> failed(Errors.of(unknown));
                case Outcome.ConditionFailed _ ->
                    throw new IllegalStateException("an unconditional clear failed a condition");
            }
            advance();
        });
    }

    private void clearDatabase(Database selected, Bytes key) {
        RedisBatch request = new RedisBatch(
                partitioning.of(key),
                gateway.map().partitions(),
                selected,
                gateway.settings().maxValueBytes(),
                true,
                List.of(InternalCommands.FLUSH));
        gateway.run(request, outcome -> {
            inFlight--;
            if (GatewayClient.reply(outcome, 0) instanceof Reply.ErrorReply why) {
                failed(why);
            } else {
                gateway.writes().applied(request.partition(), ((RedisOutcome.Done) outcome).acks(), gateway.map());
            }
            advance();
        });
    }

    private void failed(Reply.ErrorReply why) {
        failure = failure.or(() -> Optional.of(why));
    }
}
