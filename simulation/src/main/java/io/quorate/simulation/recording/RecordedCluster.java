package io.quorate.simulation.recording;

import java.util.List;

/**
 * The controller's view of the cluster and the state of the links at one moment.
 *
 * @param leader of the term; empty during an election
 * @param suspected workers that have probably failed
 * @param down workers that missed heartbeats for long enough to be replaced
 * @param cut links, each as {@code from>to}
 * @param slow links, in the same form
 */
public record RecordedCluster(
        boolean active,
        long term,
        String leader,
        List<String> members,

        List<String> suspected,
        List<String> down,
        List<String> cut,
        List<String> slow) {
    /** A link is shown as slow if its delay can exceed this. */
    public static final long SLOW_MICROS = 20_000;
}
