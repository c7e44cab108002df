package io.quorate.simulation.lab;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.KeyChange;
import io.quorate.api.Outcome;
import io.quorate.api.ReadOutcome;
import io.quorate.api.ReadRequest;
import io.quorate.api.Revision;
import io.quorate.api.Value;
import io.quorate.api.WatchOutcome;
import io.quorate.api.WatchRequest;
import io.quorate.api.WriteRequest;
import io.quorate.core.cluster.Now;
import io.quorate.core.message.ClientAnswer;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.worker.WorkerCore;
import io.quorate.simulation.cluster.Conditions;
import io.quorate.simulation.cluster.Observer;
import io.quorate.simulation.cluster.Plant;
import io.quorate.simulation.cluster.SimulatedCluster;
import io.quorate.simulation.cluster.SimulatedWorker;
import io.quorate.simulation.history.Call;
import io.quorate.simulation.history.Result;
import io.quorate.simulation.recording.Camera;
import io.quorate.simulation.recording.Film;
import io.quorate.simulation.recording.Reel;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** The production core with the product's settings, perhaps with one rule made wrong: one partition, three replicas, a spare. */
final class QuorateModel implements Model, Observer {
    /** The film begins when a leader serves and the controller has got to know the heartbeats. */
    private static final long WARM_UP_NANOS = 10_000 * Now.NANOS_PER_MILLI;

    private static final SimulatedCluster.Shape SHAPE = new SimulatedCluster.Shape(4, 1, 1, 3, 2);
    private static final Bytes NAME = Bytes.utf8(KEY);
    private static final int WATCH_MILLIS = 1_000;

    final SimulatedCluster world;
    private final Wires wires;
    private final Camera camera;
    private final Map<Long, Consumer<ClientAnswer>> waiting = new HashMap<>();
    private final Set<String> unplugged = new HashSet<>();
    private final Set<String> restored = new HashSet<>();
    private long lastTicket;
    private long watchTicket;
    private Optional<Revision> watched = Optional.empty();

    QuorateModel(long seed, Optional<Plant> plant) {
        world = new SimulatedCluster(seed, SHAPE, false, plant, _ -> Conditions.STEADY);
        wires = new Wires(seed, world.time, world.network, new Reel(world.time, WARM_UP_NANOS)).laid();
        camera = new Camera(world, 0, Optional.of(NAME), wires.reel());
        world.start(this);
        world.time.runUntil(WARM_UP_NANOS);
        world.time.listen(camera);
    }

    @Override
    public Wires wires() {
        return wires;
    }

    @Override
    public void look() {
        camera.look();
    }

    @Override
    public boolean hasBackup(String worker) {
        return world.worker(worker).oldImages() > 0;
    }

    @Override
    public void strike(Click.Kind kind, String id) {
        SimulatedWorker worker = world.worker(id);
        switch (kind) {
            case KILL -> worker.crash();
            case POWER_OFF -> {
                worker.losePower();
                unplugged.add(id);
            }
            case START -> start(worker);
            case PAUSE -> worker.pause(2 * Now.NANOS_PER_MILLI * Reel.MAX_MILLIS);
            case RESUME -> worker.resume();
            case LOSE_DISK -> {
                worker.loseDisk(world.newDisk());
                restored.remove(id);
            }
            case COPY_DISK -> worker.takeImage();
            case OLD_DISK -> {
                worker.restoreImage(0);
                restored.remove(id);
            }
            case FULL_DISK -> worker.fullDisk(true);
            case SLOW_DISK -> worker.slowDisk(SLOW_MICROS);
            case MEND_DISK -> {
                worker.fullDisk(false);
                worker.slowDisk(0);
            }
            default -> throw new IllegalArgumentException(kind + " is not done to a worker");
        }
    }

    private void start(SimulatedWorker worker) {
        if (unplugged.remove(worker.id)) {
            worker.refuseConnections();
        }
        worker.start();
    }

