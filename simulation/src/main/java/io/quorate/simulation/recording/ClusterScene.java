package io.quorate.simulation.recording;

import java.util.List;

/**
 * What the controller thinks at one moment, and how the links stand.
 *
 * @param leader of the term; empty while there is none
 * @param suspected workers that are probably gone
 * @param down workers that have been silent for so long that they are replaced
 * @param cut links, each as {@code from>to}
 * @param slow likewise
 */
public record ClusterScene(
        boolean active,
        long term,
        String leader,
        List<String> members,

        List<String> suspected,
        List<String> down,
        List<String> cut,
        List<String> slow) {
    /** A link is shown as slow if a message may take longer. */
    public static final long SLOW_MICROS = 20_000;
}
