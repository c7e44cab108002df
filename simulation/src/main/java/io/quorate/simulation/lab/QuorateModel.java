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
import io.quorate.core.message.ClientReply;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.worker.WorkerCore;
import io.quorate.simulation.cluster.InjectedBug;
import io.quorate.simulation.cluster.Observer;
import io.quorate.simulation.cluster.RunProfile;
import io.quorate.simulation.cluster.SimulatedCluster;
import io.quorate.simulation.cluster.SimulatedController;
import io.quorate.simulation.cluster.SimulatedWorker;
import io.quorate.simulation.history.Call;
import io.quorate.simulation.history.Result;
import io.quorate.simulation.recording.PartitionRecorder;
import io.quorate.simulation.recording.Recording;
import io.quorate.simulation.recording.RecordingBuilder;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The production core with production settings and an optional injected bug: four workers, and a partition of three
 * replicas for each key.
 */
final class QuorateModel implements Model, Observer {
    /** Recording starts once a leader is serving and the failure detector has learned the heartbeat interval. */
    private static final long WARM_UP_NANOS = 10_000 * Now.NANOS_PER_MILLI;

    private static final Bytes NAME = Bytes.utf8(KEY);
    private static final int WATCH_MILLIS = 1_000;

    final SimulatedCluster cluster;
    private final List<String> keys;
    private final String shownKey;
    private final LabNetwork links;
    private final PartitionRecorder recorder;
    private final Set<String> poweredOff = new HashSet<>();
    private final Set<String> restored = new HashSet<>();
    private long lastPoll;
    private Optional<Revision> watched = Optional.empty();

    QuorateModel(long seed, Optional<InjectedBug> bug, List<String> keys, String shownKey) {
        this.keys = keys;
        this.shownKey = shownKey;
        cluster = new SimulatedCluster(
                seed, new SimulatedCluster.Topology(4, 1, keys.size(), 3, 2), false, bug, _ -> RunProfile.STEADY);
        links = new LabNetwork(seed, cluster.time, cluster.network, new RecordingBuilder(cluster.time, WARM_UP_NANOS))
                .connectAll();
        recorder = new PartitionRecorder(
                cluster, keys.indexOf(shownKey), Optional.of(Bytes.utf8(shownKey)), links.recording());
        cluster.monitorHealth();
        cluster.start(this);
        cluster.time.runUntil(WARM_UP_NANOS);
        cluster.time.listen(recorder);
    }

    @Override
    public LabNetwork links() {
        return links;
    }

    @Override
    public List<String> keys() {
        return keys;
    }

    @Override
    public String shownKey() {
        return shownKey;
    }

    @Override
    public void capture() {
        recorder.capture();
    }

    @Override
    public boolean hasBackup(String worker) {
        return cluster.worker(worker).staleImages() > 0;
    }

