package io.quorate.simulation.client;

import io.quorate.api.Bytes;
import io.quorate.api.WatchRequest;
import io.quorate.core.cluster.Now;
import io.quorate.core.message.ClientReply;
import io.quorate.core.message.ClientRequest;
import io.quorate.simulation.check.ReplicaChecks;
import io.quorate.simulation.cluster.SimulatedCluster;
import io.quorate.simulation.cluster.SimulatedWorker;
import io.quorate.simulation.machine.Invariant;
import io.quorate.simulation.machine.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Runs the watchers. Each polls one worker, and resumes from its position when it reconnects to another. */
final class WatchCalls {
    private static final List<Bytes> PREFIXES = List.of(Bytes.EMPTY, Bytes.utf8("key-"));
    private static final UUID CLUSTER = new UUID(0, 1);
    private static final long SLACK_NANOS = 2_000 * Now.NANOS_PER_MILLI;
    private static final double RECONNECT_PROBABILITY = 0.004;
    private static final int END_POLLS = 40;
    private static final long END_PAUSE_NANOS = 250 * Now.NANOS_PER_MILLI;

    private final SimulatedCluster cluster;
    private final ReplicaChecks invariants;
    private final int partitions;
    private final List<Watcher> watchers = new ArrayList<>();

    WatchCalls(SimulatedCluster cluster, ReplicaChecks invariants, int partitions) {
        this.cluster = cluster;
        this.invariants = invariants;
        this.partitions = partitions;
    }

    /** Reconnects the watchers that lost their worker, and a few others at random. */
    void maintain(SimulatedWorker any) {
        while (watchers.size() < PREFIXES.size()) {
            watchers.add(new Watcher(cluster, invariants, CLUSTER, partitions, PREFIXES.get(watchers.size()), any));
        }
        for (Watcher watcher : watchers) {
            if (!watcher.isConnected() || cluster.time.chance(RECONNECT_PROBABILITY)) {
                watcher.reconnect(any);
            }
            watcher.retry();
            poll(watcher);
        }
    }

    private void poll(Watcher watcher) {
        for (WatchRequest request : watcher.nextRequests()) {
            long connection = watcher.connection();
            long requestId = cluster.requests.expect(
                    reply -> onResponse(watcher, connection, request.partition(), (ClientReply.Watched) reply));
            long timeoutNanos = request.waitMillis() * Now.NANOS_PER_MILLI + SLACK_NANOS;
            watcher.worker().request(requestId, new ClientRequest.Watch(request), timeoutNanos);
        }
    }

    private void onResponse(Watcher watcher, long connection, int partition, ClientReply.Watched reply) {
        if (watcher.connection() != connection) {
            return;
        }
        watcher.onResponse(partition, reply);
        cluster.time.within(1_000, 40_000, () -> {
            if (watcher.connection() == connection) {
                poll(watcher);
            }
        });
    }

    /** Checks that, without faults, every watch reaches the current end of the log. */
    void awaitEnd() {
        long[] ends = new long[partitions];
        for (int partition = 0; partition < partitions; partition++) {
            ends[partition] = invariants.committed(partition).last();
        }
        Optional<String> behind = behind(ends);
        for (int attempt = 1; attempt < END_POLLS && behind.isPresent(); attempt++) {
            cluster.time.runUntil(cluster.time.nanos() + END_PAUSE_NANOS);
            watchers.forEach(watcher -> {
                watcher.retry();
                poll(watcher);
            });
            behind = behind(ends);
        }
        behind.ifPresent(message -> {
            throw new Violation(Invariant.CALM_SUCCEEDS, message);
        });
    }

    private Optional<String> behind(long[] ends) {
        return watchers.stream()
                .map(watcher -> watcher.behind(ends))
                .flatMap(Optional::stream)
                .findFirst();
    }
}
