package io.quorate.server.redis.execution;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Condition;
import io.quorate.api.ItemResult;
import io.quorate.api.Outcome;
import io.quorate.api.Problem;
import io.quorate.api.Revision;
import io.quorate.api.WriteRequest;
import io.quorate.core.wire.ItemResultsV1;
import io.quorate.server.redis.protocol.Errors;
import io.quorate.server.redis.protocol.Reply;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;

/**
 * Executes operations on one partition atomically, in a single log entry.
 *
 * <p>If every operation has a direct form, the leader evaluates them in one write. Otherwise optimistic concurrency
 * control applies: the keys are read, the operations are evaluated locally on a {@link WriteBuffer}, and the result is
 * written if no key has changed. Conflicts are retried with backoff, for up to {@link #MAX_ATTEMPTS} attempts.
 */
public final class Execution {
    public static final int MAX_ATTEMPTS = 24;

    private static final int IMMEDIATE_ATTEMPTS = 2;
    private static final int MAX_BACKOFF_MILLIS = 32;

    public sealed interface Result {
        /** All operations were executed; has one reply for each. */
        record Done(List<Reply> replies) implements Result {}

        /** A watched key changed, so nothing was executed. */
        record WatchedKeyChanged() implements Result {}

        /** Nothing was executed, or the outcome is unknown. */
        record Failed(Reply.Failure why) implements Result {}
    }

    /** The operations to execute, and what they depend on. */
    public record Plan(
            List<KeyOperation> operations, Map<Bytes, Revision> watched, ReadBudget budget, AckTracker ackTracker) {
        static Plan of(KeyOperation operation, ReadBudget budget, AckTracker ackTracker) {
            return new Plan(List.of(operation), Map.of(), budget, ackTracker);
        }
    }

    private final Cluster cluster;
    private final int partition;
    private final Plan plan;
    private final Consumer<Result> callback;
    private int attempts;
    private long readBytes;

    public Execution(Cluster cluster, int partition, Plan plan, Consumer<Result> callback) {
        this.cluster = cluster;
        this.partition = partition;
        this.plan = plan;
        this.callback = callback;
    }

    public void start() {
        Optional<WriteRequest> direct = direct();
        if (direct.isPresent()) {
            cluster.write(direct.get(), outcome -> handleDirectOutcome(direct.get(), outcome));
        } else {
            read();
        }
    }

    /** A failed condition aborts the whole write, so a conditional operation is sent directly only if it is alone. */
    private Optional<WriteRequest> direct() {
        List<KeyOperation> operations = plan.operations();
        List<Command> commands = new ArrayList<>();
        for (KeyOperation each : operations) {
            Optional<KeyOperation.Direct> direct = each.direct()
                    .filter(form -> form.onConditionFailed().isEmpty()
                            || (operations.size() == 1 && plan.watched().isEmpty()));
            if (direct.isEmpty()) {
                return Optional.empty();
            }
            commands.addAll(direct.get().commands());
        }
        List<Command> all = new ArrayList<>();
        plan.watched().forEach((key, revision) -> all.add(new Command.Get(key, condition(revision))));
        all.addAll(commands);
        return all.isEmpty() || all.size() > WriteRequest.MAX_COMMANDS
                ? Optional.empty()
                : Optional.of(new WriteRequest(all, Optional.empty()));
    }

    private static Condition condition(Revision revision) {
        return revision.equals(Revision.NONE) ? new Condition.Absent() : new Condition.AnyOf(List.of(revision));
    }

    private void handleDirectOutcome(WriteRequest request, Outcome outcome) {
        switch (outcome) {
            case Outcome.Applied applied -> {
                plan.ackTracker().applied(partition, request.key(), applied);
                done(request, applied);
            }
            case Outcome.ConditionFailed(Revision _, int item) -> conditionFailed(item);
            case Outcome.NotApplied(Problem problem, String detail) -> {
                if (problem == Problem.NOT_AN_INTEGER || problem == Problem.VALUE_TOO_LARGE) {
                    read();
                } else {
                    failed(Errors.of(problem, detail));
                }
            }
            case Outcome.Unknown unknown -> failed(Errors.of(unknown));
        }
    }

