package io.quorate.simulation.cluster;

import io.quorate.api.Partitioning;
import io.quorate.api.Problem;
import io.quorate.api.ReadRequest;
import io.quorate.api.WriteRequest;
import io.quorate.core.cluster.Now;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.replica.lock.Claim;
import io.quorate.simulation.machine.Timeline;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Observes which requests wait for the locks of long requests. With the simulation's small limits on the log, a long write
 * takes seconds, so such a request may time out without any fault.
 */
public final class LongLockWaits {
    private static final long SAMPLE_NANOS = 100 * Now.NANOS_PER_MILLI;

    /** Consecutive long requests leave short gaps between their locks. */
    private static final double MIN_BLOCKED_SHARE = 0.75;

    private static final class Wait {
        final Map<Integer, Claim> claims;
        int samples;
        int blocked;

        Wait(Map<Integer, Claim> claims) {
            this.claims = claims;
        }
    }

    private final Timeline time;
    private final Partitioning partitioning;
    private final Supplier<Stream<ReplicaInspector>> replicas;
    private final Map<Long, Wait> waits = new HashMap<>();
    private boolean isSampling;

    LongLockWaits(Timeline time, Partitioning partitioning, Supplier<Stream<ReplicaInspector>> replicas) {
        this.time = time;
        this.partitioning = partitioning;
        this.replicas = replicas;
    }

    void sent(long requestId, ClientRequest request) {
        Map<Integer, Claim> claims = claimsOf(request);
        if (!claims.isEmpty()) {
            waits.put(requestId, new Wait(claims));
            sampleSoon();
        }
    }

    void ended(long requestId) {
        waits.remove(requestId);
    }

    /**
     * Whether the request that is being answered was rejected because of a lock, and long requests have indeed locked its
     * own keys for most of its time.
     */
    public boolean explain(long requestId, Problem problem) {
        Wait wait = waits.get(requestId);
        return problem == Problem.OVERLOADED
                && wait != null
                && wait.blocked > 0
                && wait.blocked >= MIN_BLOCKED_SHARE * wait.samples;
    }

    /** A Redis request has none, because it waits for a long request without a timeout. */
    private Map<Integer, Claim> claimsOf(ClientRequest request) {

        return switch (request) {
            case ClientRequest.Write(WriteRequest write)
            when write.clears() -> Map.of(request.partition(partitioning), Claim.toClear());
            case ClientRequest.Write(WriteRequest write) ->
                write.commands().stream()
                        .collect(Collectors.groupingBy(
                                command -> partitioning.of(command.key()),
                                Collectors.collectingAndThen(Collectors.toList(), Claim::of)));
            case ClientRequest.Read(ReadRequest read) -> Map.of(partitioning.of(read.key()), Claim.toRead(read.key()));
            case ClientRequest.Scan scan ->
                Map.of(scan.request().partition(), Claim.toList(scan.request().prefix()));
            default -> Map.of();
        };
    }

    private void sampleSoon() {
        if (!isSampling && !waits.isEmpty()) {
            isSampling = true;
            time.after(SAMPLE_NANOS, () -> {
                isSampling = false;
                for (Wait wait : waits.values()) {
                    wait.samples++;
                    wait.blocked += isBlocked(wait) ? 1 : 0;
                }
                sampleSoon();
            });
        }
    }

    private boolean isBlocked(Wait wait) {
        return replicas.get()
                .anyMatch(replica -> wait.claims.containsKey(replica.partition())
                        && replica.longRequestBlocks(wait.claims.get(replica.partition())));
    }
}
