package io.quorate.http.kv;

import io.quorate.api.Problem;
import io.quorate.api.ReadOutcome;
import io.quorate.api.ReadRequest;
import io.quorate.core.port.WorkerService;
import io.quorate.http.exchange.Exchange;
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

    private final WorkerService service;
    private final Exchange exchange;
    private final List<BatchOperation> items;
    private final BatchResponse response;
    private final Deque<Integer> remaining = new ArrayDeque<>();
    private final long deadlineNanos;

    BatchReads(
            WorkerService service,
            Exchange exchange,
            List<BatchOperation> items,
            BatchResponse response,
            long timeoutMillis) {
        this.service = service;
        this.exchange = exchange;
        this.items = items;
        this.response = response;
        this.deadlineNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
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
        while (!remaining.isEmpty() && exchange.isOpen()) {
            int item = remaining.removeFirst();
            long millis = TimeUnit.NANOSECONDS.toMillis(deadlineNanos - System.nanoTime());
            if (millis > 0) {
                service.as(exchange.caller())
                        .read(ReadRequest.linearizable(items.get(item).key()), millis, exchange.guarded(outcome -> {
                            response.read(item, outcome);
                            next();
                        }));
                return;
            }
            response.read(item, TIMED_OUT);
        }
    }
}
