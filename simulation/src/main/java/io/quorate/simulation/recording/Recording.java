package io.quorate.simulation.recording;

import java.util.List;
import java.util.Map;

/**
 * The recording of a run. It is sent to the lab's page as JSON, so component and constant names are fixed. Times are
 * milliseconds since the start, and lists are sorted by time.
 *
 * @param trace the trace hash, equal for identical runs
 * @param halted why the run ended early; empty if it did not
 */
public record Recording(
        double end,
        String trace,
        String halted,
        Map<String, List<Frame<RecordedWorker>>> workers,
        List<Frame<RecordedCluster>> cluster,
        List<Flight> flights,
        List<ClientCall> calls,
        List<Remark> remarks,
        CheckResult verdict) {

    /** All clients are drawn as one node. */
    public static final String CLIENT = "client";

    /** All controllers are drawn as one node. */
    public static final String CONTROLLER = "c1";

    /** A time after the end of any recording. */
    public static final double NEVER = 1e9;

    /** The view from this time until the next frame. The web page reads it as the JSON member {@code scene}. */
    public record Frame<T>(double at, T scene) {}

    /**
     * A message in flight.
     *
     * @param routine whether it is a heartbeat, a retransmission or similar, for which playback need not slow down
     * @param fate the outcome of its delivery
     */
    public record Flight(
            double at, double until, String from, String to, String label, boolean routine, Delivery fate) {
        /** A blocked message stops at the cut. A missed message is dropped on arrival. */
        public enum Delivery {
            ARRIVES,
            BLOCKED,
            MISSED
        }
    }

    /** A call as the client saw it, identified by its index in the list. */
    public record ClientCall(double at, double until, String worker, String text, Response answer) {}

    /** The response to a call. */
    public record Response(Kind kind, String text) {
        public static final Response UNKNOWN = new Response(Kind.UNKNOWN, "unknown");
        public static final Response REFUSED = new Response(Kind.REFUSED, "rejected");

        public enum Kind {
            DONE,
            REFUSED,
            UNKNOWN
        }

        public static Response done(String text) {
            return new Response(Kind.DONE, text);
        }
    }

    /**
     * A line of commentary.
     *
     * @param who the node that it describes
     * @param rule the protocol rule that applies, by its bold name in docs/protocol.md; empty for none
     */
    public record Remark(double at, Topic topic, String who, String text, String rule) {
        public enum Topic {
            FAULT,
            /** An acknowledged write is on no disk any more. */
            LOSS,
            STEP,
            WATCH
        }
    }
}
