package io.quorate.core.replica.evaluation;

import io.quorate.core.redis.AtomicCommand;
import io.quorate.core.redis.Budget;
import io.quorate.core.redis.ChangeSet;
import io.quorate.core.redis.CommandEngine;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Keyspace;
import io.quorate.core.redis.PartitionView;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.redis.Reply;
import io.quorate.core.redis.SpaceUse;
import io.quorate.core.redis.UsedKey;
import java.util.List;
import java.util.Optional;

/**
 * Evaluates one Redis command, transaction or script at a time, on the event loop or in a long request. These differ only in
 * the view and the budget that they supply, and in the {@link ChangeSink} to which they pass the changes.
 */
public final class CommandEvaluator {

    /** The next atomic command of a request. The defaults are those of a long request, which reads a snapshot. */
    public interface Pending {
        RedisBatch request();

        AtomicCommand atomicCommand();

        Keyspace.Context context();

        CommandEngine.Scope scope();

        /** The reply if it has used a key outside its scope; empty if it can acquire the keys of other partitions. */
        Optional<Reply> misdirected();

        /** Whether it can run again with a larger budget. */
        default boolean mayBecomeLong() {
            return false;
        }

        /** How often it has waited for the store. */
        default int rounds() {
            return 0;
        }

        /** Whether it has used keys that it has not locked, or that a transaction has. */
        default boolean needsLocks(Keyspace keyspace) {
            return false;
        }

        /** Called when it has run, even if the reply will be discarded. */
        default void ran(Reply reply, Keyspace keyspace) {}
    }

    /** Only {@link Done} has an effect. */
    public sealed interface Result {}

    /** Load what the view has missed, and evaluate again. */
    public record NeedsLoad() implements Result {}

    /** Wait for the keys that were used, and evaluate again. */
    public record NeedsLocks() implements Result {}

    /** Evaluate again as a long request. */
    public record TooLarge() implements Result {}

    /** Evaluate again as a transaction across partitions. */
    public record NeedsTransaction() implements Result {}

    public record Failed(Reply reply) implements Result {}

    /** Log the changes, and reply. So that a command allocates no result, this is valid only until {@link #end}. */
    public final class Done implements Result {
        private Reply reply = Reply.NULL;

        public Reply reply() {
            return reply;
        }

        public ChangeSet changes() {
            return keyspace.changes();
        }

        public SpaceUse spaceUse() {
            return changes().storesValues() ? runner.spaceUse() : SpaceUse.NONE;
        }
    }

    private static final Failed PAGE_LOST = new Failed(Errors.failure(
            "ERR a page of a collection is missing; nothing was changed. Delete the key, or restore it from a backup"));

    private final Keyspace keyspace;
    private final CommandEngine.Runner runner;
    private final Done done = new Done();

    public CommandEvaluator(CommandEngine commands, Keyspace keyspace) {
        this.keyspace = keyspace;
        this.runner = commands.runner(keyspace);
    }

    /** Runs the command without changing the partition. Call {@link #end} before the next one. */
    public Result evaluate(Pending command, PartitionView view, Budget budget) {
        keyspace.begin(command.context(), view, budget);
        budget.mayBecomeLong(command.mayBecomeLong());
        done.reply = runner.run(command.atomicCommand(), command.scope());
        command.ran(done.reply, keyspace);
        if (runner.spansDatabases() && command.misdirected().isPresent()) {
            return new NeedsTransaction();
        }
        if (command.request().writes()) {
            keyspace.changes().complete(view, keyspace.context().events(), budget);
        }
        if (!hasStayedIn(command.scope()) && command.misdirected().isPresent()) {
            return new Failed(command.misdirected().get());
        }
        if (view.hasMisses()) {
            budget.admit(Budget.Usage.ROUNDS, command.rounds() + 1L);
        }
        if (budget.isSpent() && command.mayBecomeLong()) {
            return new TooLarge();
        }
        // What was missing or locked may be the cause of a failure.
        if (view.hasMisses()) {
            return new NeedsLoad();
        }
        if (command.needsLocks(keyspace)) {
            return new NeedsLocks();
        }
        if (budget.isExceeded()) {
            return new Failed(exceeded());
        }
        if (keyspace.changes().pages().hasMissed()) {
            return PAGE_LOST;
        }
        runner.reportLookups();
        return done;
    }

    /** Whether all keys that the atomic command has used are in its scope. One that it has found there needs no hash. */
    private boolean hasStayedIn(CommandEngine.Scope scope) {
        List<UsedKey> used = keyspace.changes().usedKeys;
        for (int index = 0; index < used.size(); index++) {
            UsedKey key = used.get(index);
            if (!key.isOnlyRead() && !scope.isInPartition().test(key.storedKey())) {
                return false;
            }
            if (!keyspace.context().database().isSharded()) {
                // Its other keys have the same hash tag.
                break;
            }
        }
        return true;
    }

    /** Counts that the budget has stopped the command for good, and returns its reply. */
    public Reply exceeded() {
        keyspace.context().environment().budgetExceeded();
        return keyspace.budget().failure();
    }

    /** Forgets the command and its result, and returns the work that it has cost the worker. */
    public long end() {
        long work = runner.work();
        done.reply = Reply.NULL;
        runner.end();
        return work;
    }
}
