package io.quorate.resp.keyspace;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Outcome;
import io.quorate.api.Partitioning;
import io.quorate.api.WriteRequest;
import io.quorate.core.activity.Refusal;
import io.quorate.core.key.Database;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.InternalCommands;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.redis.RedisOutcome;
import io.quorate.core.redis.Reply;
import io.quorate.core.scan.FanOut;
import io.quorate.resp.client.ClientState;
import io.quorate.resp.client.Prepared;
import io.quorate.resp.discovery.ServerMode;
import io.quorate.resp.execution.GatewayClient;
import io.quorate.resp.execution.Snapshots;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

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
    private Optional<Reply> failure = Optional.empty();

    private FlushCommand(GatewayClient gateway) {
        this.gateway = gateway;
        this.partitioning = gateway.partitioning().orElseThrow();
    }

    static Prepared of(Arguments arguments, ClientState client) throws CommandException {
        if (arguments.count() > 2 || (arguments.count() == 2 && !MODES.contains(arguments.keyword(1)))) {
            throw Errors.syntax();
        }
        if (!client.settings.config().get().allowFlush() && !client.isLoader()) {
            // As a limit, it also aborts a transaction.
            throw CommandException.limit(Errors.flushIsOff(arguments.keyword(0)));
        }

        Database selected = client.database();
        return new Prepared.Exclusive(callback -> {
            var flush = new FlushCommand(client.gateway);
            if (arguments.keyword(0).equals("FLUSHALL") && client.settings.mode() != ServerMode.CLUSTER) {
                Consumer<Reply> flushed =
                        _ -> client.settings.server().snapshots().ifPresent(Snapshots::flushed);
                flush.run(flush.keyOfEachPartition(), flush::clear, flushed.andThen(callback));
            } else if (client.permissions().canFlush(selected)) {
                flush.run(
                        flush.partitionsOf(selected),
                        (partition, done) -> flush.clear(selected, partition, done),
                        callback);
            } else {
                callback.accept(Errors.of(client.deny(
                        client.gateway.service().numbering().describe("FLUSHDB", selected),
                        Refusal.Reason.COMMAND,
                        "flushdb",
                        Optional.empty())));
            }
        });
    }

    private <T> void run(Stream<T> parts, BiConsumer<T, Runnable> clear, Consumer<Reply> callback) {
        FanOut.run(
                parts.takeWhile(_ -> failure.isEmpty()),
                MAX_IN_FLIGHT,
                clear,
                () -> callback.accept(failure.orElse(Reply.OK)));
    }

    private Stream<Bytes> keyOfEachPartition() {
        Set<Integer> seen = new HashSet<>();
        return Stream.iterate(1, number -> number + 1)
                .map(number -> Bytes.utf8(number.toString()))
                .filter(key -> seen.add(partitioning.of(key)))
                .limit(partitioning.partitions());
    }

    private Stream<Integer> partitionsOf(Database database) {
        int count = partitioning.partitions();
        return database.isSharded()
                ? IntStream.range(0, count)
                        .boxed()
                        .filter(partition -> gateway.settings
                                .slots()
                                .map(slots -> slots.get(partition * Partitioning.SLOTS / count))
                                .orElse(true))
                : Stream.of(database.partition(partitioning));
    }

    private void clear(Bytes key, Runnable done) {
        gateway.write(WriteRequest.of(new Command.Clear(key)), outcome -> {
            switch (outcome) {
                case Outcome.Applied applied -> gateway.writes.applied(partitioning.of(key), applied);
                case Outcome.NotApplied not -> failed(Errors.of(not.problem(), not.detail()));
                case Outcome.Unknown unknown -> failed(Errors.of(unknown));
                case Outcome.ConditionFailed _ ->
                    throw new IllegalStateException("an unconditional clear failed a condition");
            }
            done.run();
        });
    }

    private void clear(Database selected, int partition, Runnable done) {
        RedisBatch request = new RedisBatch(
                partition,
                gateway.map().partitions(),
                selected,
                gateway.settings.maxValueBytes(),
                true,
                List.of(InternalCommands.FLUSH));
        gateway.run(request, outcome -> {
            if (GatewayClient.reply(outcome, 0) instanceof Reply.ErrorReply why) {
                failed(why);
            } else {
                gateway.writes.applied(request.partition(), ((RedisOutcome.Done) outcome).acks(), gateway.map());
            }
            done.run();
        });
    }

    private void failed(Reply.ErrorReply why) {
        failure = failure.or(() -> Optional.of(why));
    }
}
