package io.quorate.core.replica.lead.redis;

import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.AtomicCommand;
import io.quorate.core.redis.CommandEngine;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.redis.Reply;
import io.quorate.core.replica.context.WorkerContext;
import io.quorate.core.replica.evaluation.CommandEvaluator;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Joins the consecutive commands of a request that add elements to one collection. Such a <em>run</em> is evaluated as a
 * transaction, so that the key and the upper pages are read and changed once (ADR 42). If it is not logged, for another
 * reason than a load, the rest of the request runs one by one.
 */
final class CommandRuns {

    /** With these limits, a run rarely exceeds a short budget. */
    private static final int MAX_COMMANDS = 128;

    private static final long MAX_BYTES = 32 << 10;

    private final WorkerContext context;
    private final List<AtomicCommand> commands;
    private boolean isEnabled;

    /** Whether the last result of {@link #next} is a run that has been neither logged nor postponed for a load. */
    private boolean isOpen;

    /** @param mayJoin false if the request spans partitions */
    CommandRuns(WorkerContext context, RedisBatch request, boolean mayJoin) {
        this.context = context;
        this.commands = request.atomicCommands();
        this.isEnabled = request.attempt().isPresent() && mayJoin;
    }

    /** Returns the run that starts at a position, or else the atomic command there. */
    AtomicCommand next(int start) {
        isEnabled &= !isOpen;
        isOpen = isEnabled && continuesRun(start, start + 1) && continuesRun(start, start);
        if (!isOpen) {
            return commands.get(start);
        }
        List<Arguments> run = new ArrayList<>();
        for (long bytes = 0;
                run.size() < MAX_COMMANDS && bytes < MAX_BYTES && continuesRun(start, start + run.size());
                bytes += run.getLast().bytes()) {
            run.add((Arguments) commands.get(start + run.size()));
        }
        return AtomicCommand.transaction(run, Map.of());
    }

    private boolean continuesRun(int start, int position) {
        return position < commands.size()
                && commands.get(start) instanceof Arguments first
                && commands.get(position) instanceof Arguments command
                && Math.min(first.count(), command.count()) > 1
                && command.at(1).equals(first.at(1))
                && command.bytes() < MAX_BYTES / 2
                && addsElements(command)
                && command.at(0).equals(first.at(0))
                && !context.redis().isLarge(command);
    }

    private boolean addsElements(Arguments command) {
        CommandEngine.Signature signature = context.commands.signature(command);
        return signature != null && signature.addsElements(command);
    }

    boolean isOpen() {
        return isOpen;
    }

    /** Returns whether a result counts. The refusal of a run that is done also holds for its first command. */
    boolean accepts(CommandEvaluator.Result result) {
        isOpen &= !(result instanceof CommandEvaluator.NeedsLoad);
        return !isOpen || result instanceof CommandEvaluator.Done;
    }

    /** Returns the reply to each command of what is about to be logged. */
    List<Reply> close(Reply reply) {
        List<Reply> replies = isOpen ? ((Reply.Array) reply).items() : List.of(reply);
        isOpen = false;
        return replies;
    }
}
