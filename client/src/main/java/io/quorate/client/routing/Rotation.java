package io.quorate.client.routing;

import io.quorate.client.http.Address;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Picks the worker for each attempt of one call: the best candidate not yet tried in the current round. */
public final class Rotation {
    private final Set<Address> tried = new HashSet<>();

    /** Returns the next worker, starting a new round once all have been tried. */
    public KnownWorker next(List<KnownWorker> candidates) {
        if (isRoundComplete(candidates)) {
            tried.clear();
        }
        KnownWorker next = candidates.stream()
                .filter(worker -> !tried.contains(worker.address()))
                .findFirst()
                .orElseThrow();
        tried.add(next.address());
        return next;
    }

    public boolean isRoundComplete(List<KnownWorker> candidates) {
        return candidates.stream().allMatch(worker -> tried.contains(worker.address()));
    }
}
