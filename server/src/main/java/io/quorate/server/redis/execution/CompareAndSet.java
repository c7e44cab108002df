package io.quorate.server.redis.execution;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Condition;
import io.quorate.api.Outcome;
import io.quorate.api.Problem;
import io.quorate.api.Record;
import io.quorate.api.WriteRequest;
import io.quorate.core.access.Permissions;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Keyspace;
import io.quorate.core.redis.Reply;
import io.quorate.core.redis.Unit;
import io.quorate.core.redis.UsedKey;
import io.quorate.core.redis.command.Interpreter;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Runs a unit at the gateway, during a rolling upgrade from a release whose leaders cannot. It reads the keys that the unit
 * needs, runs the commands, and writes the changes if none of those keys has changed. Conflicts and temporary
 * rejections are retried with backoff.
 */
final class CompareAndSet {

    private static final int MAX_BACKOFF_MILLIS = 32;

    private final Cluster cluster;
    private final int partition;
    private final Unit unit;
    private final AckTracker ackTracker;
    private final Consumer<Reply> callback;
    private final long deadlineNanos;
    private final Set<Bytes> needed = new LinkedHashSet<>();
    private int conflicts;

    CompareAndSet(Cluster cluster, int partition, Unit unit, AckTracker ackTracker, Consumer<Reply> callback) {
        this.cluster = cluster;
        this.partition = partition;
        this.unit = unit;
        this.ackTracker = ackTracker;
        this.callback = callback;
        this.deadlineNanos = System.nanoTime()
                + TimeUnit.MILLISECONDS.toNanos(cluster.settings().commandTimeoutMillis());
    }

    /** Increments use the atomic add that every leader supports, which avoids conflicts on hot counters. */
    void start() {
        Optional<Long> amount =
                unit.isTransaction() ? Optional.empty() : amount(unit.commands().getFirst());
        if (amount.isEmpty()) {
            evaluate(Map.of(), true);
        } else {
            Command add = new Command.Add(unit.commands().getFirst().at(1), amount.get());
            write(
                    List.of(add),
                    applied -> new Reply.Int(
                            applied.result().flatMap(Arguments::number).orElseThrow()));
        }
    }

    private static Optional<Long> amount(Arguments command) {
        return switch (command.keyword(0)) {
            case "INCR" -> Optional.of(1L);
            case "DECR" -> Optional.of(-1L);
            case "INCRBY" -> Arguments.number(command.at(2));
            case "DECRBY" ->
                Arguments.number(command.at(2))
                        .filter(number -> number != Long.MIN_VALUE)
                        .map(number -> -number);
            default -> Optional.empty();
        };
    }

    private void read() {
        new KeyReads(cluster, List.copyOf(needed), result -> {
                    switch (result) {
                        case KeyReads.Result.Failed(Reply.ErrorReply why) -> callback.accept(why);
                        case KeyReads.Result.Records(var records, boolean isSnapshot) -> evaluate(records, isSnapshot);
                    }
                })
                .start();
    }

    /** A key that has not been read yet counts as absent; the unit then runs again with it. */
    private void evaluate(Map<Bytes, Optional<Record>> records, boolean isSnapshot) {
        Keyspace keyspace = cluster.localKeyspace(key -> records.getOrDefault(key, Optional.empty()));
        Reply reply =
                new Interpreter(keyspace, new Interpreter.Scope("", Permissions.ALL, Map.of(), _ -> true)).run(unit);
        List<Command> commands = new ArrayList<>();
        boolean isChanged = false;
        for (UsedKey used : keyspace.usedKeys()) {
            Condition condition = Condition.ALWAYS;
            if (used.isRead()) {
                needed.add(used.storedKey());
                condition = records.getOrDefault(used.storedKey(), Optional.empty())
                        .<Condition>map(record -> new Condition.AnyOf(List.of(record.revision())))
                        .orElseGet(Condition.Absent::new);
            }
            commands.add(used.isChanged() ? used.write(condition) : new Command.Get(used.storedKey(), condition));
            isChanged |= used.isChanged();
        }
        if (commands.size() > WriteRequest.MAX_COMMANDS) {
            callback.accept(Errors.awaitsUpgrade("a transaction with more than " + WriteRequest.MAX_COMMANDS + " keys")
                    .reply());
        } else if (needed.size() > records.size()) {
            read();
        } else if (keyspace.budget().isExceeded() || (!isChanged && isSnapshot)) {
            callback.accept(reply);
        } else {
            write(commands, _ -> reply);
        }
    }

    private void write(List<Command> commands, Function<Outcome.Applied, Reply> reply) {
        WriteRequest request = new WriteRequest(commands, Optional.empty());
        cluster.write(request, cluster.settings().commandTimeoutMillis(), outcome -> {
            switch (outcome) {
                case Outcome.Applied applied -> {
                    ackTracker.applied(partition, applied);
                    callback.accept(reply.apply(applied));
                }
                case Outcome.ConditionFailed _ -> retry();
                case Outcome.NotApplied(Problem problem, String _)
                when problem == Problem.NOT_AN_INTEGER -> evaluate(Map.of(), true);
                case Outcome.NotApplied(Problem problem, String _)
                when (problem == Problem.NO_QUORUM || problem == Problem.OVERLOADED) && !isOverdue() ->
                    cluster.after(MAX_BACKOFF_MILLIS, () -> write(commands, reply));
                case Outcome.NotApplied(Problem problem, String detail) -> callback.accept(Errors.of(problem, detail));
                case Outcome.Unknown unknown -> callback.accept(Errors.of(unknown));
            }
        });
    }

    private boolean isOverdue() {
        return System.nanoTime() - deadlineNanos >= 0;
    }

    private void retry() {
        if (isOverdue()) {
            callback.accept(Errors.failure(Errors.CONTENDED));
        } else if (++conflicts == 1) {
            read();
        } else {
            int longest = Math.min(MAX_BACKOFF_MILLIS, 1 << Math.min(conflicts, Byte.SIZE));
            cluster.after(1 + ThreadLocalRandom.current().nextInt(longest), this::read);
        }
    }
}
