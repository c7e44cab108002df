package io.quorate.simulation.recording;

import io.quorate.simulation.history.Call;
import io.quorate.simulation.history.History;
import io.quorate.simulation.history.LinearizabilityChecker;
import io.quorate.simulation.history.Operation;
import io.quorate.simulation.history.Result;
import io.quorate.simulation.history.Verdict;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The result of checking a recording, usable at any point of its playback.
 *
 * @param order a linearization of the calls before the violation; each prefix is valid too
 * @param undecided whether the checker reached its step limit
 * @param breach the first violation, if any. This name and {@code words} are members of the JSON that the lab serves
 */
public record CheckResult(List<Long> order, boolean undecided, Optional<FirstViolation> breach) {
    private static final LinearizabilityChecker CHECKER = new LinearizabilityChecker(200_000);
    private static final int WRITES_SHOWN = 2;

    /**
     * The first violation.
     *
     * @param words its description
     * @param before the last calls of the valid prefix
     * @param stuck the calls that cannot follow them
     */
    public record FirstViolation(double at, String words, List<Long> before, List<Long> stuck) {}

    /** Checks the calls on one key. Their times are nanoseconds since the start of the recording. */
    public static CheckResult of(List<Operation> calls) {
        return switch (CHECKER.check(new History(calls))) {
            case Verdict.Linearizable _ ->
                new CheckResult(ids(CHECKER.order(calls, Long.MAX_VALUE)), false, Optional.empty());
            case Verdict.Undecided _ -> new CheckResult(List.of(), true, Optional.empty());
            case Verdict.NotLinearizable violation ->
                new CheckResult(
                        ids(CHECKER.order(calls, violation.upToNanos() - 1)),
                        false,
                        Optional.of(firstViolation(violation)));
        };
    }

    private static FirstViolation firstViolation(Verdict.NotLinearizable violation) {
        List<Operation> writes = violation.prefix().stream()
                .filter(each -> !(each.call() instanceof Call.Read))
                .toList();
        Set<Operation> before =
                new LinkedHashSet<>(writes.subList(Math.max(0, writes.size() - WRITES_SHOWN), writes.size()));
        violation.prefix().reversed().stream().findFirst().ifPresent(before::add);
        Operation offending = violation.stuck().getFirst();
        // Name what the response contradicts: the last write or, if its outcome is unknown, the read that saw it.
        String description = Stream.concat(
                        writes.reversed().stream().limit(1),
                        violation.prefix().reversed().stream().limit(1))
                .filter(each -> each.endNanos() < offending.startNanos() && !(each.result() instanceof Result.Unknown))
                .findFirst()
                .map(last -> describe(last) + ", then " + describe(offending)
                        + (last.call() instanceof Call.Read ? ". No write explains the change." : "."))
                .orElse(describe(offending) + ", which no order of the calls explains.");
        return new FirstViolation(violation.upToNanos() / 1e6, description, ids(before), ids(violation.stuck()));
    }

    private static String describe(Operation call) {
        String response = Captions.response(call.key(), call.result()).text();
        return call.client()
                + switch (call.call()) {
                    case Call.Put put -> " acknowledged " + call.key() + "=" + put.value();
                    case Call.Add add -> " added " + add.amount() + " and got " + response;
                    default -> " returned " + response;
                };
    }

    private static List<Long> ids(Collection<Operation> calls) {
        return calls.stream().map(Operation::id).toList();
    }
}
