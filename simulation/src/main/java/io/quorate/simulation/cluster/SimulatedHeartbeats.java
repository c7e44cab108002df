package io.quorate.simulation.cluster;

import io.quorate.api.Partitioner;
import io.quorate.core.cluster.Now;
import io.quorate.core.cluster.RedisEndpoints;
import io.quorate.core.cluster.WorkerAddress;
import io.quorate.core.message.Heartbeat;
import io.quorate.core.message.HeartbeatResponse;
import io.quorate.core.worker.WorkerCore;
import io.quorate.core.worker.health.HealthMonitor;
import io.quorate.core.worker.health.HeartbeatSchedule;
import io.quorate.core.worker.health.PeerProbes;
import io.quorate.simulation.machine.Event;
import io.quorate.simulation.machine.Invariant;
import io.quorate.simulation.machine.Timeline;
import io.quorate.simulation.machine.Violation;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends a worker's heartbeats to the active controller: periodically, and immediately on a problem. At most one is in
 * flight.
 */
final class SimulatedHeartbeats {
    private static final long INTERVAL_MILLIS = 200;
    private static final long TIMEOUT_NANOS = 1_500 * Now.NANOS_PER_MILLI;

    private final SimulatedWorker worker;
    private final SimulatedCluster cluster;
    private final Timeline time;
    private final TreeSet<String> unreachable = new TreeSet<>();
    private Optional<UUID> clusterId = Optional.empty();
    private HeartbeatSchedule heartbeatSchedule = new HeartbeatSchedule(INTERVAL_MILLIS);
    private @Nullable HealthMonitor health;
    private long processEpoch;
    private long sequence;
    private boolean full;
    private boolean inFlight;
    private boolean sendAgain;

    SimulatedHeartbeats(SimulatedWorker worker, SimulatedCluster cluster) {
        this.worker = worker;
        this.cluster = cluster;
        this.time = cluster.time;
    }

    void start(Supplier<HealthMonitor.Syncs> syncs) {
        health = new HealthMonitor(worker.id, worker.core().orElseThrow(), worker.now());
        if (cluster.monitorsHealth()) {
            measure(syncs);
        }
        processEpoch++;
        sequence = 0;
        full = true;
        heartbeatSchedule = new HeartbeatSchedule(INTERVAL_MILLIS);
        inFlight = false;
        unreachable.clear();
        schedule(processEpoch);
    }

    HealthMonitor health() {
        return Objects.requireNonNull(health);
    }

    private void measure(Supplier<HealthMonitor.Syncs> syncs) {
        worker.whileAlive(HealthMonitor.TICK_MILLIS * Now.NANOS_PER_MILLI, () -> measure(syncs));
        if (health().isActive() && !worker.isPaused()) {
            health().tick(syncs.get(), _ -> PeerProbes.Segments.UNKNOWN, worker.now())
                    .forEach(id -> probe(cluster.worker(id)));
            if (health().isUrgent()) {
                sendSoon();
            }
        }
    }

    /** A probe takes no time, and is lost only on a cut link. */
    private void probe(SimulatedWorker peer) {
        if (!peer.isPaused()
                && cluster.network.reaches(worker.id, peer.id)
                && cluster.network.reaches(peer.id, worker.id)) {
            health().probeAnswered(
                            peer.id,
                            peer.core().orElseThrow().map().version(),
                            peer.health().isFit());
        }
    }

    void stop() {
        processEpoch++;
    }

    void forgetCluster() {
        clusterId = Optional.empty();
    }

    private void schedule(long epoch) {
        if (epoch == processEpoch) {
            if (worker.core()
                    .filter(core -> heartbeatSchedule.dueInMillis(core, worker.now()) <= INTERVAL_MILLIS / 2)
                    .isPresent()) {
                send();
            }
            time.after(INTERVAL_MILLIS * Now.NANOS_PER_MILLI, () -> schedule(epoch));
        }
    }

    void sendSoon() {
        sendAgain = true;
        long epoch = processEpoch;
        time.within(50, 500, () -> {
            if (epoch == processEpoch && sendAgain) {
                send();
            }
        });
    }

    void onConnectionRefused(String other) {
        if (unreachable.add(other)) {
            sendSoon();
        }
    }

    void reached(String other) {
        unreachable.remove(other);
    }

