package io.quorate.client.routing;

import io.quorate.client.protocol.Target;
import io.quorate.client.timing.Deadline;
import java.util.OptionalInt;

/** Provides the routes from keys to workers. Thread-safe. */
public interface Router {
    /** The start of the error message when no partition map could be fetched. */
    String NO_MAP = "No controller or worker returned a partition map";

    /** A table with at least one worker, or why there is none. */
    sealed interface Routes permits RouteTable, Unavailable {
        /** Returns the partition of a key, or empty if it cannot be computed. */
        default OptionalInt partition(Target key) {
            return OptionalInt.empty();
        }
    }

    /** @param mayRecover whether a node is running, but is slow or has no map yet */
    record Unavailable(String detail, boolean mayRecover) implements Routes {}

    /** Blocks until the first map arrives or the deadline expires. */
    Routes routes(Deadline deadline) throws InterruptedException;

    /** Reports that the routes may be stale. Does not block. */
    default void invalidate() {}
}
