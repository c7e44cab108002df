package io.quorate.client.recipe;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Revision;
import io.quorate.client.WriteOptions;
import io.quorate.client.call.CallRunner;
import io.quorate.client.call.ClientCalls;
import io.quorate.client.call.ClientSettings;
import io.quorate.client.timing.Backoff;
import io.quorate.client.timing.CallTiming;
import io.quorate.client.timing.Deadline;
import io.quorate.client.transaction.CommitResult;
import io.quorate.client.transaction.Transaction;
import io.quorate.client.transaction.TransactionResult;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Runs transactions with optimistic concurrency control (Kung and Robinson, 1981): the function reads without locks, and
 * one atomic batch validates its reads and applies its writes. Thread-safe.
 */
public final class Transactions {
    private static final Backoff CONFLICTS = new Backoff(2, 100);

    private final CallRunner runner;
    private final CallTiming timing;
    private final ClientSettings settings;

    public Transactions(CallRunner runner, CallTiming timing, ClientSettings settings) {
        this.runner = runner;
        this.timing = timing;
        this.settings = settings;
    }

    /** Returns the same for the keys of another database. */
    public Transactions with(CallRunner other) {
        return new Transactions(other, timing, settings);
    }

    /** Runs the function until an attempt has no conflict, or the client's deadline or limit of attempts is reached. */
    public <T extends @Nullable Object> TransactionResult<T> run(Function<Transaction, T> function) {
        runner.requireOpen();
        Deadline deadline = Deadline.in(settings.deadline(), timing.nanoTime());
        for (int attempt = 1; ; attempt++) {
            TransactionResult<T> result = attempt(function, attempt);
            if (!(result instanceof TransactionResult.Conflict<T>)
                    || attempt == settings.maxAttempts()
                    || !pause(CONFLICTS.pauseMillis(attempt, 0, timing.random()), deadline)) {
                return result;
            }
        }
    }

    private boolean pause(long millis, Deadline deadline) {
        try {
            return millis < deadline.remainingMillis(timing.nanoTime()) && timing.pause(millis);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private <T extends @Nullable Object> TransactionResult<T> attempt(Function<Transaction, T> function, int attempt) {
        BufferedTransaction transaction = new BufferedTransaction(runner);
        T value;
        try {
            value = function.apply(transaction);
        } catch (Throwable thrown) {
            // The cause may be reads of different states, which no serial execution would have seen together.
            transaction.rollBack();
            CommitResult validation = commit(transaction, transaction.commands());
            if (validation instanceof CommitResult.Applied) {
                throw thrown;
            }
            return failure(validation, attempt);
        } finally {
            transaction.end();
        }
        List<Command> commands = transaction.commands();
        CommitResult result = commit(transaction, commands);
        if (result instanceof CommitResult.Applied applied) {
            return new TransactionResult.Committed<T>(value, revisions(commands, applied));
        }
        return result instanceof CommitResult.Unknown unknown
                ? new TransactionResult.Unknown<T>(value, commands, unknown)
                : failure(result, attempt);
    }

    private CommitResult commit(BufferedTransaction transaction, List<Command> commands) {
        if (transaction.failedRead().isPresent()) {
            return new CommitResult.NotApplied(transaction.failedRead().get());
        }
        return commands.isEmpty()
                ? new CommitResult.Applied(List.of(), Optional.empty())
                : runner.call(ClientCalls.commit(commands, WriteOptions.defaults()));
    }

    private static <T extends @Nullable Object> TransactionResult<T> failure(CommitResult result, int attempt) {
        return result instanceof CommitResult.NotApplied refused
                ? new TransactionResult.NotApplied<T>(refused.why())
                : new TransactionResult.Conflict<T>(attempt);
    }

    private static Map<Bytes, Revision> revisions(List<Command> commands, CommitResult.Applied applied) {
        return IntStream.range(0, commands.size())
                .filter(i -> !(commands.get(i) instanceof Command.Get))
                .mapToObj(applied.items()::get)
                .collect(Collectors.toMap(CommitResult.Item::key, CommitResult.Item::revision));
    }
}
