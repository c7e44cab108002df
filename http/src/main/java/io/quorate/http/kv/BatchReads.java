package io.quorate.http.kv;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Problem;
import io.quorate.api.ReadOutcome;
import io.quorate.api.ReadRequest;
import io.quorate.core.scan.FanOut;
import io.quorate.http.exchange.DatabaseHints;
import io.quorate.http.exchange.WorkerCalls;
import io.quorate.http.message.ProblemException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Executes the reads of a non-atomic batch under one shared deadline. Concurrency is limited so that the values in
 * flight cannot exceed the response size limit.
 */
record BatchReads(DatabaseHints hints, List<Command> items, BatchResponse response) {
    private static final int MAX_IN_FLIGHT = 4;

    /** No further read starts once the client has disconnected. */
    void start() {
        WorkerCalls calls = hints.calls();
        long deadlineNanos =
                calls.nanos() + TimeUnit.MILLISECONDS.toNanos(calls.settings().requestTimeoutMillis());
        Stream<Integer> reads = IntStream.range(0, items.size())
                .filter(item -> items.get(item) instanceof Command.Get)
                .boxed();
        FanOut.run(
                reads.takeWhile(_ -> !calls.isAbandoned()),
                MAX_IN_FLIGHT,
                (item, done) -> read(item, TimeUnit.NANOSECONDS.toMillis(deadlineNanos - calls.nanos()), done),
                () -> {});
    }

    private void read(int item, long millis, Runnable done) {
        Bytes key = items.get(item).key();
        Consumer<ProblemException> notRead = rejection -> {
            response.notRead(item, rejection);
            done.run();
        };
        if (millis <= 0) {
            notRead.accept(
                    ProblemException.of(Problem.DEADLINE, "earlier reads in the batch used up the request timeout"));
            return;
        }
        hints.calls().read(ReadRequest.linearizable(key), millis, outcome -> {
            switch (outcome) {
                case ReadOutcome.Missing _ -> hints.keyNotFound(key, notRead);
                case ReadOutcome.NotServed(Problem problem, String detail) ->
                    notRead.accept(ProblemException.of(problem, detail));
                case ReadOutcome.Found found -> {
                    response.found(item, found.record());
                    done.run();
                }
            }
        });
    }
}
