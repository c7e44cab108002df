package io.quorate.simulation.cluster;

import io.quorate.core.controller.state.Changes;
import io.quorate.core.log.Entry;
import io.quorate.core.message.ClientAnswer;
import io.quorate.core.worker.WorkerCore;

/** Hears what a simulated cluster does: the clients, the checks and the faults. */
public interface Observer {
    /** A call of a client was answered. */
    default void answered(long ticket, ClientAnswer answer) {}

    /** A worker writes an entry to its log. */
    default void entryWritten(int partition, Entry entry) {}

    /** A worker has taken in what had arrived; what it wants done because of that is still to come. */
    default void turnEnded(SimulatedWorker worker, WorkerCore core) {}

    /** A worker that runs on an old copy of its disk was registered, and votes from now on. */
    default void oldCopyRegistered(SimulatedWorker worker) {}

    /** The controllers decided something for good. */
    default void decided(Changes changes) {}
}
