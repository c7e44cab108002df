package io.quorate.client.routing;

import io.quorate.api.Bytes;
import io.quorate.client.timing.Deadline;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalInt;

/** Selects the workers to which a request for a key is sent. Thread-safe. */
public interface Router {
    /** The start of the error message when no partition map could be fetched. */
    String NO_MAP = "No controller or worker returned a partition map";

    /** The workers that can serve a key. */
    sealed interface Candidates {
        /**
         * At least one worker, best first.
         *
         * @param replicas how many of the leading workers are known to store the key
         */
        record Known(List<KnownWorker> workers, int replicas) implements Candidates {
            /** Creates candidates whose replicas are unknown. */
            public Known(List<KnownWorker> workers) {
                this(workers, 0);
            }

            /**
             * Returns the workers with the replicas rotated by {@code offset}, and those in the client's region first.
             */
            public List<KnownWorker> rotated(int offset, String region) {
                List<KnownWorker> rotated = new ArrayList<>(workers);
                Collections.rotate(rotated.subList(0, replicas), -Math.floorMod(offset, Math.max(1, replicas)));
                if (!region.isEmpty()) {
                    rotated.subList(0, replicas)
                            .sort(Comparator.comparing(
                                    worker -> !worker.region().equals(region)));
                }
                return rotated;
            }
        }

        /**
         * No worker is known.
         *
         * @param mayRecover whether that may change soon
         */
        record None(String detail, boolean mayRecover) implements Candidates {}
    }

    /** Returns the workers for a key. Blocks until the first map arrives or the deadline expires. */
    Candidates candidates(Bytes key, Deadline deadline) throws InterruptedException;

    /** Returns the partition of a key, or empty without a map. Blocks like {@link #candidates}. */
    OptionalInt partition(Bytes key, Deadline deadline) throws InterruptedException;

    /** Returns a router for the keys of another database, which shares the map. */
    default Router in(int database) {
        return this;
    }

    /** Reports that the routes may be stale. Does not block. */
    void invalidate();
}
