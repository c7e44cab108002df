package io.quorate.core.controller;

import io.quorate.api.Bytes;
import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.cluster.WorkerAddress;
import io.quorate.core.message.HeartbeatResponse;
import io.quorate.core.message.Message;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** What a controller wants done; effects are carried out in their order. */
public sealed interface ControllerEffect {
    /** Propose the command to the metadata log and say later what became of it. */
    record Propose(long proposal, Bytes command) implements ControllerEffect {}

    /** Send orders to a worker; they may be dropped while it is not connected. */
    record SendOrders(String worker, Message.Directives orders) implements ControllerEffect {}

    /** Send the map to these workers; it may be dropped for those not connected. */
    record SendMap(List<String> workers, ClusterMap map) implements ControllerEffect {
        public SendMap {
            workers = List.copyOf(workers);
        }
    }

    /** Have these workers send a heartbeat now, as there is news for them; those not connected come by themselves. */
    record RequestHeartbeats(List<String> workers) implements ControllerEffect {
        public RequestHeartbeats {
            workers = List.copyOf(workers);
        }
    }

    /** Answer a heartbeat. */
    record HeartbeatReply(long requestId, HeartbeatResponse answer) implements ControllerEffect {}

    /** Answer a request for other settings: an empty text when it was decided, else why not. */
    record AdminReply(long requestId, Optional<String> problem) implements ControllerEffect {}

    /** Keep links to exactly these workers; told on every controller, while it is active. */
    record Connect(SortedMap<String, WorkerAddress> workers) implements ControllerEffect {}

    /** The controller was started with settings that contradict the cluster's: one line that says what to do. */
    record SettingsConflict(String line) implements ControllerEffect {}

    /** Something happened that a person may want to read in the log. */
    record Log(Severity severity, String line) implements ControllerEffect {
        /** How much a note matters. */
        public enum Severity {
            /** Everything goes as it should. */
            INFO,
            /** Something is wrong, or was done because something was. */
            WARNING
        }
    }
}
