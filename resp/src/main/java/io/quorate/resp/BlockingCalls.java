package io.quorate.resp;

import io.quorate.api.Outcome;
import io.quorate.core.key.Database;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.BlockingCommand;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Reply;
import io.quorate.resp.client.ClientState;
import io.quorate.resp.execution.Call;
import io.quorate.resp.execution.Deliveries;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A blocking command of one connection, and the identical pops that follow it in a pipeline (ADR 43).
 *
 * <p>Several pops are first sent together without waiting, so that they share a commit. Since they are identical, the
 * elements that they find go to the first of them. The others then block, one at a time. Confined to the event loop.
 */
final class BlockingCalls {
    private static final Reply UNKNOWN = Errors.of(new Outcome.Unknown(""));

    private final ClientState client;
    private final Pipeline pipeline;
    private final Call call;
    private final Database database;
    private final @Nullable Deliveries deliveries;
    private final Runnable onTried;

    /** The replies that no command has taken yet. */
    private final Deque<Reply> found = new ArrayDeque<>(1);

    /** Null once the first command has started. */
    private @Nullable Arguments repeatable;

    /** The commands that have not been sent together, or have no reply to that yet. */
    private int untried;

    private long waitedNanos;

    /**
     * @param deliveries null if the pops are final
     * @param onTried called when a command may have begun to block, although no input or output has preceded that
     */
    BlockingCalls(ClientState client, Pipeline pipeline, Call call, @Nullable Deliveries deliveries, Runnable onTried) {
        this.onTried = onTried;
        this.client = client;
        this.pipeline = pipeline;
        this.call = call;
        this.database = client.database();
        this.deliveries = deliveries;
    }

    /** Returns the pop that may still be added again. */
    Optional<Arguments> repeatable() {
        return Optional.ofNullable(repeatable);
    }

    /** @param pop null if the command cannot be repeated */
    void add(PendingCommand command, @Nullable Arguments pop) {
        repeatable = pop;
        untried++;
        pipeline.queueAlone(
                command,
                callback -> start(reply -> {
                    command.startNanos += waitedNanos;
                    callback.accept(reply);
                }));
    }

    private void start(Consumer<Reply> callback) {
        repeatable = null;
        if (untried > 1) {
            tryAll(callback);
        } else if (found.isEmpty()) {
            send((sent, track) -> client.blocking.start(client.gateway, sent, (reply, nanos) -> {
                waitedNanos += nanos;
                callback.accept(track.apply(reply));
            }));
        } else {
            pipeline.hold(-Reply.memoryBytes(found.getFirst()));
            callback.accept(found.removeFirst());
        }
    }

    /** A pop that has certainly had no effect is left to its blocking attempt, which outlasts a failover. */
    private void tryAll(Consumer<Reply> callback) {
        for (int left = untried; left > 0; left--) {
            send((sent, track) -> pipeline.queues.add(sent, reply -> {
                Reply tracked = track.apply(reply);
                if (reply instanceof Reply.ErrorReply ? reply.equals(UNKNOWN) : !BlockingCommand.isNullReply(reply)) {
                    found.addLast(tracked);
                    pipeline.hold(Reply.memoryBytes(tracked));
                }
                if (--untried == 0) {
                    tried(callback);
                }
            }));
        }
    }

    private void tried(Consumer<Reply> callback) {
        if (found.isEmpty() && client.gateway.disconnect.isAbandoned()) {
            callback.accept(UNKNOWN);
        } else if (found.isEmpty() && client.gateway.disconnect.isInputClosed()) {
            callback.accept(RedisConnection.CLOSING);
        } else {
            start(callback);
            onTried.run();
        }
    }

    /** Passes on a new call, and the function through which its reply must go. */
    private void send(BiConsumer<Call, UnaryOperator<Reply>> sender) {
        if (deliveries == null) {
            sender.accept(call.copy(), pipeline::limited);
        } else {
            Deliveries.Delivery delivery = deliveries.begin(database, true);
            sender.accept(delivery.wrap(call.copy()), reply -> delivery.replied(pipeline.limited(reply)));
        }
    }
}
