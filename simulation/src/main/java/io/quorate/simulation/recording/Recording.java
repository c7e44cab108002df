package io.quorate.simulation.recording;

import java.util.List;
import java.util.Map;

/**
 * All that can be seen of a run. Times are milliseconds from its beginning, and lists are in their order.
 *
 * @param trace the hash of the run: two that have the same did the same
 * @param halted why it ends early; empty if it does not
 */
public record Recording(
        double end,
        String trace,
        String halted,
        Map<String, List<Frame<WorkerScene>>> workers,
        List<Frame<ClusterScene>> cluster,
        List<Flight> flights,
        List<ClientCall> calls,
        List<Remark> remarks,
        CheckResult verdict) {

    /** All clients are one figure. */
    public static final String CLIENT = "client";

    /** So are all controllers. */
    public static final String CONTROLLER = "c1";

    /** Later than any film ends. */
    public static final double NEVER = 1e9;

    /** What is seen from this moment until the next frame. */
    public record Frame<T>(double at, T scene) {}

    /**
     * A message on its way.
     *
     * @param routine whether it is a heartbeat, a repetition or the like, for which a player need not slow down
     */
    public record Flight(
            double at, double until, String from, String to, String label, boolean routine, Delivery fate) {
        /** A blocked message stops at the cut; a missed one gets to where nobody takes it. */
        public enum Delivery {
            ARRIVES,
            BLOCKED,
            MISSED
        }
    }

    /** A call as its client saw it; it is known by its place in the list. */
    public record ClientCall(double at, double until, String worker, String text, Answer answer) {}

    /** What a client was told. */
    public record Answer(Kind kind, String text) {
        public static final Answer UNKNOWN = new Answer(Kind.UNKNOWN, "unknown");
        public static final Answer REFUSED = new Answer(Kind.REFUSED, "refused");

        /** The three things that an answer can say. */
        public enum Kind {
            DONE,
            REFUSED,
            UNKNOWN
        }

        public static Answer done(String text) {
            return new Answer(Kind.DONE, text);
        }
    }

    /**
     * A sentence about a moment.
     *
     * @param who it is about
     * @param rule the name of the rule at work, as docs/protocol.md has it in bold; empty for none
     */
    public record Remark(double at, Topic topic, String who, String text, String rule) {
        /** Whether something is done to the cluster, by it, or is shown to a watch. */
        public enum Topic {
            FAULT,
            STEP,
            WATCH
        }
    }
}
