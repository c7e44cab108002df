package io.quorate.client.routing;

import io.quorate.client.http.Address;
import io.quorate.client.http.WireReply;
import io.quorate.client.protocol.ProblemBody;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Picks the worker for each attempt of one call: the best candidate not yet tried in the current round. */
public final class Rotation {
    private final Set<Address> tried = new HashSet<>();

    /** The workers whose release lacks what the request needs. */
    private final Set<Address> outdated = new HashSet<>();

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

    /** Returns a worker's reply. During a rolling upgrade, its refusal of a new feature counts only if all candidates refuse. */
    public WireReply judged(WireReply reply, KnownWorker worker, List<KnownWorker> candidates) {
        if (!ProblemBody.isFromOutdatedWorker(reply)) {
            outdated.remove(worker.address());
            return reply;
        }
        outdated.add(worker.address());
        return candidates.stream().map(KnownWorker::address).allMatch(outdated::contains)
                ? reply
                : new WireReply.NotSent(ProblemBody.OUTDATED.detail());
    }
}
