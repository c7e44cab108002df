package io.quorate.server.redis.command;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Outcome;
import io.quorate.api.Partitioning;
import io.quorate.api.WriteRequest;
import io.quorate.server.redis.execution.AckTracker;
import io.quorate.server.redis.execution.Cluster;
import io.quorate.server.redis.protocol.Arguments;
import io.quorate.server.redis.protocol.CommandException;
import io.quorate.server.redis.protocol.Errors;
import io.quorate.server.redis.protocol.Reply;
import java.util.BitSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * FLUSHALL and FLUSHDB: one entry in its log empties each partition, some partitions at a time.
 *
 * <p>After the first failure no further partition is begun, and what was deleted stays deleted.
 */
public final class FlushCommand {
    /** Partitions that are emptied at the same time. */
    public static final int MAX_IN_FLIGHT = 64;

    /** Either way the answer comes when all is deleted: a client must not find what it was told is gone. */
    private static final Set<String> MODES = Set.of("ASYNC", "SYNC");

    private final Cluster cluster;
    private final Partitioning partitioning;
    private final int partitions;
    private final AckTracker ackTracker;
    private final Consumer<Reply> callback;
    private final BitSet started = new BitSet();
    private long lastCandidate;
    private int inFlight;
    private Optional<Reply.Failure> failure = Optional.empty();
    private boolean ended;

    private FlushCommand(Cluster cluster, AckTracker ackTracker, Consumer<Reply> callback) {
        this.cluster = cluster;
        this.partitioning = cluster.partitioning().orElseThrow();
        this.partitions = cluster.map().partitions();
        this.ackTracker = ackTracker;
        this.callback = callback;
    }

    static Prepared of(Arguments arguments, ClientState client) throws CommandException {
        if (arguments.count() > 2 || (arguments.count() == 2 && !MODES.contains(arguments.word(1)))) {
            throw Errors.syntax();
        }
        if (!client.settings().allowFlush()) {
            // Not thrown: a transaction would take that in, and do the rest without it.
            Reply off = Errors.failure(
                    "ERR " + arguments.word(0) + " is off: a worker does it when it is started with ALLOW_FLUSH=yes");
            return new Prepared.Exclusive((cluster, ackTracker, callback) -> callback.accept(off));
        }
        return new Prepared.Exclusive(
                (cluster, ackTracker, callback) -> new FlushCommand(cluster, ackTracker, callback).advance());
    }

    private void advance() {
        while (failure.isEmpty() && inFlight < MAX_IN_FLIGHT && started.cardinality() < partitions) {
            inFlight++;
            clear(keyOfNext());
        }
        if (inFlight == 0 && !ended) {
            ended = true;
            callback.accept(failure.<Reply>map(why -> why).orElse(Reply.OK));
        }
    }

    /** Begins another partition, and answers some key that belongs to it, whether it exists or not. */
    private Bytes keyOfNext() {
        while (true) {
            Bytes candidate = Bytes.utf8(Long.toString(++lastCandidate));
            int partition = partitioning.of(candidate);
            if (!started.get(partition)) {
                started.set(partition);
                return candidate;
            }
        }
    }

    private void clear(Bytes key) {
        cluster.write(WriteRequest.of(new Command.Clear(key)), outcome -> {
            inFlight--;
            switch (outcome) {
                case Outcome.Applied applied -> ackTracker.applied(partitioning.of(key), key, applied);
                case Outcome.NotApplied not -> failed(Errors.of(not.problem(), not.detail()));
                case Outcome.Unknown unknown -> failed(Errors.of(unknown));
                case Outcome.ConditionFailed _ -> throw new IllegalStateException("it has no condition");
            }
            advance();
        });
    }

    private void failed(Reply.Failure why) {
        failure = failure.or(() -> Optional.of(why));
    }
}
