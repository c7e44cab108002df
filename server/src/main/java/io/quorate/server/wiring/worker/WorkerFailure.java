package io.quorate.server.wiring.worker;

import io.quorate.server.store.rocksdb.RocksStore;

/** Why a worker cannot go on; each line is for the person who runs it. */
public sealed interface WorkerFailure {
    /** One line: what happened and what to do. */
    String message();

    /** The controller refuses the worker for good. */
    record Rejected(String message) implements WorkerFailure {}

    /** The worker's disk is an old copy: it can go on with an empty one. */
    record StaleDisk(String message) implements WorkerFailure {}

    /** The worker's disk failed, or an invariant did not hold. */
    record Fatal(String message) implements WorkerFailure {
        /** Whether the next start leaves aside what ended this one. */
        public boolean isRestartable() {
            return message.contains(RocksStore.FILES_ARE_DAMAGED);
        }
    }
}
