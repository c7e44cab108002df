package io.quorate.benchmarks.cluster;

import io.quorate.acceptance.harness.Polling;
import io.quorate.benchmarks.stores.BullMq;
import io.quorate.benchmarks.stores.FaultTarget;
import io.quorate.benchmarks.stores.Workspace;
import io.quorate.node.cluster.Signals.Signal;
import io.quorate.platform.threads.Pause;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Counts the BullMQ jobs that a store loses while its servers are killed and paused, one at a time. */
public final class JobLossBenchmark {
    /** Longer than the clients' socket timeout. The fault of a leader also lasts until it is replaced. */
    private static final Duration MIN_FAULT = Duration.ofSeconds(5);

    private static final Duration FAILOVER_TIMEOUT = Duration.ofMinutes(2);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    /** The faults, in the order in which they repeat. A follower that has clients is their gateway. */
    private enum Fault {
        KILL_LEADER(Signal.KILL, true),
        KILL_FOLLOWER(Signal.KILL, false),
        PAUSE_LEADER(Signal.STOP, true),
        PAUSE_FOLLOWER(Signal.STOP, false);

        private final Signal signal;
        private final boolean ofLeader;

        Fault(Signal signal, boolean ofLeader) {
            this.signal = signal;
            this.ofLeader = ofLeader;
        }
    }

    private final FaultTarget store;
    private final Consumer<String> events;

    /** @param events receives a line for each fault */
    public JobLossBenchmark(FaultTarget store, Consumer<String> events) {
        this.store = store;
        this.events = events;
    }

    /** Spreads the faults over the jobs. More jobs are added until the last fault has ended, so that each occurs under load. */
    public BullMq.Result run(Workspace workspace, int jobs, int faults) {
        store.awaitHealthy();
        Map<String, Object> settings = Map.of("ports", store.servers(), "sentinels", store.sentinels());
        try (BullMq queue = new BullMq(workspace, settings)) {
            for (int i = 0; i < faults; i++) {
                List<Integer> connections = queue.awaitAcknowledged((i + 1L) * jobs / (faults + 1));
                inject(Fault.values()[i % Fault.values().length], connections);
                store.awaitHealthy();
            }
            queue.awaitAcknowledged(jobs);
            return queue.finish();
        }
    }

    private void inject(Fault fault, List<Integer> connections) {
        int leader = awaitLeader(server -> true);
        int victim = fault.ofLeader
                ? leader
                : Stream.concat(connections.stream(), store.servers().stream())
                        .filter(server -> server != leader)
                        .findFirst()
                        .orElseThrow();
        String role = fault.ofLeader ? "the leader" : connections.contains(victim) ? "a gateway" : "a follower";
        events.accept("SIG%s to %s at port %d".formatted(fault.signal, role, victim));
        store.signal(victim, fault.signal);
        Pause.millis(MIN_FAULT.toMillis());
        awaitLeader(server -> server != victim);
        if (fault.signal == Signal.KILL) {
            store.restart(victim);
        } else {
            store.signal(victim, Signal.CONT);
        }
    }

    private int awaitLeader(Predicate<Integer> acceptable) {
        return Polling.value(
                        FAILOVER_TIMEOUT, POLL_INTERVAL, () -> store.leader().filter(acceptable), Optional::isPresent)
                .orElseThrow(() -> new IllegalStateException(
                        "There is no leader after %d s.".formatted(FAILOVER_TIMEOUT.toSeconds())));
    }
}
