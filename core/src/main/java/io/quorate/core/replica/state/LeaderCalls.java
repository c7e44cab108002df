package io.quorate.core.replica.state;

import io.quorate.core.transaction.TransactionReply;
import io.quorate.core.transaction.TransactionRequest;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;

/** The requests that this worker's leaders send to other partitions. They are queued, so that no leader is re-entered. */
public final class LeaderCalls {
    /** @param callback runs exactly once, by the deadline */
    public record Call(
            int partition, TransactionRequest request, long deadlineNanos, Consumer<TransactionReply> callback) {}

    private final Deque<Call> calls = new ArrayDeque<>();
    private final Deque<Runnable> replies = new ArrayDeque<>();

    public void send(
            int partition, TransactionRequest request, long deadlineNanos, Consumer<TransactionReply> callback) {
        calls.addLast(
                new Call(partition, request, deadlineNanos, reply -> replies.addLast(() -> callback.accept(reply))));
    }

    public boolean isEmpty() {
        return calls.isEmpty() && replies.isEmpty();
    }

    /** Delivers the replies that have arrived, and then passes on all calls. */
    public void drain(Consumer<Call> gateway) {
        while (!replies.isEmpty()) {
            replies.removeFirst().run();
        }
        while (!calls.isEmpty()) {
            gateway.accept(calls.removeFirst());
        }
    }
}
