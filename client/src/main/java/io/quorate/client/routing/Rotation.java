package io.quorate.client.routing;

import io.quorate.client.http.Address;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Which of the candidates one request asks next: the best that it has not asked in this round. */
public final class Rotation {
    private final Set<Address> tried = new HashSet<>();

    /** The next one; a further round begins when all were asked. */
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

    /** Whether all of them were asked in this round. */
    public boolean isRoundComplete(List<KnownWorker> candidates) {
        return candidates.stream().allMatch(worker -> tried.contains(worker.address()));
    }
}
