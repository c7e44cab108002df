package io.quorate.simulation.recording;

import java.util.List;

/**
 * The controller's view of the cluster and the state of the links at one moment.
 *
 * @param up whether a controller is running
 * @param leader of the term; empty during an election
 * @param stuck why no leader can be elected; empty if one can
 * @param suspected workers that have probably failed
 * @param down workers that missed heartbeats for long enough to be replaced
 * @param cut links, each as {@code from>to}
 * @param slow links, in the same form
 */
public record RecordedCluster(
        boolean up,
        boolean active,
        long term,
        String leader,
        String stuck,
        List<String> members,

        List<String> suspected,
        List<String> down,
        List<String> cut,
        List<String> slow) {
    /** A link is shown as slow if its delay can exceed this. */
    public static final long SLOW_MICROS = 20_000;
}