    @Override
    public void oldCopyRegistered(SimulatedWorker worker) {
        restored.remove(worker.id);
    }

    @Override
    public void turnEnded(SimulatedWorker worker, WorkerCore core) {
        if (worker.isOnOldCopy()) {
            restored.add(worker.id);
        } else if (restored.remove(worker.id)) {
            wires.reel()
                    .say(
                            worker.id,
                            "Register",
                            worker.id + " is told that its disk is an old copy, and sets it aside.");
        }
    }

    @Override
    public void mended(String from, String to) {
        if (Click.WORKERS.containsAll(List.of(from, to)) && world.worker(to).isUp()) {
            SimulatedWorker worker = world.worker(from);
            worker.act(core -> core.linkUp(to, worker.now()));
        }
    }

    @Override
    public void ask(String worker, Call call, Consumer<Result> answer) {
        ClientRequest request = switch (call) {
            case Call.Put put ->
                new ClientRequest.Write(WriteRequest.of(new Command.Put(NAME, Value.json(put.value()))));
            case Call.Add add -> new ClientRequest.Write(WriteRequest.of(new Command.Add(NAME, add.amount())));
            default -> new ClientRequest.Read(ReadRequest.linearizable(NAME));
        };
        request(worker, request, told -> answer.accept(result(told)));
    }

    /** Revisions are left out, so that the checker judges by what a person sees, as it does for the prototype. */
    private static Result result(ClientAnswer answer) {
        return switch (answer) {
            case ClientAnswer.Written(Outcome.Applied done) ->
                new Result.Applied(
                        Optional.empty(),
                        Optional.empty(),
                        done.result().map(total -> Long.parseLong(total.toString())));
            case ClientAnswer.Written(Outcome.Unknown _) -> new Result.Unknown();
            case ClientAnswer.Read(ReadOutcome.Found found) ->
                new Result.ReadValue(Optional.of(found.record().value().bytes().toString()), Optional.empty());
            case ClientAnswer.Read(ReadOutcome.Missing _) -> new Result.ReadValue(Optional.empty(), Optional.empty());
            default -> new Result.NotApplied();
        };
    }

    /** Asks again after each answer, and turns to the next worker if this one has none. */
    @Override
    public void watch(String worker) {
        long ticket = lastTicket + 1;
        waiting.remove(watchTicket);
        watchTicket = ticket;
        request(
                worker,
                new ClientRequest.Watch(new WatchRequest(0, NAME, watched, 0, WatchRequest.MAX_BYTES, WATCH_MILLIS)),
                answer -> {
                    if (answer instanceof ClientAnswer.Watched(WatchOutcome.Changes changes)) {
                        show(worker, changes);
                        watchLater(ticket, worker, 2 * wires.nanos(worker, Film.CLIENT));
                    }
                });
        watchLater(
                ticket, Click.WORKERS.get((Click.WORKERS.indexOf(worker) + 1) % Click.WORKERS.size()), TIMEOUT_NANOS);
    }

    private void watchLater(long ticket, String worker, long nanos) {
        world.time.after(nanos, () -> {
            if (watchTicket == ticket) {
                watch(worker);
            }
        });
    }

    private void show(String worker, WatchOutcome.Changes changes) {
        watched = Optional.of(changes.upTo());
        for (KeyChange change : changes.changes()) {
            if (change instanceof KeyChange.Put put) {
                String pair = KEY + "=" + put.record().value().bytes();
                wires.send(
                        worker,
                        Film.CLIENT,
                        "watch: " + pair,
                        () -> wires.reel().watched("The watch shows " + pair + "."));
            }
        }
    }

    private void request(String worker, ClientRequest request, Consumer<ClientAnswer> answer) {
        waiting.put(++lastTicket, answer);
        world.worker(worker).request(lastTicket, request, TIMEOUT_NANOS);
    }

    @Override
    public void answered(long ticket, ClientAnswer answer) {
        Optional.ofNullable(waiting.remove(ticket)).ifPresent(caller -> caller.accept(answer));
    }
}
