package io.quorate.simulation.cluster;

import io.quorate.core.controller.state.StateChanges;
import io.quorate.core.log.Entry;
import io.quorate.core.message.Message;
import io.quorate.core.replica.context.Effect;
import io.quorate.core.worker.WorkerCore;

/** Receives the events of a simulated cluster on behalf of the clients, checks and fault injector. */
public interface Observer {
    default void onEntryWritten(int partition, Entry entry) {}

    /** A worker has handled its inputs, and the resulting effects have not been executed yet. */
    default void onIterationEnd(SimulatedWorker worker, WorkerCore core) {}

    /** A worker with a stale disk was registered and can now vote. */
    default void onStaleDiskRegistered(SimulatedWorker worker) {}

    /** Runs one input of a controller's core. A benchmark times it. */
    default void runController(Runnable input) {
        input.run();
    }

    default void onMetadataCommitted(StateChanges changes) {}

    /** A node of a growing cluster has started, or a change of the votes has begun or ended. */
    default void onNodesChanged() {}

    /** A worker has received a message, which its core may handle later. */
    default void onMessage(SimulatedWorker worker, Message message) {}

    default void onEffect(SimulatedWorker worker, Effect effect) {}
}
