package io.quorate.simulation.lab;

import io.quorate.core.cluster.Now;
import io.quorate.simulation.history.Call;
import io.quorate.simulation.history.Result;
import io.quorate.simulation.machine.SimulatedNetwork;
import io.quorate.simulation.machine.Timeline;
import io.quorate.simulation.recording.RecordedCluster;
import io.quorate.simulation.recording.Recording;
import io.quorate.simulation.recording.RecordingBuilder;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * A model of the prototype that preceded Quorate. It has no terms, log or leader. Any worker sends a write to the three
 * replicas and responds when two have stored it. A replica serves reads from its own disk. The controller tells a
 * replica that is missing the key to pull it from another.
 *
 * <p>Where the prototype's description is silent, the model assumes the best: files are synced, a write without a
 * quorum has an unknown outcome, and a spare worker forwards reads.
 */
final class PrototypeModel implements Model {
    private static final long HEARTBEAT_NANOS = 500 * Now.NANOS_PER_MILLI;
    private static final long CHECK_NANOS = 2_000 * Now.NANOS_PER_MILLI;
    private static final long HEARTBEAT_TIMEOUT_NANOS = 6_000 * Now.NANOS_PER_MILLI;

    private record LastHeartbeat(long nanos, boolean hasKey) {}

    private final Timeline time;
    private final RecordingBuilder recording;
    private final LabNetwork links;
    private final List<String> placementOrder;
    private final Map<String, PrototypeWorker> workers = new TreeMap<>();
    private final Map<String, LastHeartbeat> lastHeartbeat = new HashMap<>();
    private final Set<String> down = new TreeSet<>();
    private int replicaCount = 3;
    private boolean hasController = true;

    /** @param placementOrder the workers in placement order, which replaces hashing the key */
    PrototypeModel(long seed, List<String> placementOrder) {
        this.placementOrder = placementOrder;
        time = new Timeline(seed);
        recording = new RecordingBuilder(time, time.nanos());
        links = new LabNetwork(seed, time, new SimulatedNetwork(time), recording).connectAll();
        placementOrder.forEach(id -> workers.put(id, new PrototypeWorker(id, replicas(), links)));
        every(
                HEARTBEAT_NANOS,
                () -> workers.values().stream()
                        .filter(PrototypeWorker::isRunning)
                        .forEach(this::heartbeat));
        every(CHECK_NANOS, this::check);
        time.listen(_ -> capture());
    }

    private void every(long nanos, Runnable step) {
        time.after(nanos, () -> {
            step.run();
            every(nanos, step);
        });
    }

    private List<String> replicas() {
        return placementOrder.stream()
                .filter(id -> !down.contains(id))
                .limit(replicaCount)
                .toList();
    }

    private void heartbeat(PrototypeWorker worker) {
        boolean hasKey = worker.file().isPresent();
        links.send(worker.id, Recording.CONTROLLER, "", () -> {
            lastHeartbeat.put(worker.id, new LastHeartbeat(time.nanos(), hasKey));
            down.remove(worker.id);
            if (!links.network().isCut(Recording.CONTROLLER, worker.id)) {
                worker.replicas = replicas();
            }
        });
    }

    private void check() {
        if (!hasController) {
            return;
        }
        for (String id : placementOrder) {
            if (time.nanos() - lastHeartbeat(id).nanos() > HEARTBEAT_TIMEOUT_NANOS && down.add(id)) {
                recording.explain(
                        Recording.CONTROLLER,
                        "",
                        "The controller has had no heartbeat from " + id + " for over 6 s and marks it down.");
            }
        }
        placementOrder.stream()
                .filter(id -> isAlive(id) && lastHeartbeat(id).hasKey())
                .findFirst()
                .ifPresent(source -> replicas().stream()
                        .filter(id -> isAlive(id) && !lastHeartbeat(id).hasKey())
                        .forEach(id -> pull(worker(id), worker(source))));
    }

    private boolean isAlive(String id) {
        return time.nanos() - lastHeartbeat(id).nanos() < 2 * HEARTBEAT_NANOS;
    }

    private void pull(PrototypeWorker target, PrototypeWorker source) {
        recording.explain(
                Recording.CONTROLLER,
                "",
                "The controller tells " + target.id + " to pull missing keys from " + source.id + ".");
        send(Recording.CONTROLLER, target, "pull from " + source.id, () -> copyIfMissing(target, source));
    }