    private void send() {
        Optional<SimulatedController> controller = cluster.controllers.heartbeatTarget(worker.id);
        if (inFlight || controller.isEmpty() || worker.isPaused()) {
            return;
        }
        worker.core().ifPresent(core -> {
            inFlight = true;
            sendAgain = false;
            Heartbeat heartbeat = heartbeat(core);
            long epoch = processEpoch;
            long number = sequence;
            exchange(controller.get(), heartbeat, response -> onResponse(epoch, number, response));
            time.after(TIMEOUT_NANOS, () -> onTimeout(epoch, number));
        });
    }

    private void exchange(SimulatedController controller, Heartbeat heartbeat, Consumer<HeartbeatResponse> callback) {
        time.publish(new Event.HeartbeatSent(worker.id, controller.id));
        if (cluster.network.reaches(worker.id, controller.id)) {
            Consumer<HeartbeatResponse> reply = cluster.network.isCut(controller.id, worker.id)
                    ? _ -> {}
                    : response -> deliver(controller.id, worker.id, () -> callback.accept(response));
            deliver(worker.id, controller.id, () -> controller.heartbeat(heartbeat, reply));
        }
    }

    private void deliver(String from, String to, Runnable arrive) {
        long lag = cluster.network.lagMicros(from, to);
        time.within(lag + 100, lag + 2_000, arrive);
    }

    private Heartbeat heartbeat(WorkerCore core) {
        sequence++;
        List<Integer> stalled = core.stalled(worker.now());
        boolean fullReport = full || core.reports.isFullReportDue();
        boolean healthy = !fullReport && unreachable.isEmpty() && stalled.isEmpty();
        long quietMillis = heartbeatSchedule.sent(core, healthy, worker.now());
        return new Heartbeat(
                worker.id,
                clusterId,
                worker.member().disk(),
                worker.incarnation(),
                new WorkerAddress("http://" + worker.id, worker.id + ":1", redis()),
                cluster.zone(worker.id),
                false,
                Optional.empty(),
                worker.now().wallMillis(),
                core.map().version(),
                quietMillis,
                sequence,
                fullReport,
                fullReport ? core.reports.takeAll() : core.reports.take(1_024),
                List.copyOf(unreachable),
                stalled,
                cluster.releases.of(worker.id),
                0,
                worker.diskIsFull(),
                0,
                worker.watermark(core),
                cluster.loops(worker.id),
                Optional.empty(),
                health().takeReport(true),
                false,
                Optional.empty(),
                cluster.nodes.map(nodes -> nodes.announcement(worker)));
    }

    /** With CRC16, every incarnation advertises another address. */
    private RedisEndpoints redis() {
        Optional<String> address = Optional.of(worker.id + "-" + worker.incarnation() + ":2");
        return cluster.topology.partitioner() == Partitioner.CRC16
                ? new RedisEndpoints(address, Optional.empty(), Optional.empty(), 0)
                : RedisEndpoints.NONE;
    }

    private void onResponse(long epoch, long number, HeartbeatResponse response) {
        if (epoch != processEpoch || number != sequence || !inFlight) {
            return;
        }
        inFlight = false;
        if (!(response instanceof HeartbeatResponse.Accepted)) {
            health().heartbeatFailed();
            worker.core().ifPresent(core -> core.reports.lost());
        }
        switch (response) {
            case HeartbeatResponse.Accepted received -> {
                full = received.fullReportWanted();
                health().heartbeatAccepted(received.degraded());
                clusterId = Optional.of(received.cluster());
                worker.core().ifPresent(core -> core.level(received.level()));
                sendAgain |= !worker.isConfirmed();
                worker.registered();
                received.map().ifPresent(worker::map);
            }
            case HeartbeatResponse.NotActive _, HeartbeatResponse.NotReady _ -> {}
            case HeartbeatResponse.Rejected rejection -> onRejected(rejection);
        }
        if (sendAgain) {
            send();
        }
    }

    /** A worker that returns with a new disk too soon retries. A stale disk is discarded. */
    private void onRejected(HeartbeatResponse.Rejected rejection) {
        switch (rejection.kind()) {
            case DUPLICATE_ID -> {}
            case OLD_COPY -> worker.restartEmpty();
            case OTHER_CLUSTER, OTHER_SETTINGS -> {
                // An upgrade may have skipped a worker that the cluster did not know.
                if (!cluster.releases.upgrade(worker.id)) {
                    throw new Violation(Invariant.CORE_CHECK, worker.id + " was rejected: " + rejection);
                }
            }
        }
    }

    private void onTimeout(long epoch, long number) {
        if (epoch == processEpoch && number == sequence && inFlight) {
            health().heartbeatFailed();
            inFlight = false;
            worker.core().ifPresent(core -> core.reports.lost());
        }
    }
}
