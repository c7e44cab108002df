package io.quorate.simulation.cluster;

import io.quorate.core.cluster.Now;
import io.quorate.core.cluster.WorkerAddress;
import io.quorate.core.message.Heartbeat;
import io.quorate.core.message.HeartbeatAnswer;
import io.quorate.core.worker.HeartbeatPace;
import io.quorate.core.worker.WorkerCore;
import io.quorate.simulation.machine.Event;
import io.quorate.simulation.machine.Promise;
import io.quorate.simulation.machine.Timeline;
import io.quorate.simulation.machine.Violation;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Consumer;

/** A worker's heartbeats to the active controller: regular, at once when something is wrong, one under way. */
final class SimulatedHeartbeats {
    private static final long INTERVAL_MILLIS = 200;
    private static final long TIMEOUT_NANOS = 1_500 * Now.NANOS_PER_MILLI;

    private final SimulatedWorker worker;
    private final SimulatedCluster world;
    private final Timeline time;
    private final TreeSet<String> unreachable = new TreeSet<>();
    private Optional<UUID> cluster = Optional.empty();
    private HeartbeatPace pace = new HeartbeatPace(INTERVAL_MILLIS);
    private long life;
    private long sequence;
    private boolean full;
    private boolean underWay;
    private boolean again;

    SimulatedHeartbeats(SimulatedWorker worker, SimulatedCluster world) {
        this.worker = worker;
        this.world = world;
        this.time = world.time;
    }

    void begin() {
        life++;
        sequence = 0;
        full = true;
        pace = new HeartbeatPace(INTERVAL_MILLIS);
        underWay = false;
        unreachable.clear();
        regularly(life);
    }

    void end() {
        life++;
    }

    void forgetCluster() {
        cluster = Optional.empty();
    }

    private void regularly(long ofLife) {
        if (ofLife == life) {
            if (worker.core()
                    .filter(core -> pace.dueInMillis(core, worker.now()) <= INTERVAL_MILLIS / 2)
                    .isPresent()) {
                send();
            }
            time.after(INTERVAL_MILLIS * Now.NANOS_PER_MILLI, () -> regularly(ofLife));
        }
    }

    void now() {
        again = true;
        long ofLife = life;
        time.within(50, 500, () -> {
            if (ofLife == life && again) {
                send();
            }
        });
    }

    void refusedConnection(String other) {
        if (unreachable.add(other)) {
            now();
        }
    }

    void reached(String other) {
        unreachable.remove(other);
    }

    private void send() {
        Optional<SimulatedController> controller = world.controllers().asked();
        if (underWay || controller.isEmpty() || worker.isPaused()) {
            return;
        }
        worker.core().ifPresent(core -> {
            underWay = true;
            again = false;
            Heartbeat heartbeat = heartbeat(core);
            long ofLife = life;
            long number = sequence;
            exchange(controller.get(), heartbeat, answer -> answered(ofLife, number, answer));
            time.after(TIMEOUT_NANOS, () -> givenUp(ofLife, number));
        });
    }

    private void exchange(SimulatedController controller, Heartbeat heartbeat, Consumer<HeartbeatAnswer> whenAnswered) {
        time.tell(new Event.Beat(worker.id, controller.id));
        if (world.network.reaches(worker.id, controller.id)) {
            Consumer<HeartbeatAnswer> back = world.network.isCut(controller.id, worker.id)
                    ? _ -> {}
                    : answer -> travel(controller.id, worker.id, () -> whenAnswered.accept(answer));
            travel(worker.id, controller.id, () -> controller.heartbeat(heartbeat, back));
        }
    }

    private void travel(String from, String to, Runnable arrive) {
        long lag = world.network.lagMicros(from, to);
        time.within(lag + 100, lag + 2_000, arrive);
    }

    private Heartbeat heartbeat(WorkerCore core) {
        sequence++;
        List<Integer> stalled = core.stalled(worker.now());
        boolean everything = full || core.fullReportDue();
        boolean calm = !everything && unreachable.isEmpty() && stalled.isEmpty();
        long quietMillis = pace.sent(core, calm, worker.now());
        return new Heartbeat(
                worker.id,
                cluster,
                worker.member().disk(),
                worker.incarnation(),
                new WorkerAddress("http://" + worker.id, worker.id + ":1"),
                world.zone(worker.id),
                false,
                Optional.empty(),
                worker.now().wallMillis(),
                core.map().version(),
                quietMillis,
                sequence,
                everything,
                everything ? core.fullReport() : core.takeReports(1_024),
                List.copyOf(unreachable),
                stalled,
                world.releases().of(worker.id),
                0,
                worker.diskIsFull(),
                0,
                worker.watermark(core));
    }

    private void answered(long ofLife, long number, HeartbeatAnswer answer) {
        if (ofLife != life || number != sequence || !underWay) {
            return;
        }
        underWay = false;
        if (!(answer instanceof HeartbeatAnswer.Heard)) {
            worker.core().ifPresent(WorkerCore::reportsLost);
        }
        switch (answer) {
            case HeartbeatAnswer.Heard heard -> {
                full = heard.fullReportWanted();
                cluster = Optional.of(heard.cluster());
                worker.core().ifPresent(core -> core.level(heard.level()));
                again |= !worker.isConfirmed();
                worker.registered();
                heard.map().ifPresent(worker::map);
            }
            case HeartbeatAnswer.NotActive _, HeartbeatAnswer.NotYet _ -> {}
            case HeartbeatAnswer.Refused refused -> refused(refused);
        }
        if (again) {
            send();
        }
    }

    /** Takes in a refusal. A worker that comes back on another disk too soon tries again; an old copy is given up. */
    private void refused(HeartbeatAnswer.Refused refused) {
        switch (refused.kind()) {
            case DUPLICATE_ID -> {}
            case OLD_COPY -> worker.startsOver();
            case OTHER_CLUSTER, OTHER_SETTINGS -> {
                // A worker that the cluster did not count on may have been left behind by an upgrade.
                if (!world.releases().upgrade(worker.id)) {
                    throw new Violation(Promise.CORE_CHECK, worker.id + " was refused: " + refused);
                }
            }
        }
    }

    private void givenUp(long ofLife, long number) {
        if (ofLife == life && number == sequence && underWay) {
            underWay = false;
            worker.core().ifPresent(WorkerCore::reportsLost);
        }
    }
}
