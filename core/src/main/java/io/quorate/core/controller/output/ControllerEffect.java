package io.quorate.core.controller.output;

import io.quorate.api.Bytes;
import io.quorate.core.cluster.NodeController;
import io.quorate.core.cluster.WorkerAddress;
import io.quorate.core.controller.ControllerInput;
import io.quorate.core.message.HeartbeatResponse;
import io.quorate.core.message.Message;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** An action that the controller core requests from its environment. Effects must be executed in order. */
public sealed interface ControllerEffect {
    /** Proposes a command to the metadata log. The outcome returns as {@link ControllerInput.ProposalCompleted}. */
    record Propose(long proposal, Bytes command) implements ControllerEffect {}

    /** Sends directives to a worker. They may be dropped if it is disconnected. */
    record SendDirectives(String worker, Message.Directives directives) implements ControllerEffect {}

    /** Sends the partition map, or its changes, to workers. It may be dropped for disconnected ones. */
    record SendMap(List<String> workers, Message map) implements ControllerEffect {}

    /**
     * Prompts workers to send a heartbeat now, to fetch an update. Disconnected ones get it with their next heartbeat.
     */
    record RequestHeartbeats(List<String> workers) implements ControllerEffect {}

    record HeartbeatReply(long requestId, HeartbeatResponse reply) implements ControllerEffect {}

    /** Replies to an admin request. The problem is empty on success. */
    record AdminReply(long requestId, Optional<String> problem) implements ControllerEffect {}

    /** Maintains connections to exactly these workers. Emitted only by the active controller. */
    record Connect(SortedMap<String, WorkerAddress> workers) implements ControllerEffect {}

    /** Adds a node's controller to the group. The outcome returns as {@link ControllerInput.VoteChanged}, with this epoch. */
    record AddVoter(long epoch, NodeController controller) implements ControllerEffect {}

    /** Like {@link AddVoter}, but removes a controller. The active one transfers its leadership instead. */
    record RemoveVoter(long epoch, String controller) implements ControllerEffect {}

    /** Stops the controller with this message, because its startup settings conflict with the cluster's. */
    record SettingsConflict(String line) implements ControllerEffect {}

    /** Writes a line to the log. */
    record Log(Severity severity, String line) implements ControllerEffect {
        /** The log level. */
        public enum Severity {
            INFO,
            WARNING
        }
    }
}
