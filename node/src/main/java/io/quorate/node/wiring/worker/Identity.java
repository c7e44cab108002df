package io.quorate.node.wiring.worker;

import io.quorate.core.cluster.Incarnation;
import io.quorate.node.config.StorageKind;
import java.util.Optional;
import java.util.UUID;

/**
 * The persistent identity of a worker's data directory.
 *
 * @param worker the worker ID
 * @param disk generated when the directory is first used
 * @param incarnation the latest {@link Incarnation}; 0 before the first startup
 * @param cluster empty until the worker has joined a cluster
 * @param stopped the last incarnation that shut down gracefully, or 0
 * @param confirmed the last incarnation whose registration a controller confirmed, or 0
 * @param format the version of the file. It rises with the feature level, so that a release that cannot read the log
 *     rejects the directory
 */
public record Identity(
        String worker,
        UUID disk,
        long incarnation,
        Optional<UUID> cluster,
        StorageKind storage,
        long stopped,
        long confirmed,
        int format) {
    /** The levels up to 3 share format 1. */
    private static final int LEVELS_WITHOUT_FORMAT = 2;

    /** An identity without a graceful shutdown or a confirmed registration. */
    public Identity(String worker, UUID disk, long incarnation, Optional<UUID> cluster, StorageKind storage) {
        this(worker, disk, incarnation, cluster, storage, 0, 0, 1);
    }

    /** Returns the identity for a new startup; see {@link Incarnation} for the random component. */
    Identity nextIncarnation(int random) {
        return new Identity(
                worker, disk, Incarnation.next(incarnation, random), cluster, storage, stopped, confirmed, format);
    }

    /** Returns the identity after a controller has registered this incarnation and reported the feature level. */
    Identity registered(UUID registeredIn, int level) {
        return new Identity(
                worker,
                disk,
                incarnation,
                Optional.of(registeredIn),
                storage,
                stopped,
                incarnation,
                Math.max(format, formatAt(level)));
    }

    /** Each feature level has its own format. */
    static int formatAt(int level) {
        return level - LEVELS_WITHOUT_FORMAT;
    }

    Identity stoppedCleanly() {
        return new Identity(worker, disk, incarnation, cluster, storage, incarnation, confirmed, format);
    }
}
