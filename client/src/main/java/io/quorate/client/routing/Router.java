package io.quorate.client.routing;

import io.quorate.api.Bytes;
import io.quorate.client.http.Address;
import io.quorate.client.http.Transport;
import io.quorate.client.timing.CallTiming;
import io.quorate.client.timing.Deadline;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Executor;

/** Knows whom to ask for a key; thread-safe. */
public interface Router {
    /** How the detail of a refusal begins when no map could be fetched, so that no worker was asked. */
    String NO_MAP = "No controller or worker answered with a map of the cluster";

    /** The workers that may be asked for a key. */
    sealed interface Candidates {
        /**
         * At least one worker, the best one first.
         *
         * @param replicas how many of them, from the first one on, are known to keep the key
         */
        record Known(List<KnownWorker> workers, int replicas) implements Candidates {
            /** Workers of which nobody knows what they keep. */
            public Known(List<KnownWorker> workers) {
                this(workers, 0);
            }

            /** These workers, beginning with another replica each turn: one in the region, if any is. */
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

    /** The given workers and no others, whatever the key is. */
    static Router ofWorkers(List<Address> workers) {
        return new FixedRouter(workers.stream()
                .map(address -> new KnownWorker(Optional.empty(), address))
                .toList());
    }

    /**
     * The workers that the map of the cluster names.
     *
     * @param seeds controllers or workers that are asked for the map, in this order
     * @param maxMapBytes the longest map that is taken
     * @param background fetches the map again
     */
    static Router ofMap(
            List<Address> seeds, Transport transport, CallTiming timing, int maxMapBytes, Executor background) {
        return new MapRouter(new MapSource(transport, timing, seeds, maxMapBytes), timing, background);
    }

    /** The workers to ask for the key; waits for the first map until the deadline at most. */
    Candidates candidates(Bytes key, Deadline deadline) throws InterruptedException;

    /**
     * The partition of the key; empty when there is no map to tell it. Waits for the first map until the deadline at most.
     */
    OptionalInt partition(Bytes key, Deadline deadline) throws InterruptedException;

    /** Says that the answer of {@link #candidates} may be out of date; does not wait. */
    void invalidate();
}
