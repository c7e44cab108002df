package io.quorate.resp;

import io.quorate.core.access.Caller;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.Reply;
import io.quorate.platform.heap.ClientMemory;
import io.quorate.resp.client.ClientRegistry;
import io.quorate.resp.client.ClientState;
import io.quorate.resp.execution.Deliveries;
import io.quorate.resp.execution.GatewayClient;
import io.quorate.resp.execution.RedisSettings;
import io.quorate.resp.pubsub.Subscriber;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The connection of a node's own loader. It has no socket, so no setting of the ports applies to it, and it appears in
 * no statistics of clients. Its caller limits the commands in flight. Only {@link #run} is thread-safe.
 */
public final class LoaderConnection {
    private record Request(List<Arguments> commands, List<Reply> replies, CompletableFuture<List<Reply>> result) {}

    private final RedisConnection.Shared shared;
    private final Pipeline pipeline;
    private final CommandDispatcher dispatcher;
    private final Deque<Arguments> unsent = new ArrayDeque<>();
    private final Deque<Request> unanswered = new ArrayDeque<>();
    private boolean isOpen = true;
    private boolean isScheduled;

    LoaderConnection(RedisConnection.Shared shared, RedisSettings settings, Caller loader) {
        this.shared = shared;
        Socketless socket = new Socketless();
        ClientState client = new ClientState(
                0,
                "loader:0",
                "loader:0",
                new ClientRegistry(System::nanoTime, 0, new ConcurrentHashMap<>(), this::later),
                caller ->
                        new GatewayClient(shared.service(), settings, caller, shared.timer(), () -> isOpen, this::fail),
                settings.memory().open(socket),
                socket);
        client.caller(loader);
        this.pipeline = new Pipeline(
                shared.limits(),
                client,
                new Pipeline.Shared(
                        shared.pipelines().queues(),
                        (_, _, _) -> {},
                        shared.pipelines().commands()),
                () -> true,
                (reply, _, _) -> replied(reply));
        this.dispatcher = new CommandDispatcher(client, pipeline, new Deliveries(shared.redelivery()), () -> {});
    }

    /** Runs at least one command, after those of earlier calls. Fails if the worker stops. */
    public CompletableFuture<List<Reply>> run(List<Arguments> commands) {
        Request request = new Request(commands, new ArrayList<>(commands.size()), new CompletableFuture<>());
        later(() -> {
            unanswered.add(request);
            unsent.addAll(commands);
            if (isOpen) {
                dispatch();
            } else {
                close();
            }
        });
        return request.result();
    }

    private void later(Runnable step) {
        shared.context().runOnContext(_ -> step.run());
    }

    private void dispatch() {
        isScheduled = false;
        try {
            while (!unsent.isEmpty() && pipeline.hasCapacity()) {
                Arguments command = unsent.remove();
                dispatcher.dispatch(command, Math.toIntExact(command.bytes()));
            }
            pipeline.advance();
        } catch (RuntimeException failure) {
            fail(failure);
        }
    }

    private void replied(Reply reply) {
        Request first = unanswered.peek();
        if (first == null) {
            return;
        }
        first.replies().add(reply);
        if (first.replies().size() == first.commands().size()) {
            unanswered.remove().result().complete(first.replies());
        }
        if (!isScheduled) {
            isScheduled = true;
            later(this::dispatch);
        }
    }

    void close() {
        fail(new IOException("the worker has stopped"));
    }

    private void fail(Exception failure) {
        isOpen = false;
        unsent.clear();
        while (!unanswered.isEmpty()) {
            unanswered.remove().result().completeExceptionally(failure);
        }
    }

    /** The loader subscribes to nothing, and its memory does not count as that of clients. */
    private final class Socketless implements ClientMemory.Holder, Subscriber.Output {
        @Override
        public long heldBytes() {
            return 0;
        }

        @Override
        public void push(Reply reply, int receivers) {}

        @Override
        public long unsentBytes() {
            return 0;
        }

        @Override
        public void hold(boolean isHeld) {}

        @Override
        public void abort() {
            close();
        }
    }
}
