package io.quorate.core.port;

import io.quorate.core.access.Caller;
import java.util.Optional;

/** Keeps clients and other workers away from a node whose data is incomplete (ADR 116). Thread-safe. */
public interface Gate {
    Gate OPEN = () -> State.OPEN;

    /** The check of the readiness probes that fails while a node is loading. */
    String CHECK = "Redis's files are loaded";

    /** The reason that HTTP clients and other workers get. */
    String REASON = "This node is loading Redis's files, and serves nobody until that is complete. Its log shows the"
            + " progress.";

    enum State {
        /** The node is about to serve. New Redis connections wait for a moment, instead of getting errors. */
        STARTING,
        /** Only the node's loader reaches the data, and no size limit applies. */
        LOADING,
        OPEN
    }

    State state();

    default boolean isLoading() {
        return state() == State.LOADING;
    }

    /** Whether the caller is the node's own loader, which has all permissions until the gate opens. */
    default boolean isLoader(Caller caller) {
        return false;
    }

    /** Returns why the node's controller does not accept the heartbeats of a worker yet. */
    default Optional<String> refusalOf(String worker) {
        return Optional.empty();
    }
}
