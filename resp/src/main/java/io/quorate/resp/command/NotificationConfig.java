package io.quorate.resp.command;

import io.quorate.api.Bytes;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.KeyspaceEvents;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.redis.RedisOutcome;
import io.quorate.core.redis.Reply;
import io.quorate.core.scan.FanOut;
import io.quorate.core.wire.PubSubCodecV1;
import io.quorate.platform.fault.InjectedFaults;
import io.quorate.resp.execution.GatewayClient;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Reads and sets {@code notify-keyspace-events}, which every partition stores for itself.
 *
 * <p>Partition 0 is written last and is the one that is read, so a value that CONFIG GET shows is in effect in all
 * partitions. Each value has a higher version than the one that it replaces, so concurrent changes leave all partitions
 * with the same value.
 */
public final class NotificationConfig {

    static final String NAME = "notify-keyspace-events";

    private static final int MAX_IN_FLIGHT = 64;

    private final int partitions;
    private final BiConsumer<RedisBatch, Consumer<RedisOutcome>> leaders;
    private final Consumer<Reply> callback;
    private Optional<Reply> failure = Optional.empty();

    NotificationConfig(GatewayClient gateway, Consumer<Reply> callback) {
        this(gateway.map().partitions(), gateway::run, callback);
    }

    /** @param callback receives the reply to {@link #set}, or an error */
    public NotificationConfig(
            int partitions, BiConsumer<RedisBatch, Consumer<RedisOutcome>> leaders, Consumer<Reply> callback) {
        this.partitions = partitions;
        this.leaders = leaders;
        this.callback = callback;
    }

    public void set(String flags) {
        read(current -> {
            var events = new KeyspaceEvents(flags, Math.max(current.version() + 1, InjectedFaults.wallMillis()));
            write(
                    IntStream.range(1, partitions).map(fromEnd -> partitions - fromEnd),
                    events,
                    () -> write(IntStream.of(0), events, () -> callback.accept(failure.orElse(Reply.OK))));
        });
    }

    public void read(Consumer<KeyspaceEvents> then) {
        send(
                0,
                KeyspaceEvents.NONE,
                stored -> stored.ifPresentOrElse(then, () -> callback.accept(failure.orElseThrow())));
    }

    private void write(IntStream targets, KeyspaceEvents events, Runnable then) {
        FanOut.run(
                targets.boxed().takeWhile(_ -> failure.isEmpty()),
                MAX_IN_FLIGHT,
                (partition, done) -> send(partition, events, _ -> done.run()),
                then);
    }

    /** Sends a value to a partition, and calls back with its previous value; empty after a failure. */
    private void send(int partition, KeyspaceEvents events, Consumer<Optional<KeyspaceEvents>> then) {
        var request = RedisBatch.of(partition, partitions, true, List.of(events.toAtomicCommand()));
        leaders.accept(request, outcome -> {
            if (outcome instanceof RedisOutcome.Done done
                    && done.replies().getFirst() instanceof Reply.Bulk(Bytes stored)) {
                then.accept(Optional.of(PubSubCodecV1.EVENTS.decode(stored)));
            } else {
                failure = Optional.of(Errors.failure("TRYAGAIN partition " + partition + " is unavailable, so " + NAME
                        + " may differ between partitions; repeat the command"));
                then.accept(Optional.empty());
            }
        });
    }
}
