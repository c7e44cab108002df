package io.quorate.simulation.cluster;

import io.quorate.core.controller.state.StateChanges;
import io.quorate.core.log.Entry;
import io.quorate.core.message.ClientReply;
import io.quorate.core.worker.WorkerCore;

/** Hears what a simulated cluster does: the clients, the checks and the faults. */
public interface Observer {
    /** A call of a client was answered. */
    default void onResponse(long requestId, ClientReply answer) {}

    /** A worker writes an entry to its log. */
    default void onEntryWritten(int partition, Entry entry) {}

    /** A worker has taken in what had arrived; what it wants done because of that is still to come. */
    default void onIterationEnd(SimulatedWorker worker, WorkerCore core) {}

    /** A worker that runs on an old copy of its disk was registered, and votes from now on. */
    default void onStaleDiskRegistered(SimulatedWorker worker) {}

    /** The controllers decided something for good. */
    default void onMetadataCommitted(StateChanges changes) {}
}
