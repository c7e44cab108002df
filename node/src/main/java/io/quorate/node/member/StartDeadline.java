package io.quorate.node.member;

import io.quorate.core.port.Gate;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.startup.Advice;
import io.quorate.node.startup.NodeHome;
import io.quorate.node.wiring.NodeLink;
import io.quorate.platform.text.Sentence;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Ends a start that has waited for START_TIMEOUT without progress. Loading files and copying replicas are progress. A member
 * that an active controller holds back keeps running too, because 'quorate salvage' needs it.
 */
final class StartDeadline {
    private static final String STALE = "is stale (restored from a snapshot)";
    private static final Pattern DAMAGE = Pattern.compile("corrupt|metadata log", Pattern.CASE_INSENSITIVE);

    private final long limitNanos;
    private long sinceNanos;

    StartDeadline(NodeConfig config, long nowNanos) {

        this.limitNanos =
                Duration.ofMillis(config.member().startTimeoutMillis()).toNanos();
        this.sinceNanos = nowNanos;
    }

    boolean hasPassed(long nowNanos) {
        return limitNanos > 0 && nowNanos - sinceNanos > limitNanos;
    }

    /** Completes a sentence about what has not happened. */
    String ending() {
        return " within " + Duration.ofNanos(limitNanos).toSeconds() + " s (START_TIMEOUT). ";
    }

    /**
     * Returns why the node gives up, if it does.
     *
     * @param unmet the conditions for serving clients that do not hold yet
     * @param isAlone whether the node has the only copy of its data
     * @param isExcused whether it has begun to load Redis's files, or waits for disk space
     */
    Optional<String> check(
            NodeHome home,
            NodeLink.Contact contact,
            List<String> unmet,
            boolean isAlone,
            boolean isExcused,
            long nowNanos) {
        if (isAlone
                && limitNanos > 0
                && contact instanceof NodeLink.Contact.Held(String reason)
                && reason.contains(STALE)) {
            return Optional.of("The data in " + home.directory() + " lacks writes that the node has acknowledged. It is"
                    + " unchanged. To continue from it, start with START_TIMEOUT=0, and run 'quorate salvage'. "
                    + Advice.unusable(home));
        }
        if (isExcused || (!isAlone && !(contact instanceof NodeLink.Contact.None))) {
            sinceNanos = nowNanos;
        }
        if (!hasPassed(nowNanos)) {
            return Optional.empty();
        }
        if (contact instanceof NodeLink.Contact.None(String failure) && !isAlone) {
            return Optional.of("No active controller has answered" + ending() + "The last attempt: " + failure
                    + ". This node's data is unchanged. Check --join, start the other nodes, and then this one again."
                    + " If most nodes with a vote were lost or emptied, or have created another cluster since, keep this"
                    + " node's data, and see docs/recovery.md#losing-most-voters.");
        }
        List<String> missing =
                unmet.stream().filter(check -> !check.equals(Gate.CHECK)).toList();
        return Optional.of("The node has not become ready" + ending() + "It was waiting until: "
                + String.join("; ", missing) + ". " + Advice.unusable(home));
    }

    /** Adds what to do to the message of a part that has failed before the node was ready, if the cause is its data. */
    static String explain(String failure, NodeHome home, boolean isAlone) {
        if (failure.contains(" belongs to cluster ")) {
            return isAlone
                    ? "The controller and the worker in " + home.directory() + " belong to different clusters. "
                            + Advice.unusable(home)
                    : "This node has data of one cluster, but has reached a node of another. Its data is unchanged; do not"
                            + " delete it. Correct --join, or if that node was emptied and has created a new cluster,"
                            + " stop it, and recover this one: see docs/recovery.md#losing-most-voters.";
        }
        return isAlone && DAMAGE.matcher(failure).find() && !failure.contains(" in use")
                ? Sentence.terminated(failure) + " " + Advice.unusable(home)
                : failure;
    }
}
