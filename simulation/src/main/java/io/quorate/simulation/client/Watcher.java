package io.quorate.simulation.client;

import io.quorate.api.Bytes;
import io.quorate.api.KeyChange;
import io.quorate.api.Problem;
import io.quorate.api.Revision;
import io.quorate.api.WatchOutcome;
import io.quorate.api.WatchRequest;
import io.quorate.core.cluster.Now;
import io.quorate.core.collection.StoredCollection;
import io.quorate.core.key.Key;
import io.quorate.core.log.Change;
import io.quorate.core.log.Entry;
import io.quorate.core.log.Space;
import io.quorate.core.message.ClientReply;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.watch.ClusterWatch;
import io.quorate.core.watch.WatchPosition;
import io.quorate.core.watch.WatchScope;
import io.quorate.simulation.check.CommittedLog;
import io.quorate.simulation.check.ReplicaChecks;
import io.quorate.simulation.check.TimeChecks;
import io.quorate.simulation.cluster.Coverage;
import io.quorate.simulation.cluster.SimulatedCluster;
import io.quorate.simulation.cluster.SimulatedWorker;
import io.quorate.simulation.machine.Invariant;
import io.quorate.simulation.machine.Violation;
import java.util.Arrays;
import java.util.Optional;
import java.util.UUID;

/** A watching client. It checks that it receives every committed change of its keys exactly once, in order. */
final class Watcher {
    private static final UUID CLUSTER = new UUID(0, 1);
    private static final int WAIT_MILLIS = 1_000;
    private static final long SLACK_NANOS = 2_000 * Now.NANOS_PER_MILLI;
    private static final double RECONNECT_PROBABILITY = 0.004;
    private static final double SLOW = 0.1;
    private static final double BUFFER_FULL = 0.02;

    /** The position after the last entry is always retained. */
    private static final long MIN_ENTRIES_BEHIND = 1;

    /** The last delivered change, or the last entry before the watch started. */
    private record Position(long index, int item) {}

    private record Logged(long index, KeyChange change) {}

    private final SimulatedCluster cluster;
    private final ReplicaChecks invariants;
    private final WatchScope scope;
    private final Bytes prefix;
    private final Position[] delivered;
    private SimulatedWorker worker;
    private long processEpoch;

    /** Each connection has its own. Responses on earlier connections are ignored. */
    private ClusterWatch watch;

    Watcher(SimulatedCluster cluster, ReplicaChecks invariants, Bytes prefix, SimulatedWorker worker) {
        int partitions = cluster.topology.partitions();
        this.cluster = cluster;
        this.invariants = invariants;
        this.scope = new WatchScope(CLUSTER, partitions, 0, partitions);
        this.prefix = prefix;
        this.delivered = new Position[partitions];
        start(worker, Optional.empty());
    }

    /** Resumes. A watcher that has lost its worker, or any other by chance, first reconnects to this one. */
    void maintain(SimulatedWorker any) {
        if (worker.processEpoch() != processEpoch || cluster.time.chance(RECONNECT_PROBABILITY)) {
            reconnect(any);
        }
        resume();
    }

    private void reconnect(SimulatedWorker other) {
        boolean hasPosition = watch.hasStarted() && watch.failure().isEmpty();
        start(other, hasPosition ? Optional.of(watch.position().text()) : Optional.empty());
    }

    /** Connects to a worker, using only the text form of the position, if there is one. */
    private void start(SimulatedWorker other, Optional<String> position) {
        worker = other;
        processEpoch = other.processEpoch();
        Optional<WatchPosition> from =
                position.map(text -> WatchPosition.parse(text).orElseThrow());
        if (from.isEmpty()) {
            Arrays.fill(delivered, null);
        }
        watch = new ClusterWatch(scope, prefix, from, WAIT_MILLIS);
    }

    void resume() {
        if (watch.failure().isPresent() || worker.processEpoch() != processEpoch) {
            reconnect(worker);
        }
        watch.retry();
        consume();
        poll();
    }

    private void poll() {
        ClusterWatch polled = watch;
        for (WatchRequest request : polled.nextRequests()) {
            long requestId = cluster.requests.expect(
                    reply -> onResponse(polled, request.partition(), (ClientReply.Watched) reply));
            long timeoutNanos = request.waitMillis() * Now.NANOS_PER_MILLI + SLACK_NANOS;
            worker.request(requestId, new ClientRequest.Watch(request), timeoutNanos);
        }
    }

    private void onResponse(ClusterWatch polled, int partition, ClientReply.Watched reply) {
        if (polled != watch) {
            return;
        }
        watch.onReply(partition, reply, !cluster.time.chance(BUFFER_FULL));
        consume();
        switch (reply.outcome()) {
            case WatchOutcome.Changes _ -> checkPosition(partition);
            case WatchOutcome.NotServed failure -> checkFailure(partition, failure);
        }
        cluster.time.within(1_000, 40_000, () -> {
            if (polled == watch) {
                poll();
            }
        });
    }

    /** Consumes the available changes. A slow client sometimes stops in the middle of an entry. */
    private void consume() {
        int max = cluster.time.chance(SLOW) ? cluster.time.random.nextInt(3) : Integer.MAX_VALUE;
        for (int taken = 0; taken < max; taken++) {
            Optional<ClusterWatch.Delivery> next = watch.next();
            if (next.isEmpty()) {
                return;
            }
            deliver(next.get());
        }
    }

