package io.quorate.core.controller.state;

import io.quorate.core.cluster.Software;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * A change of the group of controllers, by their ids.
 *
 * <p>One member comes or goes at a time, so that every majority before meets every majority after. D. Ongaro:
 * "Consensus: Bridging Theory and Practice", 2014, section 4.1.
 */
public record GroupChange(Set<String> before, Set<String> after) {
    /** The level from which a group changes. */
    public static final int LEVEL = 3;

    /** The most controllers of a group: five, and one that is about to replace another. */
    public static final int MAX_CONTROLLERS = 6;

    public GroupChange {
        before = Collections.unmodifiableSet(new TreeSet<>(before));
        after = Collections.unmodifiableSet(new TreeSet<>(after));
    }

    /**
     * Why the change may not be made now, in one line; empty if it may. The caller checks that every node that
     * stays supports {@link #LEVEL}.
     *
     * @param software what the controllers run, the new one included; one that does not answer is absent or {@link
     *     Software#UNKNOWN}
     */
    public Optional<String> problem(int clusterLevel, Map<String, Software> software) {
        List<String> joining = without(after, before);
        if (joining.size() + without(before, after).size() != 1) {
            return Optional.of("exactly one controller joins or leaves at a time");
        }
        if (after.isEmpty() || (after.size() > MAX_CONTROLLERS && !joining.isEmpty())) {
            return Optional.of("a group has 1 to " + MAX_CONTROLLERS + " controllers, not " + after.size());
        }
        for (String id : joining) {
            Software runs = software.getOrDefault(id, Software.UNKNOWN);
            if (runs.equals(Software.UNKNOWN)) {
                return Optional.of("controller " + id + " does not answer: start it first");
            }
            if (runs.level() < Math.max(clusterLevel, LEVEL)) {
                return Optional.of("controller " + id + " runs release " + runs.version()
                        + ", which cannot read what the cluster writes: start it with the release of the others");
            }
        }
        return lackOfMajority(software);
    }

    private Optional<String> lackOfMajority(Map<String, Software> software) {
        List<String> unreachable = after.stream()
                .filter(id -> software.getOrDefault(id, Software.UNKNOWN).equals(Software.UNKNOWN))
                .sorted()
                .toList();
        return 2 * unreachable.size() < after.size()
                ? Optional.empty()
                : Optional.of("no majority of the " + after.size() + " controllers would be there: start or remove "
                        + String.join(", ", unreachable) + " first");
    }

    private static List<String> without(Set<String> all, Set<String> some) {
        return all.stream().filter(id -> !some.contains(id)).toList();
    }
}
