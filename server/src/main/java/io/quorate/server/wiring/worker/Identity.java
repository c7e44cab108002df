package io.quorate.server.wiring.worker;

import io.quorate.core.cluster.Incarnation;
import java.util.Optional;
import java.util.UUID;

/**
 * Who a worker's disk is.
 *
 * @param worker the worker's id
 * @param disk made when the disk was first used
 * @param incarnation names the last start from this disk, see {@link Incarnation}; 0 before the first
 * @param cluster the cluster that it belongs to; empty until it has heard from one
 * @param storage how committed state is kept on it
 * @param stopped the last incarnation that stopped in order, 0 when none did
 * @param confirmed the last incarnation whose registration a controller confirmed, 0 if there was none
 */
public record Identity(
        String worker,
        UUID disk,
        long incarnation,
        Optional<UUID> cluster,
        StorageKind storage,
        long stopped,
        long confirmed) {
    /** The identity of a disk from which no worker has stopped in order. */
    public Identity(String worker, UUID disk, long incarnation, Optional<UUID> cluster, StorageKind storage) {
        this(worker, disk, incarnation, cluster, storage, 0, 0);
    }

    /** The identity after another start, which a drawn number names; see {@link Incarnation}. */
    Identity nextIncarnation(int random) {
        return new Identity(worker, disk, Incarnation.next(incarnation, random), cluster, storage, stopped, confirmed);
    }

    /** The identity once a controller of that cluster has registered this start. */
    Identity registered(UUID registeredIn) {
        return new Identity(worker, disk, incarnation, Optional.of(registeredIn), storage, stopped, incarnation);
    }

    /** The identity once the worker has stopped in order. */
    Identity stoppedCleanly() {
        return new Identity(worker, disk, incarnation, cluster, storage, incarnation, confirmed);
    }
}