    @Override
    public void inject(Click.Kind kind, String id) {
        SimulatedWorker worker = cluster.worker(id);
        switch (kind) {
            case KILL -> worker.crash();
            case POWER_OFF -> {
                worker.losePower();
                poweredOff.add(id);
            }
            case START -> start(worker);
            case PAUSE -> worker.pause(2 * Now.NANOS_PER_MILLI * RecordingBuilder.MAX_MILLIS);
            case RESUME -> worker.resume();
            case LOSE_DISK -> {
                worker.loseDisk(cluster.newDisk());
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
            default -> throw new IllegalArgumentException(kind + " does not apply to a worker");
        }
    }

    @Override
    public void runController(boolean isUp) {
        SimulatedController controller = cluster.controllers.all().getFirst();
        if (isUp) {
            controller.start();
        } else {
            controller.crash();
            cluster.controllers.failOver();
        }
    }

    private void start(SimulatedWorker worker) {
        if (poweredOff.remove(worker.id)) {
            worker.refuseConnections();
        }
        worker.start();
    }

    @Override
    public void onStaleDiskRegistered(SimulatedWorker worker) {
        restored.remove(worker.id);
    }

    @Override
    public void onIterationEnd(SimulatedWorker worker, WorkerCore core) {
        if (worker.hasStaleDisk()) {
            restored.add(worker.id);
        } else if (restored.remove(worker.id)) {
            links.recording()
                    .explain(
                            worker.id,
                            "Register",
                            worker.id + " learns that its disk is stale, and quarantines the data.");
        }
    }

    @Override
    public void linkRepaired(String from, String to) {
        if (Click.WORKERS.containsAll(List.of(from, to)) && cluster.worker(to).isUp()) {
            SimulatedWorker worker = cluster.worker(from);
            worker.submit(core -> core.linkUp(to, worker.now()));
        }
    }

    @Override
    public void submit(String worker, String key, Call call, Consumer<Result> answer) {
        ClientRequest request = switch (call) {
            case Call.Put put -> write(name -> new Command.Put(name, Value.json(put.value())));
            case Call.Add add -> write(name -> new Command.Add(name, add.amount()));
            default -> new ClientRequest.Read(ReadRequest.linearizable(Bytes.utf8(key)));
        };
        request(worker, request, response -> answer.accept(result(response)));
    }

    private ClientRequest write(Function<Bytes, Command> command) {
        return new ClientRequest.Write(
                new WriteRequest(keys.stream().map(Bytes::utf8).map(command).toList(), Optional.empty()));
    }

    /** Omits revisions, so that the checker uses only what the user sees, as it does for the prototype. */
    private Result result(ClientReply response) {
        return switch (response) {
            case ClientReply.Written(Outcome.Applied done) ->
                new Result.Applied(
                        Optional.empty(),
                        Optional.empty(),
                        done.result().filter(_ -> keys.size() == 1).map(total -> Long.parseLong(total.toString())));
            case ClientReply.Written(Outcome.Unknown _) -> new Result.Unknown();
            case ClientReply.Read(ReadOutcome.Found found) ->
                new Result.ReadValue(Optional.of(found.record().value().bytes().toString()), Optional.empty());
            case ClientReply.Read(ReadOutcome.Missing _) -> new Result.ReadValue(Optional.empty(), Optional.empty());
            default -> new Result.NotApplied();
        };
    }

    /** Polls again after each response, and switches to the next worker on a timeout. */
    @Override
    public void watch(String worker) {
        long poll = ++lastPoll;
        request(
                worker,
                new ClientRequest.Watch(new WatchRequest(0, NAME, watched, 0, WatchRequest.MAX_BYTES, WATCH_MILLIS)),
                response -> {
                    if (poll == lastPoll
                            && response instanceof ClientReply.Watched(WatchOutcome.Changes changes, var _)) {
                        deliver(worker, changes);
                        watchLater(poll, worker, 2 * links.nanos(worker, Recording.CLIENT));
                    }
                });
        watchLater(poll, Click.WORKERS.get((Click.WORKERS.indexOf(worker) + 1) % Click.WORKERS.size()), TIMEOUT_NANOS);
    }

    private void watchLater(long poll, String worker, long nanos) {
        cluster.time.after(nanos, () -> {
            if (poll == lastPoll) {
                watch(worker);
            }
        });
    }

    private void deliver(String worker, WatchOutcome.Changes changes) {
        watched = Optional.of(changes.upTo());
        for (KeyChange change : changes.changes()) {
            if (change instanceof KeyChange.Put put) {
                String pair = KEY + "=" + put.record().value().bytes();
                links.send(
                        worker,
                        Recording.CLIENT,
                        "watch: " + pair,
                        () -> links.recording().watched("The watch reports " + pair + "."));
            }
        }
    }

    private void request(String worker, ClientRequest request, Consumer<ClientReply> response) {
        cluster.worker(worker).request(cluster.requests.expect(response), request, TIMEOUT_NANOS);
    }
}
