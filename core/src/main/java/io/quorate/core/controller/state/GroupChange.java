package io.quorate.core.controller.state;

import io.quorate.core.cluster.Software;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * A membership change of the controller group, as sets of controller IDs.
 *
 * <p>Only one member is added or removed at a time, so that every old majority intersects every new one. See D. Ongaro,
 * "Consensus: Bridging Theory and Practice", 2014, section 4.1.
 */
public record GroupChange(Set<String> before, Set<String> after) {

    /** The maximum group size: five controllers, plus one during a replacement. */
    public static final int MAX_CONTROLLERS = 6;

    public GroupChange {
        before = Collections.unmodifiableSet(new TreeSet<>(before));
        after = Collections.unmodifiableSet(new TreeSet<>(after));
    }

    /**
     * Returns why the change is not allowed now, or empty if it is.
     *
     * @param software by controller, including the new one; an unreachable one is absent or {@link Software#UNKNOWN}
     */
    public Optional<String> problem(int clusterLevel, Map<String, Software> software) {
        List<String> joining = without(after, before);
        if (joining.size() + without(before, after).size() != 1) {
            return Optional.of("exactly one controller can be added or removed at a time");
        }
        if (after.isEmpty() || (after.size() > MAX_CONTROLLERS && !joining.isEmpty())) {
            return Optional.of("a group must have 1 to " + MAX_CONTROLLERS + " controllers, not " + after.size());
        }
        for (String id : joining) {
            Software release = software.getOrDefault(id, Software.UNKNOWN);
            if (release.equals(Software.UNKNOWN)) {
                return Optional.of("controller " + id + " is unreachable: start it first");
            }
            if (release.level() < clusterLevel) {
                return Optional.of("controller " + id + " runs release " + release.version()
                        + ", which cannot read the cluster's data: start it with the same release as the others");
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
                : Optional.of("no majority of the " + after.size() + " controllers would be reachable: start or remove "
                        + String.join(", ", unreachable) + " first");
    }

    private static List<String> without(Set<String> all, Set<String> some) {
        return all.stream().filter(id -> !some.contains(id)).toList();
    }
}
