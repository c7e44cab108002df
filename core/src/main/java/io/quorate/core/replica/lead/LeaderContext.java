package io.quorate.core.replica.lead;

import io.quorate.core.replica.catchup.LeaderTerm;
import io.quorate.core.replica.lease.Lease;
import io.quorate.core.replica.lock.Locks;
import io.quorate.core.replica.state.Replica;
import io.quorate.core.replica.state.WorkerContext;

/** What the components of a {@link Leader} share during its term. */
record LeaderContext(
        Replica replica,
        WorkerContext worker,
        LeaderTerm term,
        Batch batch,
        Lease lease,
        Locks locks,
        PendingLoads loads,
        CommitQueue commits) {}