    /** A delivered position may be rejected only if it is no longer retained, or the partition was cleared. */
    private void checkFailure(int partition, WatchOutcome.NotServed failure) {
        if (failure.problem() != Problem.POSITION_GONE) {
            return;
        }
        cluster.coverage.record(Coverage.RareEvent.WATCH_POSITION_GONE);
        CommittedLog log = invariants.committed(partition);
        long entriesBehind = watch.position()
                .after(partition)
                .map(after -> log.last() - after.index() + (watch.isAtEntryBoundary(partition) ? 0 : 1))
                .orElse(0L);
        boolean justified = failure.detail().contains("retains changes")
                || (failure.detail().contains("were flushed") && wasCleared(partition, log.last()));
        if (!justified || entriesBehind < MIN_ENTRIES_BEHIND) {
            throw new Violation(
                    Invariant.WATCH_IS_WHOLE,
                    "a position delivered %d entries ago was rejected: %s".formatted(entriesBehind, failure));
        }
    }

    private void deliver(ClusterWatch.Delivery delivery) {
        cluster.coverage.record(Coverage.RareEvent.CHANGE_WATCHED);
        Optional<Logged> expected = next(delivery.partition(), Long.MAX_VALUE);
        if (!expected.map(logged -> withoutOffset(logged.change()))
                .equals(Optional.of(withoutOffset(delivery.change())))) {
            throw new Violation(
                    Invariant.WATCH_IS_WHOLE,
                    "a watch of partition %d after %s received %s, but the log has %s"
                            .formatted(
                                    delivery.partition(),
                                    delivered[delivery.partition()],
                                    delivery.change(),
                                    expected));
        }
        delivered[delivery.partition()] =
                new Position(expected.orElseThrow().index(), delivery.change().item());
    }

    private static KeyChange withoutOffset(KeyChange change) {
        return switch (change) {
            case KeyChange.Put put ->
                new KeyChange.Put(put.key(), TimeChecks.withoutOffset(put.record()), put.item(), 0);
            case KeyChange.Deleted _ -> new KeyChange.Deleted(change.key(), change.revision(), change.item(), 0);
            case KeyChange.Expired _ -> new KeyChange.Expired(change.key(), change.revision(), change.item(), 0);
        };
    }

    /** Checks that every change up to the watch's position was delivered. */
    private void checkPosition(int partition) {
        Revision upTo = watch.position().after(partition).orElseThrow();
        if (upTo.index() > invariants.committed(partition).last()) {
            throw new Violation(
                    Invariant.WATCH_IS_WHOLE,
                    "a watch of partition %d reached %s, which is not committed".formatted(partition, upTo));
        }
        if (delivered[partition] == null) {
            delivered[partition] = new Position(upTo.index(), Integer.MAX_VALUE);
        }
        if (wasCleared(partition, upTo.index())) {
            throw new Violation(
                    Invariant.WATCH_IS_WHOLE,
                    "a watch of partition %d reached %s and skipped a clear".formatted(partition, upTo));
        }
        next(partition, watch.isAtEntryBoundary(partition) ? upTo.index() : upTo.index() - 1)
                .ifPresent(missed -> {
                    throw new Violation(
                            Invariant.WATCH_IS_WHOLE,
                            "a watch of partition %d reached %s and missed %s".formatted(partition, upTo, missed));
                });
    }

    /** Whether the partition was cleared after the last delivered change, up to the index. */
    private boolean wasCleared(int partition, long upTo) {
        Position after = delivered[partition];
        return after != null && invariants.committed(partition).wasCleared(prefix, after.index(), upTo);
    }

    /** Returns the first undelivered change up to the index. */
    private Optional<Logged> next(int partition, long upTo) {
        Position after = delivered[partition];
        if (after == null) {
            return Optional.empty();
        }
        CommittedLog log = invariants.committed(partition);
        for (long index = Math.max(1, after.index()); index <= Math.min(upTo, log.last()); index++) {
            Entry entry = log.entry(index);
            int from = index == after.index() ? after.item() : -1;
            for (int item = 0; item < entry.changes().size(); item++) {
                Optional<KeyChange> change = item > from ? change(entry, item) : Optional.empty();
                if (change.isPresent()) {
                    return Optional.of(new Logged(index, change.get()));
                }
            }
        }
        return Optional.empty();
    }

    private Optional<KeyChange> change(Entry entry, int item) {
        Revision revision = new Revision(entry.term(), entry.index());
        Optional<KeyChange> change = switch (entry.changes().get(item)) {
            case Change.Put put ->
                Optional.of(new KeyChange.Put(
                        put.key(), StoredCollection.summarize(put.record()), item, entry.logTimeMillis()));
            case Change.Delete delete ->
                Optional.of(new KeyChange.Deleted(delete.key(), revision, item, entry.logTimeMillis()));
            case Change.Expire expire
            when expire.space() == Space.KEYS ->
                Optional.of(new KeyChange.Expired(expire.key(), revision, item, entry.logTimeMillis()));
            default -> Optional.empty();
        };
        return change.filter(found -> found.key().startsWith(prefix) && Key.isKey(found.key()));
    }

    /** Describes a partition in which the watch has not reached the given index. */
    Optional<String> behind(long[] ends) {
        for (int partition = 0; partition < ends.length; partition++) {
            long upTo = watch.position().after(partition).map(Revision::index).orElse(0L);
            if (upTo < ends[partition] || !watch.isAtEntryBoundary(partition)) {
                return Optional.of("without faults, a watch of partition %d on %s is stuck at %d of %d"
                        .formatted(partition, worker.id, upTo, ends[partition]));
            }
        }
        return Optional.empty();
    }
}
