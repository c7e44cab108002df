package io.quorate.core.replica.follow;

import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.replica.context.Effect;
import io.quorate.core.replica.context.WorkerContext;
import io.quorate.core.replica.state.Replica;

/**
 * Reads a replica's whole store before its partition gives up redundancy, so that corruption is found while another
 * replica can still repair it. The controller waits for the result, which holds for one term.
 *
 * <p>It reads the chunks of a snapshot and discards them, so other work of the store continues between two chunks.
 */
public final class Verification {
    private static final long NONE = -1;

    private final Replica replica;
    private final WorkerContext context;
    private long transfer = NONE;
    private long term = NONE;

    public Verification(Replica replica, WorkerContext context) {
        this.replica = replica;
        this.context = context;
    }

    public boolean isComplete() {
        return term == replica.term() && transfer == NONE && !replica.isCorrupted();
    }

    /** Starts to read if the partition map asks for it. */
    public void poll() {
        if (term != replica.term() || replica.isCorrupted()) {
            close();
            term = NONE;
        }
        if (term == NONE && isNeeded() && context.isRegistered() && !replica.isCorrupted() && !replica.isInstalling()) {
            term = replica.term();
            transfer = context.nextTransfer();
            replica.flush();
            replica.store.submit(new Effect.OpenSnapshot(replica.partition, transfer));
        }
    }

    private boolean isNeeded() {
        ClusterMap map = context.map();
        return map.writeQuorum() == 1
                && map.route(replica.partition)
                        .filter(route -> route.term() == replica.term())
                        .filter(route -> route.configuration().needsVerification(map.replicas(), map.writeQuorum()))
                        .isPresent();
    }

    public void chunkRead(long ofTransfer, boolean last) {
        if (ofTransfer == transfer && last) {
            close();
            context.reports.changed(replica.partition);
        } else if (ofTransfer == transfer) {
            replica.store.submit(new Effect.ReadChunk(replica.partition, transfer));
        }
    }

    /** Releases the snapshot. */
    public void close() {
        if (transfer != NONE) {
            replica.store.submit(new Effect.CloseSnapshot(replica.partition, transfer));
            transfer = NONE;
        }
    }
}
