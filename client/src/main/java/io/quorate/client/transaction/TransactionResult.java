package io.quorate.client.transaction;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Problem;
import io.quorate.api.Revision;
import io.quorate.client.QuorateException;
import io.quorate.client.Refusal;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The outcome of a transaction, as far as it was known by the deadline.
 *
 * @param <T> the type that the transaction's function returns
 */
@SuppressWarnings("exports") // Applications do not need JSpecify.
public sealed interface TransactionResult<T extends @Nullable Object> {
    /**
     * Returns what the function returned, if the transaction was committed.
     *
     * @throws QuorateException otherwise; {@link QuorateException.OutcomeUnknown} if it may have been committed
     */
    T orThrow();

    /**
     * The transaction was committed exactly once.
     *
     * @param <T> the type of the value
     * @param value what the last run of the function returned
     * @param revisions the revision of each key that the transaction wrote
     */
    record Committed<T extends @Nullable Object>(T value, Map<Bytes, Revision> revisions)
            implements TransactionResult<T> {
        public Committed {
            revisions = Map.copyOf(revisions);
        }

        @Override
        public T orThrow() {
            return value;
        }
    }

    /**
     * In every attempt, another client changed a key that the function had read. Nothing was written.
     *
     * @param <T> the type that the function returns
     * @param attempts how often the function ran
     */
    record Conflict<T extends @Nullable Object>(int attempts) implements TransactionResult<T> {
        @Override
        public T orThrow() {
            String detail = "The transaction had a conflict in each of " + attempts + " attempts; nothing was written.";
            throw new QuorateException(new Refusal(Problem.CONDITION_FAILED.type(), true, detail));
        }
    }

    /**
     * A read or the commit failed. Nothing was written.
     *
     * @param <T> the type that the function returns
     * @param why the most recent error
     */
    record NotApplied<T extends @Nullable Object>(Refusal why) implements TransactionResult<T> {
        @Override
        public T orThrow() {
            throw new QuorateException(why);
        }
    }

    /**
     * The whole transaction may have been committed, or may still be. Within a minute, {@code
     * client.commit(commands, outcome)} resolves it.
     *
     * @param <T> the type of the value
     * @param value what the function returned; valid only if the transaction turns out to be committed
     * @param commands the atomic batch that was sent
     * @param outcome the result of that batch
     */
    record Unknown<T extends @Nullable Object>(T value, List<Command> commands, CommitResult.Unknown outcome)
            implements TransactionResult<T> {
        public Unknown {
            commands = List.copyOf(commands);
        }

        @Override
        public T orThrow() {
            throw new QuorateException.OutcomeUnknown(outcome.detail());
        }
    }
}
