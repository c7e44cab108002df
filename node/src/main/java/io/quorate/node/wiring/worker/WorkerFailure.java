package io.quorate.node.wiring.worker;

import io.quorate.storage.store.rocksdb.RocksStore;

/** Why a worker has to stop. */
public sealed interface WorkerFailure {
    /** One line that tells the operator what happened and what to do. */
    String message();

    /** The controller has permanently rejected the worker. */
    record Rejected(String message) implements WorkerFailure {}

    /** The data directory was restored from an older state. The worker can restart with an empty one. */
    record StaleDisk(String message) implements WorkerFailure {}

    /** An I/O error or a violated invariant. */
    record Fatal(String message) implements WorkerFailure {
        /** Whether a restart recovers from this failure. */
        public boolean isRestartable() {
            return message.contains(RocksStore.FILES_ARE_CORRUPTED);
        }
    }
}
