package io.quorate.simulation.client;

import io.quorate.api.Bytes;
import io.quorate.api.WatchOutcome;
import io.quorate.api.WatchRequest;
import io.quorate.core.cluster.Now;
import io.quorate.core.message.ClientRequest;
import io.quorate.simulation.check.ReplicaChecks;
import io.quorate.simulation.cluster.SimulatedCluster;
import io.quorate.simulation.cluster.SimulatedWorker;
import io.quorate.simulation.machine.Promise;
import io.quorate.simulation.machine.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.LongSupplier;

/** Clients that watch, each through some worker, from which they go to another one with the position that they have. */
final class WatchCalls {
    private static final List<Bytes> PREFIXES = List.of(Bytes.EMPTY, Bytes.utf8("key-"));
    private static final UUID CLUSTER = new UUID(0, 1);
    private static final long SLACK_NANOS = 2_000 * Now.NANOS_PER_MILLI;
    private static final double LEAVES = 0.004;
    private static final int END_LOOKS = 40;
    private static final long END_PAUSE_NANOS = 250 * Now.NANOS_PER_MILLI;

    private record Poll(Watcher watcher, long stay, int partition) {}

    private final SimulatedCluster world;
    private final ReplicaChecks invariants;
    private final int partitions;
    private final LongSupplier tickets;
    private final List<Watcher> watchers = new ArrayList<>();
    private final Map<Long, Poll> underWay = new TreeMap<>();

    WatchCalls(SimulatedCluster world, ReplicaChecks invariants, int partitions, LongSupplier tickets) {
        this.world = world;
        this.invariants = invariants;
        this.partitions = partitions;
        this.tickets = tickets;
    }

    /** Looks after the watchers: some are sent to another worker, and some have lost theirs. */
    void tend(SimulatedWorker any) {
        while (watchers.size() < PREFIXES.size()) {
            watchers.add(new Watcher(world, invariants, CLUSTER, partitions, PREFIXES.get(watchers.size()), any));
        }
        for (Watcher watcher : watchers) {
            if (!watcher.hasItsWorker() || world.time.chance(LEAVES)) {
                watcher.goTo(any);
            }
            watcher.retry();
            ask(watcher);
        }
    }

    private void ask(Watcher watcher) {
        for (WatchRequest request : watcher.ask()) {
            long ticket = tickets.getAsLong();
            underWay.put(ticket, new Poll(watcher, watcher.stay(), request.partition()));
            long timeoutNanos = request.waitMillis() * Now.NANOS_PER_MILLI + SLACK_NANOS;
            watcher.worker().request(ticket, new ClientRequest.Watch(request), timeoutNanos);
        }
    }

    void answered(long ticket, WatchOutcome outcome) {
        Poll poll = underWay.remove(ticket);
        if (poll == null || poll.watcher().stay() != poll.stay()) {
            return;
        }
        poll.watcher().answered(poll.partition(), outcome);
        world.time.within(1_000, 40_000, () -> {
            if (poll.watcher().stay() == poll.stay()) {
                ask(poll.watcher());
            }
        });
    }

    /** Checks at the end, without faults, that every watch gets to where the log is now. */
    void awaitEnd() {
        long[] ends = new long[partitions];
        for (int partition = 0; partition < partitions; partition++) {
            ends[partition] = invariants.committed(partition).last();
        }
        Optional<String> behind = behind(ends);
        for (int look = 1; look < END_LOOKS && behind.isPresent(); look++) {
            world.time.runUntil(world.time.nanos() + END_PAUSE_NANOS);
            watchers.forEach(watcher -> {
                watcher.retry();
                ask(watcher);
            });
            behind = behind(ends);
        }
        behind.ifPresent(words -> {
            throw new Violation(Promise.CALM_SUCCEEDS, words);
        });
    }

    private Optional<String> behind(long[] ends) {
        return watchers.stream()
                .map(watcher -> watcher.behind(ends))
                .flatMap(Optional::stream)
                .findFirst();
    }
}
