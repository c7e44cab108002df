package io.quorate.core.controller;

import io.quorate.api.Bytes;
import io.quorate.core.cluster.Software;
import io.quorate.core.controller.liveness.Link;
import io.quorate.core.controller.output.ControllerEffect;
import io.quorate.core.message.DirectiveReply;
import io.quorate.core.message.Heartbeat;
import io.quorate.core.port.AdminRequest;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;

/** An event for {@link ControllerCore#handle}. */
public sealed interface ControllerInput {
    /** A heartbeat. If it registers the worker, the reply waits for the commit. */
    record HeartbeatArrived(long requestId, Heartbeat heartbeat) implements ControllerInput {}

    /** A worker's replies to directives. */
    record RepliesArrived(String worker, List<DirectiveReply> replies) implements ControllerInput {}

    /** The timer, which fires every {@link ControllerCore#tickMillis}. */
    record Tick() implements ControllerInput {}

    /**
     * The metadata log committed a command; see {@link MetadataLog.Listener#applied}.
     *
     * @param epoch the epoch in which the command was appended
     */
    record Committed(long index, long epoch, Bytes command) implements ControllerInput {}

    /** The metadata log replaced all commands up to {@code index} with a snapshot. */
    record Restored(long index, Bytes snapshot) implements ControllerInput {}

    /** The metadata log has delivered every command that was committed when this process started. */
    record CaughtUp() implements ControllerInput {}

    /** The leader of the metadata log has changed. */
    record ActivityChanged(MetadataLog.Activity activity, Optional<String> activeController)
            implements ControllerInput {}

    /** The outcome of a proposal. If it was committed, {@link Committed} was delivered first. */
    record ProposalCompleted(long proposal, MetadataLog.ProposalOutcome outcome) implements ControllerInput {}

    /** The state of the connection to a worker's peer port has changed. */
    record LinkChanged(String worker, Link link) implements ControllerInput {}

    /** A request to change the metadata. It gets an {@link ControllerEffect.AdminReply} with the same ID. */
    record AdminRequested(long requestId, AdminRequest request) implements ControllerInput {}

    /**
     * This controller was recovered as a single-member group, so its state may be missing committed changes. Delivered
     * at every startup, before the controller becomes active. It has no effect after the salvage.
     *
     * @param atMillis the time of the recovery; the same at every startup
     */
    record Recovered(long atMillis) implements ControllerInput {}

    /** The members of the group, whenever they differ from {@link ControllerCore#voters} in a cluster that grows by itself. */
    record VotersObserved(SortedSet<String> voters) implements ControllerInput {}

    /**
     * The outcome of {@link ControllerEffect.AddVoter} or {@link ControllerEffect.RemoveVoter}. The resulting members were delivered first.
     *
     * @param problem empty on success
     */
    record VoteChanged(long epoch, Optional<String> problem) implements ControllerInput {}

    /** The release of every controller, including this one, by ID; {@link Software#UNKNOWN} if it did not respond. */
    record ControllersProbed(SortedMap<String, Software> controllers) implements ControllerInput {}
}
