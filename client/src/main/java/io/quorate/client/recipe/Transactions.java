package io.quorate.client.recipe;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Revision;
import io.quorate.client.WriteOptions;
import io.quorate.client.call.ClientCalls;
import io.quorate.client.timing.Backoff;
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
public record Transactions(ClientCalls calls) {
    private static final Backoff CONFLICTS = new Backoff(2, 100);

    /** Runs the function until an attempt has no conflict, or the client's deadline or limit of attempts is reached. */
    public <T extends @Nullable Object> TransactionResult<T> run(Function<Transaction, T> function) {
        calls.runner().requireOpen();
        Deadline deadline = calls.runner().deadline();
        for (int attempt = 1; ; attempt++) {
            TransactionResult<T> result = attempt(function, attempt);
            if (!(result instanceof TransactionResult.Conflict<T>)
                    || attempt == calls.runner().settings().maxAttempts()
                    || !pause(
                            CONFLICTS.pauseMillis(
                                    attempt, 0, calls.runner().timing().random()),
                            deadline)) {
                return result;
            }
        }
    }

    private boolean pause(long millis, Deadline deadline) {
        try {
            return millis < deadline.remainingMillis(calls.runner().timing().nanoTime())
                    && calls.runner().timing().pause(millis);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private <T extends @Nullable Object> TransactionResult<T> attempt(Function<Transaction, T> function, int attempt) {
        BufferedTransaction transaction = new BufferedTransaction(calls);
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
                : calls.commit(commands, WriteOptions.defaults()).run();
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
