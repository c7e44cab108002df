package io.quorate.core.controller;

import io.quorate.api.Bytes;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The controllers' replicated log: opaque commands, committed in one order and applied by every controller.
 *
 * <p>Reads never go through the log. A controller proposes a command that names the state version it is based on, and
 * every controller validates it identically when applying it. A deposed controller that still believes it is active
 * therefore cannot do harm.
 *
 * <p>Thread-safe.
 */
public interface MetadataLog extends AutoCloseable {

    /**
     * Proposes a command without blocking. Expected failures are outcomes, not exceptions.
     *
     * <p>An empty command is committed but not passed to the listener; it tests whether this controller can still
     * commit. The commands of one thread are committed in order, unless rejected.
     *
     * @param callback called once: before this method returns for an immediate rejection, otherwise on the {@link
     *     Listener}'s thread, after a committed command has been applied
     */
    void propose(Bytes command, Consumer<ProposalOutcome> callback);

    /** Returns this controller's view of which controller is active. */
    Activity activity();

    /**
     * Whether the listener has applied everything that was committed when this controller joined the group. False while
     * that is unknown, so callers poll.
     */
    boolean caughtUp();

    /**
     * Transfers leadership to another controller, if this one is active and a successor exists. Blocks for at most a
     * few seconds.
     */
    void stepDown();

    /**
     * Leaves the group, completes all pending proposals, and releases ports, files and threads within a time limit. The
     * listener is not called afterwards. Idempotent; must not be called on the listener's thread.
     */
    @Override
    void close();

    /**
     * Which controller is active.
     *
     * @param active whether this controller leads the group and has applied all earlier commands
     * @param epoch the Raft term of the leadership; 0 before the first
     * @param activeControllerId the leader, if known; may be this controller
     */
    record Activity(boolean active, long epoch, Optional<String> activeControllerId) {}

    sealed interface ProposalOutcome {
        /** The command is committed, and applied on this controller. */
        record Committed(long index) implements ProposalOutcome {}

        /** The command is definitely not in the log. */
        record Rejected(RejectReason reason, Optional<String> activeControllerId) implements ProposalOutcome {}

        /** The command may be in the log; only the entries applied later will show it. */
        record Unknown(String reason) implements ProposalOutcome {}
    }

    enum RejectReason {
        /** This controller is not the active one. */
        NOT_ACTIVE,
        /** Too many commands or bytes are pending; retry later. */
        OVERLOADED,
        /** The command exceeds the size limit. */
        TOO_LARGE,
        /** This log is closed or has failed. */
        CLOSED
    }

    /** The replicated state machine. Calls are made in order on one thread. */
    interface Listener {
        /**
         * Called for every committed command, in order, on every controller.
         *
         * @param index increasing, but not necessarily consecutive
         * @param epoch the epoch in which the command was proposed
         */
        void applied(long index, long epoch, Bytes command);

        /** Replaces the state with a {@link #snapshot} taken at {@code index}. */
        void restored(long index, Bytes snapshot);

        /** The whole state as of the last applied index. */
        Bytes snapshot();

        /**
         * The active controller has changed. {@code active} is true only after all commands of earlier epochs have been
         * applied.
         */
        void activityChanged(Activity activity);
    }
}