    private void conditionFailed(int item) {
        if (item < plan.watched().size()) {
            callback.accept(new Result.WatchedKeyChanged());
            return;
        }
        plan.operations()
                .getFirst()
                .direct()
                .flatMap(KeyOperation.Direct::onConditionFailed)
                .ifPresentOrElse(reply -> callback.accept(new Result.Done(List.of(reply))), this::read);
    }

    private void done(WriteRequest request, Outcome.Applied applied) {
        List<ItemResult> results = ItemResultsV1.of(request, applied);
        int from = plan.watched().size();
        List<Reply> replies = new ArrayList<>();
        for (KeyOperation each : plan.operations()) {
            KeyOperation.Direct direct = each.direct().orElseThrow();
            int to = from + direct.commands().size();
            replies.add(direct.replyBuilder().of(results.subList(from, to)));
            from = to;
        }
        callback.accept(new Result.Done(replies));
    }

    private void read() {
        attempts++;
        Set<Bytes> keys = new LinkedHashSet<>(plan.watched().keySet());
        plan.operations().forEach(each -> keys.addAll(each.keys()));
        if (keys.size() > WriteRequest.MAX_COMMANDS) {
            failed(Errors.failure("ERR a transaction is about at most " + WriteRequest.MAX_COMMANDS + " keys"));
            return;
        }
        new KeyReads(cluster, List.copyOf(keys), plan.budget(), this::evaluate).start();
    }

    private void evaluate(KeyReads.Result result) {
        switch (result) {
            case KeyReads.Result.Failed(Reply.Failure why) -> failed(why);
            case KeyReads.Result.Seen(var records, boolean isSnapshot) -> {
                WriteBuffer buffer = new WriteBuffer(records, cluster.nowMillis());
                readBytes = buffer.readBytes();
                if (hasChanged(buffer)) {
                    callback.accept(new Result.WatchedKeyChanged());
                    return;
                }
                List<Reply> replies = new ArrayList<>(plan.operations().size());
                plan.operations().forEach(each -> replies.add(each.evaluation().on(buffer)));
                if (buffer.isChanged() || !isSnapshot) {
                    write(buffer, replies);
                } else {
                    callback.accept(new Result.Done(replies));
                }
            }
        }
    }

    /** Whether a watched key has changed. */
    private boolean hasChanged(WriteBuffer buffer) {
        return !plan.watched().isEmpty()
                && plan.watched().entrySet().stream()
                        .anyMatch(each -> !buffer.revision(each.getKey()).equals(each.getValue()));
    }

    private void write(WriteBuffer buffer, List<Reply> replies) {
        WriteRequest request = new WriteRequest(buffer.commands(), Optional.empty());
        cluster.write(request, outcome -> {
            switch (outcome) {
                case Outcome.Applied applied -> {
                    plan.ackTracker().applied(partition, request.key(), applied);
                    callback.accept(new Result.Done(replies));
                }
                case Outcome.ConditionFailed _ -> retry();
                case Outcome.NotApplied(Problem problem, String detail) -> failed(Errors.of(problem, detail));
                case Outcome.Unknown unknown -> failed(Errors.of(unknown));
            }
        });
    }

    private void retry() {
        plan.budget().release(readBytes);
        if (attempts >= MAX_ATTEMPTS) {
            failed(Errors.failure(Errors.CONTENDED));
        } else if (attempts < IMMEDIATE_ATTEMPTS) {
            read();
        } else {
            int longest = Math.min(MAX_BACKOFF_MILLIS, 1 << Math.min(attempts, 5));
            cluster.after(1 + ThreadLocalRandom.current().nextInt(longest), this::read);
        }
    }

    private void failed(Reply.Failure why) {
        callback.accept(new Result.Failed(why));
    }
}
