package io.quorate.acceptance.torture.client;

import java.util.List;

/**
 * The result of a linearizability check.
 *
 * @param keys the number of keys in the history
 * @param calls the number of operations
 * @param violations an explanation for each key whose history is not linearizable
 * @param undecided the keys for which the checker reached its step limit
 */
public record HistoryVerdict(int keys, long calls, List<String> violations, List<String> undecided) {

    public String summary() {
        return "%d calls, %d keys, %d not linearizable, %d undecided"
                .formatted(calls, keys, violations.size(), undecided.size());
    }
}
