package io.quorate.core.worker;

import io.quorate.api.Consistency;
import io.quorate.api.ReadOutcome;
import io.quorate.api.ReadRequest;
import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.Now;
import io.quorate.core.cluster.PartitionRoute;
import io.quorate.core.replica.state.Positions;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;

/**
 * Spares reads that may be stale the way to a leader far away: a worker without a replica first asks a neighbour, a replica
 * in its own region. That answers with whatever it has, and the worker that asked judges whether it will do.
 */
final class RegionalReads {
    /** How long a neighbour has before the leader is asked. */
    static final long TIMEOUT_NANOS = 100 * Now.NANOS_PER_MILLI;

    private RegionalReads() {}

    /** Empty if there is none, or if the leader is as near and will do better. */
    static Optional<String> neighbour(ReadRequest read, PartitionRoute route, ClusterMap map, String self) {
        String region = map.regions().get(self);
        if (region == null || route.configuration().memberOf(self).isPresent()) {
            return Optional.empty();
        }
        Predicate<Member> near = member -> region.equals(map.regions().get(member.worker()));
        return read.consistency() == Consistency.BOUNDED
                        && route.leader().filter(near).isPresent()
                ? Optional.empty()
                : route.configuration().members().stream()
                        .filter(near)
                        .map(Member::worker)
                        .findFirst();
    }

    /** What the client is told; empty if the leader has to be asked. */
    static Optional<ReadOutcome> validate(ReadRequest read, ReadOutcome outcome, int partition, Freshness freshness) {
        ReadOutcome.Served served = outcome.answeredBy().orElse(null);
        if (served == null || served.consistency() == Consistency.LINEARIZABLE) {
            return Optional.of(outcome);
        }
        OptionalLong stalenessNanos = freshness.stalenessNanos(partition, Positions.of(served.applied()));
        if (!Freshness.satisfies(read, served.applied(), stalenessNanos)) {
            return Optional.empty();
        }
        var validated = new ReadOutcome.Served(
                served.worker(), served.role(), read.consistency(), served.applied(), Freshness.millis(stalenessNanos));
        return Optional.of(
                outcome instanceof ReadOutcome.Found found
                        ? new ReadOutcome.Found(found.record(), validated)
                        : new ReadOutcome.Missing(validated));
    }
}
