package io.quorate.http.kv;

import io.quorate.api.Command;
import io.quorate.api.Problem;
import io.quorate.api.ReadOutcome;
import io.quorate.api.ReadRequest;
import io.quorate.http.exchange.DatabaseHints;
import io.quorate.http.exchange.WorkerCalls;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Executes the reads of a non-atomic batch under one shared deadline. Concurrency is limited so that the values in
 * flight cannot exceed the response size limit.
 */
final class BatchReads {
    private static final int MAX_IN_FLIGHT = 4;

    private static final ReadOutcome TIMED_OUT =
            new ReadOutcome.NotServed(Problem.DEADLINE, "earlier reads in the batch used up the request timeout");

    private final WorkerCalls calls;
    private final DatabaseHints hints;
    private final List<Command> items;
    private final BatchResponse response;
    private final Deque<Integer> remaining = new ArrayDeque<>();
    private final long deadlineNanos;

    BatchReads(DatabaseHints hints, List<Command> items, BatchResponse response) {
        this.calls = hints.calls();
        this.hints = hints;
        this.items = items;
        this.response = response;
        this.deadlineNanos = System.nanoTime()
                + TimeUnit.MILLISECONDS.toNanos(calls.settings().requestTimeoutMillis());
    }

    void add(int item) {
        remaining.addLast(item);
    }

    void start() {
        for (int i = 0; i < MAX_IN_FLIGHT; i++) {
            next();
        }
    }

    /** Starts the next read, unless the client has disconnected. */
    private void next() {
        while (!remaining.isEmpty() && !calls.isAbandoned()) {
            int item = remaining.removeFirst();
            long millis = TimeUnit.NANOSECONDS.toMillis(deadlineNanos - System.nanoTime());
            if (millis > 0) {
                calls.read(
                        ReadRequest.linearizable(items.get(item).key()), millis, outcome -> onOutcome(item, outcome));
                return;
            }
            response.read(item, TIMED_OUT);
        }
    }

    private void onOutcome(int item, ReadOutcome outcome) {
        if (outcome instanceof ReadOutcome.Missing) {
            hints.keyNotFound(items.get(item).key(), rejection -> {
                response.notRead(item, rejection);
                next();
            });
        } else {
            response.read(item, outcome);
            next();
        }
    }
}
