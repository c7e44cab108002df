package io.quorate.simulation.recording;

import io.quorate.api.Bytes;
import io.quorate.core.cluster.Configuration;
import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.Now;
import io.quorate.core.controller.ControllerCore;
import io.quorate.core.controller.state.PartitionState;
import io.quorate.core.log.Entry;
import io.quorate.core.log.Space;
import io.quorate.core.log.SystemKeys;
import io.quorate.core.port.ClusterEvent;
import io.quorate.core.port.ControllerService.WorkerView;
import io.quorate.core.replica.state.RecoveredReplica;
import io.quorate.core.transaction.TransactionRecord;
import io.quorate.core.wire.TransactionCodecV1;
import io.quorate.simulation.cluster.ReplicaInspector;
import io.quorate.simulation.cluster.SimulatedCluster;
import io.quorate.simulation.cluster.SimulatedController;
import io.quorate.simulation.cluster.SimulatedWorker;
import io.quorate.simulation.recording.RecordedWorker.EntryView;
import io.quorate.simulation.recording.RecordedWorker.ReplicaView;
import io.quorate.simulation.recording.RecordedWorker.Role;
import io.quorate.simulation.recording.RecordedWorker.State;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** Builds the views of one partition from the cores of a simulated cluster. */
final class ViewReader {
    private static final int ENTRIES_SHOWN = 5;
    /** A lease that lasts longer than this is treated as infinite. */
    private static final long MAX_LEASE_NANOS = 10_000 * Now.NANOS_PER_MILLI;

    /** A replica view, valid until the worker starts, stops or runs another iteration. */
    private record Cached(long changes, ReplicaView view) {}

    private final SimulatedCluster cluster;
    private final int partition;
    private final Optional<Bytes> key;
    private final RecordingBuilder recording;
    private final Map<String, Cached> cache = new HashMap<>();

    ViewReader(SimulatedCluster cluster, int partition, Optional<Bytes> key, RecordingBuilder recording) {
        this.cluster = cluster;
        this.partition = partition;
        this.key = key;
        this.recording = recording;
    }

    RecordedWorker of(SimulatedWorker worker) {
        State state = worker.isPaused() ? State.PAUSED : State.UP;
        return new RecordedWorker(
                worker.isUp() ? state : State.DOWN, worker.diskIsFull(), worker.diskIsSlow(), replica(worker));
    }

    /** Cached, because most steps affect only one worker and reading logs dominates the cost of recording. */
    private ReplicaView replica(SimulatedWorker worker) {
        long changes = worker.processEpoch() + worker.iterations();
        Cached last = cache.get(worker.id);
        if (last == null || last.changes() != changes) {
            Optional<ReplicaView> view = worker.isUp()
                    ? worker.inspect(partition).map(replica -> running(worker, replica))
                    : worker.recoverable(partition).map(ViewReader::stopped);
            last = new Cached(changes, view.orElse(ReplicaView.NONE));
            cache.put(worker.id, last);
        }
        return last.view();
    }

    private ReplicaView running(SimulatedWorker worker, ReplicaInspector replica) {
        String value = key.flatMap(name -> applied(worker, replica, Space.KEYS, name))
                .map(Bytes::toString)
                .orElse("");
        return new ReplicaView(
                role(worker, replica),
                replica.term(),
                entries(
                        replica.lastEntries(ENTRIES_SHOWN),
                        replica.durable().index(),
                        replica.applied().index()),
                replica.acknowledgements(replica.last().index()),
                leaseUntil(worker, replica),
                replica.awaitsPromise(),
                value,
                key.isPresent() && hasIntent(worker, replica));
    }

    /** Reads the rows of the transaction table, which end at the first absent one. */
    private boolean hasIntent(SimulatedWorker worker, ReplicaInspector replica) {
        return IntStream.iterate(0, row -> row + 1)
                .mapToObj(row -> applied(worker, replica, Space.SYSTEM, SystemKeys.ofTransaction(row)))
                .takeWhile(Optional::isPresent)
                .flatMap(Optional::stream)
                .anyMatch(row -> !row.isEmpty() && TransactionCodecV1.decode(row) instanceof TransactionRecord.Intent);
    }

