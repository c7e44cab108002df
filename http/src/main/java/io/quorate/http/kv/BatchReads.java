package io.quorate.http.kv;

import io.quorate.api.Command;
import io.quorate.api.Problem;
import io.quorate.api.ReadOutcome;
import io.quorate.api.ReadRequest;
import io.quorate.http.exchange.DatabaseHints;
import io.quorate.http.exchange.WorkerCalls;
import io.quorate.http.message.ProblemException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Executes the reads of a non-atomic batch under one shared deadline. Concurrency is limited so that the values in
 * flight cannot exceed the response size limit.
 */
final class BatchReads {
    private static final int MAX_IN_FLIGHT = 4;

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
        IntStream.range(0, items.size())
                .filter(item -> items.get(item) instanceof Command.Get)
                .forEach(remaining::add);
        this.deadlineNanos = System.nanoTime()
                + TimeUnit.MILLISECONDS.toNanos(calls.settings().requestTimeoutMillis());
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
            response.notRead(
                    item,
                    ProblemException.of(Problem.DEADLINE, "earlier reads in the batch used up the request timeout"));
        }
    }

    private void onOutcome(int item, ReadOutcome outcome) {
        Consumer<ProblemException> notRead = rejection -> {
            response.notRead(item, rejection);
            next();
        };
        switch (outcome) {
            case ReadOutcome.Missing _ -> hints.keyNotFound(items.get(item).key(), notRead);
            case ReadOutcome.NotServed(Problem problem, String detail) ->
                notRead.accept(ProblemException.of(problem, detail));
            case ReadOutcome.Found found -> {
                response.found(item, found.record());
                next();
            }
        }
    }
}
