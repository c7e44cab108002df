package io.quorate.client.protocol;

import io.quorate.api.Command;
import io.quorate.api.Problem;
import io.quorate.api.Revision;
import io.quorate.client.AtomicResult;
import io.quorate.client.AtomicResult.Done;
import io.quorate.client.ReadResult;
import io.quorate.client.Refusal;
import io.quorate.client.WriteResult;
import io.quorate.client.WriteResult.Copies;
import io.quorate.client.http.Header;
import io.quorate.client.http.WireReply;
import io.quorate.client.http.WireRequest;
import io.quorate.client.json.Json;
import io.quorate.client.protocol.WriteReply.Final;
import io.quorate.client.protocol.WriteReply.InDoubt;
import io.quorate.client.protocol.WriteReply.Rejected;
import io.quorate.client.protocol.WriteReply.SessionExpired;
import io.quorate.client.transaction.CommitResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.Supplier;

/** Parses the responses to writes. */
public final class WriteReplies {
    private static final WriteReply<AtomicResult> MALFORMED = new InDoubt<>("the response to the batch is malformed");
    private static final String NO_REVISION = "the response contains no revision";
    private static final String APPLIED = "applied";

    private WriteReplies() {}

    public static WriteReply<WriteResult> single(WireRequest request, WireReply.Response response) {
        if (!response.isSuccess()) {
            return result(response.json(), Optional.of(ProblemBody.of(response)), response.revision());
        }
        boolean existed = request.method().equals("DELETE")
                ? response.header(Header.EXISTED).filter("true"::equals).isPresent()
                : response.status() == 200;
        return applied(response.json(), response.revision(), existed);
    }

    /** Whether the write was applied, but on fewer replicas than requested. */
    private static boolean isApplied(ProblemBody problem) {
        return problem.refusal().is(Problem.TOO_FEW_ACKS) && problem.outcome().equals(APPLIED);
    }

    private static WriteReply<WriteResult> applied(Json body, Optional<Revision> revision, boolean existed) {
        return revision.isEmpty()
                ? new InDoubt<>(NO_REVISION)
                : new Final<>(new WriteResult.Applied(
                        revision.get(), existed, sum(body), copies(body), ExplanationReader.read(body)));
    }

    /** Parses the result of a write in a batch. */
    public static WriteReply<WriteResult> item(Json item) {
        return result(item, ProblemBody.of(item), Optional.empty());
    }

    /** @param inHeaders the revision, unless the body has it */
    private static WriteReply<WriteResult> result(
            Json body, Optional<ProblemBody> problem, Optional<Revision> inHeaders) {
        Optional<Revision> revision =
                body.text("revision").flatMap(Revision::parse).or(() -> inHeaders);
        return problem.isEmpty() || isApplied(problem.get())
                ? applied(body, revision, body.bool("existed").orElse(false))
                : fromProblem(
                        problem.get(),
                        () -> new WriteResult.ConditionFailed(revision.orElse(Revision.NONE)),
                        WriteResult.NotApplied::new);
    }

    /**
     * Parses the response to an atomic batch.
     *
     * @param nowMillis the local time, in milliseconds since 1970
     */
    public static WriteReply<AtomicResult> atomic(List<Command> commands, long nowMillis, WireReply.Response response) {
        Json body = response.json();
        ProblemBody problem = ProblemBody.of(response);
        if (!response.isSuccess() && !isApplied(problem)) {
            int item = count(body, "item");
            return fromProblem(
                    problem,
                    () -> new AtomicResult.ConditionFailed(
                            item, response.revision().orElse(Revision.NONE)),
                    AtomicResult.NotApplied::new);
        }
        List<Json> items = body.elements("items");
        if (items.size() != commands.size()) {
            return MALFORMED;
        }
        List<Done> done = new ArrayList<>();
        for (int i = 0; i < items.size(); i++) {
            done.add(done(commands.get(i), items.get(i), nowMillis));
        }
        return response.revision()
                .<WriteReply<AtomicResult>>map(
                        revision -> new Final<>(new AtomicResult.Applied(revision, done, copies(body))))
                .orElse(MALFORMED);
    }

    /** Parses the response to an atomic batch whose keys may be in several partitions. */
    public static WriteReply<CommitResult> commit(List<Command> commands, long nowMillis, WireReply.Response response) {
        return atomic(commands, nowMillis, response).map(result -> {
            if (result instanceof AtomicResult.ConditionFailed failed) {
                return new CommitResult.ConditionFailed(failed.item(), failed.current());
            }
            return result instanceof AtomicResult.NotApplied refused
                    ? new CommitResult.NotApplied(refused.why())
                    : committed(commands, result.orThrow(), response.json().elements("items"));
        });
    }

    /** Within one partition, the writes have the revision of the batch instead of their own. */
    private static CommitResult committed(List<Command> commands, AtomicResult.Applied batch, List<Json> items) {
        List<CommitResult.Item> results = new ArrayList<>();
        for (int i = 0; i < commands.size(); i++) {
            Done done = batch.items().get(i);
            Revision revision = commands.get(i) instanceof Command.Get
                    ? done.found().map(ReadResult.Found::revision).orElse(Revision.NONE)
                    : items.get(i).text("revision").flatMap(Revision::parse).orElse(batch.revision());
            results.add(
                    new CommitResult.Item(commands.get(i).key(), revision, done.existed(), done.sum(), done.found()));
        }
        return new CommitResult.Applied(results, batch.copies());
    }

    private static Done done(Command command, Json item, long nowMillis) {
        boolean existed = item.bool("existed").orElse(false);
        return command instanceof Command.Get
                ? new Done(
                        existed, OptionalLong.empty(), existed ? ReadReplies.found(item, nowMillis) : Optional.empty())
                : new Done(existed, sum(item));
    }

    /**
     * Interprets an error. A failed condition and a TTL change on a missing key are final, because the cluster records
     * them. Any other error applies only to this attempt.
     */
    private static <T> WriteReply<T> fromProblem(
            ProblemBody problem, Supplier<T> conditionFailed, Function<Refusal, T> notApplied) {
        Refusal why = problem.refusal();
        if (!problem.outcome().equals(ProblemBody.NOT_APPLIED)) {
            return why.is(Problem.SESSION_ENDED) ? new SessionExpired<>(why.detail()) : new InDoubt<>(why.detail());
        }
        if (why.is(Problem.CONDITION_FAILED)) {
            return new Final<>(conditionFailed.get());
        }
        return why.is(Problem.KEY_NOT_FOUND) ? new Final<>(notApplied.apply(why)) : new Rejected<>(why);
    }

    private static OptionalLong sum(Json body) {
        Optional<String> digits = body.text("value");
        try {
            return digits.isPresent() ? OptionalLong.of(Long.parseLong(digits.get())) : OptionalLong.empty();
        } catch (NumberFormatException notAnInteger) {
            return OptionalLong.empty();
        }
    }

    private static Optional<Copies> copies(Json body) {
        int acks = count(body, "acks");
        int replicas = count(body, "replicas");
        int quorum = count(body, "quorum");
        return replicas > 0 && quorum > 0 ? Optional.of(new Copies(acks, replicas, quorum)) : Optional.empty();
    }

    private static int count(Json body, String name) {
        return (int) Math.max(0, Math.min(Integer.MAX_VALUE, body.number(name).orElse(0)));
    }
}