    private Optional<Bytes> applied(SimulatedWorker worker, ReplicaInspector replica, Space space, Bytes name) {
        return replica.record(space, name, worker.disk().read(partition, space, name))
                .map(record -> record.value().bytes());
    }

    private static ReplicaView stopped(RecoveredReplica replica) {
        List<EntryView> log =
                entries(replica.log().lastEntries(ENTRIES_SHOWN), replica.last().index(), replica.commitIndex());
        return new ReplicaView(Role.FOLLOWER, replica.state().term(), log, 0, 0, false, "", false);
    }

    private static List<EntryView> entries(List<Entry> entries, long onDisk, long committed) {
        return entries.stream()
                .map(entry -> new EntryView(
                        entry.index(),
                        entry.term(),
                        Captions.entry(entry),
                        entry.index() <= onDisk,
                        entry.index() <= committed))
                .toList();
    }

    private Role role(SimulatedWorker worker, ReplicaInspector replica) {
        if (replica.leads()) {
            return replica.established() ? Role.LEADER : Role.ELECTED;
        }
        return committedState()
                        .filter(state -> state.learners().contains(worker.member()))
                        .isPresent()
                ? Role.LEARNER
                : Role.FOLLOWER;
    }

    /** Finds the expiry by binary search on the core's own lease rule, so that an injected bug is visible. */
    private double leaseUntil(SimulatedWorker worker, ReplicaInspector replica) {
        long valid = worker.now().monotonicNanos();
        long expired = valid + MAX_LEASE_NANOS;
        if (!replica.wouldReadAt(valid)) {
            return 0;
        }
        if (replica.wouldReadAt(expired)) {
            return Recording.NEVER;
        }
        while (expired - valid > 1) {
            long middle = (valid + expired) / 2;
            if (replica.wouldReadAt(middle)) {
                valid = middle;
            } else {
                expired = middle;
            }
        }
        return Math.round(recording.after(worker.clock.until(valid)) * 1e3) / 1e3;
    }

    RecordedCluster ofCluster() {
        Optional<PartitionState> state = committedState();
        Optional<Configuration> configuration = state.map(PartitionState::configuration);
        List<WorkerView> workers =
                active().map(core -> core.workers(cluster.time.now())).orElse(List.of());
        return new RecordedCluster(
                cluster.controllers.all().stream().anyMatch(SimulatedController::isUp),
                active().isPresent(),
                state.map(PartitionState::term).orElse(0L),
                state.flatMap(PartitionState::elected)
                        .map(elected -> elected.leader().worker())
                        .orElse(""),
                state.filter(current -> !current.established())
                        .flatMap(_ -> stuck())
                        .orElse(""),
                configuration.map(Configuration::members).orElse(List.of()).stream()
                        .map(Member::worker)
                        .toList(),
                withStatus(WorkerView.Status.SUSPECTED, workers),
                withStatus(WorkerView.Status.DOWN, workers),
                cluster.network.cuts(),
                cluster.network.slowerThan(RecordedCluster.SLOW_MICROS));
    }

    private Optional<String> stuck() {
        return active().stream()
                .flatMap(core -> core.partitions(cluster.time.now()).partitions().stream())
                .filter(view -> view.partition() == partition && view.state().equals("stuck"))
                .map(view -> view.detail())
                .findFirst();
    }

    private static List<String> withStatus(WorkerView.Status status, List<WorkerView> workers) {
        return workers.stream()
                .filter(each -> each.status() == status)
                .map(WorkerView::worker)
                .toList();
    }

    /** Returns why the last term started, if the reason certainly refers to this partition. */
    String reason() {
        return active().filter(_ -> cluster.topology.partitions() == 1).stream()
                .flatMap(core -> core.events().reversed().stream())
                .filter(event -> event.kind() == ClusterEvent.Kind.ELECTION)
                .map(ClusterEvent::why)
                .findFirst()
                .orElse("");
    }

    private Optional<ControllerCore> active() {
        return cluster.controllers.active().flatMap(SimulatedController::core).filter(ControllerCore::active);
    }

    private Optional<PartitionState> committedState() {
        return active().map(ControllerCore::state)
                .orElse(cluster.controllers.committedState())
                .partition(partition);
    }
}
