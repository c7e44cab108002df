package io.quorate.core.controller;

import io.quorate.api.Bytes;
import io.quorate.core.access.AccessRules;
import io.quorate.core.backup.BackupState;
import io.quorate.core.cluster.Software;
import io.quorate.core.controller.liveness.Link;
import io.quorate.core.controller.state.MetadataRecord.WorkersDrained;
import io.quorate.core.message.DirectiveReply;
import io.quorate.core.message.Heartbeat;
import io.quorate.core.port.ControllerService.SettingChange;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** An event for {@link ControllerCore#handle}. */
public sealed interface ControllerInput {
    /** A heartbeat. If it registers the worker, the reply waits for the commit. */
    record HeartbeatArrived(long requestId, Heartbeat heartbeat) implements ControllerInput {}

    /** A worker's replies to directives. */
    record RepliesArrived(String worker, List<DirectiveReply> answers) implements ControllerInput {
        public RepliesArrived {
            answers = List.copyOf(answers);
        }
    }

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

    /** A person wants other settings; answered with the ticket. */
    record SettingRequested(long requestId, SettingChange change) implements ControllerInput {}

    /** A person wants workers to leave, or to stay after all; answered with the ticket, like a setting. */
    record DrainRequested(long requestId, WorkersDrained wanted) implements ControllerInput {}

    /**
     * This controller was recovered as a single-member group, so its state may be missing committed changes. Delivered
     * at every startup, before the controller becomes active. It has no effect after the salvage.
     *
     * @param atMillis the time of the recovery; the same at every startup
     */
    record Recovered(long atMillis) implements ControllerInput {}

    /** A person confirms the salvage that gives these workers up; answered with the ticket, like a setting. */
    record SalvageRequested(long requestId, List<String> gone) implements ControllerInput {
        public SalvageRequested {
            gone = List.copyOf(gone);
        }
    }

    /** A person wants workers forgotten that are gone for good; answered with the ticket, like a setting. */
    record ForgetRequested(long requestId, List<String> workers) implements ControllerInput {
        public ForgetRequested {
            workers = List.copyOf(workers);
        }
    }

    /** A person wants these rules of access in place of the present ones; answered with the ticket, like a setting. */
    record AccessRequested(long requestId, AccessRules rules) implements ControllerInput {}

    /** The release of every controller, including this one, by ID; {@link Software#UNKNOWN} if it did not respond. */
    record ControllersProbed(SortedMap<String, Software> controllers) implements ControllerInput {}

    /** A backup or a restore is to change; answered with the ticket, like a setting. */
    record BackupRequested(long requestId, BackupState next) implements ControllerInput {}
}
