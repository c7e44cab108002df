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

/** What a controller is told. */
public sealed interface ControllerInput {
    /** A heartbeat; it is answered with the ticket, sometimes only after a decision. */
    record HeartbeatArrived(long requestId, Heartbeat heartbeat) implements ControllerInput {}

    /** What a worker answers to orders. */
    record RepliesArrived(String worker, List<DirectiveReply> answers) implements ControllerInput {
        public RepliesArrived {
            answers = List.copyOf(answers);
        }
    }

    /** Time passed; comes as often as {@link ControllerCore#tickMillis} says. */
    record Tick() implements ControllerInput {}

    /**
     * The metadata log committed a command, as {@link MetadataLog.Listener#applied} says it.
     *
     * @param index its place
     * @param epoch the leadership in which the log took it
     */
    record Committed(long index, long epoch, Bytes command) implements ControllerInput {}

    /** The metadata log replaced everything up to {@code index} by a state. */
    record Restored(long index, Bytes snapshot) implements ControllerInput {}

    /** The metadata log has handed over everything that was committed when this process came to it. */
    record CaughtUp() implements ControllerInput {}

    /** Whether this controller decides has changed. */
    record ActivityChanged(MetadataLog.Activity activity, Optional<String> activeController)
            implements ControllerInput {}

    /** What became of a proposal; if it was committed, {@link Committed} came before. */
    record ProposalCompleted(long proposal, MetadataLog.ProposalOutcome outcome) implements ControllerInput {}

    /** How the link to a worker's peer port stands. */
    record LinkChanged(String worker, Link link) implements ControllerInput {}

    /** A person wants other settings; answered with the ticket. */
    record SettingRequested(long requestId, SettingChange change) implements ControllerInput {}

    /** A person wants workers to leave, or to stay after all; answered with the ticket, like a setting. */
    record DrainRequested(long requestId, WorkersDrained wanted) implements ControllerInput {}

    /**
     * This controller was made the only one of its group, so its state may lack decisions. Comes at every start, before
     * the controller is active; it has no effect once a salvage has followed.
     *
     * @param atMillis when that was, the same at every start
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

    /**
     * What every controller of the group runs, this one included, by id; {@link Software#UNKNOWN} when one did not answer.
     */
    record ControllersProbed(SortedMap<String, Software> controllers) implements ControllerInput {}

    /** A backup or a restore is to change; answered with the ticket, like a setting. */
    record BackupRequested(long requestId, BackupState next) implements ControllerInput {}
}