    private void copyIfMissing(PrototypeWorker target, PrototypeWorker source) {
        fetch(
                target,
                source,
                onValue ->
                        onValue.filter(_ -> target.file().isEmpty()).ifPresent(value -> target.store(value, () -> {})));
    }

    private void fetch(PrototypeWorker requester, PrototypeWorker source, Consumer<Optional<String>> onValue) {
        send(requester.id, source, "read a", () -> {
            Optional<String> file = source.file();
            send(source.id, requester, file.map(value -> "a=" + value).orElse("not found"), () -> onValue.accept(file));
        });
    }

    private void send(String from, PrototypeWorker to, String label, Runnable arrive) {
        links.send(from, to.id, label, () -> to.submit(arrive));
    }

    /** The prototype has no atomic add, so it reads the value and writes the sum. */
    @Override
    public void submit(String id, String key, Call call, Consumer<Result> response) {
        PrototypeWorker worker = worker(id);
        worker.submit(() -> {
            switch (call) {
                case Call.Put put -> write(worker, put.value(), Optional.empty(), response);
                case Call.Add add ->
                    read(worker, onValue -> {
                        long total = Long.parseLong(onValue.orElse("0")) + add.amount();
                        write(worker, Long.toString(total), Optional.of(total), response);
                    });
                default -> read(worker, onValue -> response.accept(new Result.ReadValue(onValue, Optional.empty())));
            }
        });
    }

    private void read(PrototypeWorker worker, Consumer<Optional<String>> onValue) {
        if (worker.replicas.contains(worker.id)) {
            recording.explain(worker.id, "", worker.id + " reads from its own disk without contacting other replicas.");
            onValue.accept(worker.file());
        } else {
            fetch(worker, worker(worker.replicas.getFirst()), onValue);
        }
    }

    private void write(PrototypeWorker worker, String value, Optional<Long> total, Consumer<Result> response) {
        recording.explain(worker.id, "", worker.id + " sends a=" + value + " to the replicas, without retries.");
        Set<String> acknowledged = new HashSet<>();
        for (String id : worker.replicas) {
            Runnable count = worker.whileAlive(() -> {
                if (acknowledged.add(id) && acknowledged.size() == replicaCount / 2 + 1) {
                    response.accept(new Result.Applied(Optional.empty(), Optional.empty(), total));
                }
            });
            if (id.equals(worker.id)) {
                worker.store(value, count);
            } else {
                send(
                        worker.id,
                        worker(id),
                        "store a=" + value,
                        () -> worker(id).store(value, () -> send(id, worker, "ack", count)));
            }
        }
    }

    @Override
    public void watch(String worker) {
        recording.watched("The prototype does not support watches.");
    }

    @Override
    public void inject(Click.Kind kind, String worker) {
        worker(worker).inject(kind);
    }

    /** A controller that starts gives every worker a full timeout. */
    @Override
    public void runController(boolean isUp) {
        hasController = isUp;
        lastHeartbeat.replaceAll((_, last) -> new LastHeartbeat(time.nanos(), last.hasKey()));
    }

    @Override
    public void replicate(int count) {
        replicaCount = count;
        List<String> replicas = replicas();
        if (!replicas.isEmpty()) {
            workers.values().forEach(worker -> worker.replicas = replicas);
        }
        replicas.stream().skip(1).forEach(id -> copyIfMissing(worker(id), worker(replicas.getFirst())));
    }

    @Override
    public boolean hasBackup(String worker) {
        return worker(worker).hasBackup();
    }

    @Override
    public LabNetwork links() {
        return links;
    }

    @Override
    public void capture() {
        SimulatedNetwork network = links.network();
        recording.capture(new RecordedCluster(
                hasController,
                hasController,
                0,
                "",
                "",
                replicas(),
                List.of(),
                List.copyOf(down),
                network.cuts(),
                network.slowerThan(RecordedCluster.SLOW_MICROS)));
        workers.forEach((id, worker) -> recording.capture(id, worker.view()));
    }

    private LastHeartbeat lastHeartbeat(String id) {
        return lastHeartbeat.getOrDefault(id, new LastHeartbeat(0, false));
    }

    private PrototypeWorker worker(String id) {
        return Objects.requireNonNull(workers.get(id), id);
    }
}
