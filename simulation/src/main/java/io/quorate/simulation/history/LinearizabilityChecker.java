package io.quorate.simulation.history;

import io.quorate.simulation.history.Verdict.Linearizable;
import io.quorate.simulation.history.Verdict.NotLinearizable;
import io.quorate.simulation.history.Verdict.Undecided;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Checks whether a history is linearizable: whether some order of all operations that respects real time explains every
 * response.
 *
 * <p>The algorithm is from J. Wing and C. Gong, "Testing and Verifying Concurrent Objects" (1993), with the memoization
 * of G. Lowe, "Testing for Linearizability" (2017) and the linked list that both use. As in A. Athalye's Porcupine,
 * keys are checked separately: a history is linearizable if the history of each key is (Herlihy and Wing 1990).
 *
 * <p>Writes that were definitely not applied are ignored, so reading such a value is a violation. A write with an
 * unknown outcome may take effect at any time after its start, or never. Revisions increase with every version of a
 * key.
 *
 * <p>Instances are stateless and thread-safe.
 */
public final class LinearizabilityChecker {
    /** The default number of placements to try per key before giving up. */
    public static final long DEFAULT_MAX_STEPS = 2_000_000;

    private final long maxStepsPerKey;

    /**
     * @param maxStepsPerKey placements to try per key, positive; each may retain about 300 bytes until the key is done
     */
    public LinearizabilityChecker(long maxStepsPerKey) {
        if (maxStepsPerKey <= 0) {
            throw new IllegalArgumentException("maxStepsPerKey must be positive: " + maxStepsPerKey);
        }
        this.maxStepsPerKey = maxStepsPerKey;
    }

    /** Checks all keys. A violation takes precedence over an undecided key. */
    public Verdict check(History history) {
        Optional<Verdict> undecided = Optional.empty();
        for (Map.Entry<String, List<Operation>> key : history.byKey().entrySet()) {
            KeySearch search = search(key.getValue());
            switch (search.run()) {
                case FOUND -> {}
                case NONE -> {
                    return explain(key.getKey(), key.getValue());
                }
                case ABORTED ->
                    undecided = undecided.or(() -> Optional.of(new Undecided(key.getKey(), search.steps())));
            }
        }
        return undecided.orElseGet(Linearizable::new);
    }

    /** Returns a linearization of one key's operations up to the given time, or an empty list if none is found. */
    public List<Operation> order(List<Operation> operations, long upToNanos) {
        KeySearch search = search(upTo(upToNanos, operations));
        return search.run() == KeySearch.End.FOUND ? search.order() : List.of();
    }

    private KeySearch search(List<Operation> operations) {
        return new KeySearch(new KeyHistory(operations), maxStepsPerKey);
    }

    /** Finds the first offending response by binary search: every prefix of a linearizable history is linearizable. */
    private NotLinearizable explain(String key, List<Operation> operations) {
        long[] ends = operations.stream()
                .filter(Operation::isCompleted)
                .mapToLong(Operation::endNanos)
                .sorted()
                .distinct()
                .toArray();
        int from = 0;
        int to = ends.length - 1;
        while (from < to) {
            int middle = (from + to) >>> 1;
            if (search(upTo(ends[middle], operations)).run() == KeySearch.End.NONE) {
                to = middle;
            } else {
                from = middle + 1;
            }
        }
        KeySearch search = search(upTo(ends[to], operations));
        search.run();
        return new NotLinearizable(
                key, ends[to], search.longestPrefix(), search.reached().toString(), search.stuck());
    }

    /** Returns the history as of the given time. Writes that were not applied count as such from the start. */
    private static List<Operation> upTo(long nanos, List<Operation> operations) {
        return operations.stream()
                .filter(operation -> operation.startNanos() <= nanos)
                .map(operation -> operation.endNanos() <= nanos || !operation.isCompleted()
                        ? operation
                        : operation.withResult(Operation.NEVER, new Result.Unknown()))
                .toList();
    }
}
