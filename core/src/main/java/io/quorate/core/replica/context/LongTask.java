package io.quorate.core.replica.context;

import io.quorate.core.port.StoreView;
import io.quorate.core.redis.Budget;
import io.quorate.core.redis.RedisEnvironment;

/**
 * A computation that is too long for the event loop. It shares no mutable state with the core while it runs, and reads
 * a snapshot of the partition's store, taken when {@link Effect.RunTask} has its turn among the store's work.
 */
public interface LongTask {

    /** The worker as a task sees it. Its methods may block. */
    interface Host extends Budget.Allowance {
        /** The snapshot. The worker closes it. */
        StoreView store();

        RedisEnvironment environment();
    }

    void run(Host host);

    /** Whether the task keeps its snapshot until it is released, so that it can be run again once it has ended. */
    default boolean keepsSnapshot() {
        return false;
    }
}
