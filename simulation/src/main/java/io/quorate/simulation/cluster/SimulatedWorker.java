package io.quorate.simulation.cluster;

import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.cluster.Incarnation;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.Now;
import io.quorate.core.cluster.Watermark;
import io.quorate.core.controller.liveness.Link;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.message.Message;
import io.quorate.core.replica.ReplicaInspector;
import io.quorate.core.replica.state.Effect;
import io.quorate.core.replica.state.RecoveredReplica;
import io.quorate.core.worker.WorkerCore;
import io.quorate.simulation.machine.Event;
import io.quorate.simulation.machine.Invariant;
import io.quorate.simulation.machine.SimulatedClock;
import io.quorate.simulation.machine.SimulatedDisk;
import io.quorate.simulation.machine.Timeline;
import io.quorate.simulation.machine.Violation;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A worker's production core between a simulated disk and a simulated network; it can crash and start again. */
public final class SimulatedWorker {
    private static final long NORMAL_SYNC_MICROS = 1_500;
    private static final long BATCHING_NANOS = 100_000;
    private static final int MAX_IMAGES = 4;

    public final String id;
    public final SimulatedClock clock;
    private final SimulatedCluster cluster;
    private final Timeline time;
    private final SimulatedLoop loop;
    private final SimulatedLogWriter log;
    private final SimulatedStore store;
    private final SimulatedHeartbeats heartbeats;
    private final SimulatedMaintenance maintenance;
    private SimulatedDisk disk = new SimulatedDisk();
    private UUID diskId;
    private long incarnation;
    private long confirmed;
    private long processEpoch;
    private long iterations;
    private @Nullable WorkerCore core;
    private @Nullable Map<Integer, RecoveredReplica> recoveredWhileDown;
    private final Deque<Image> images = new ArrayDeque<>();
    private long wakeAt = Long.MAX_VALUE;
    private long plannedTick;
    private long maxSyncMicros = NORMAL_SYNC_MICROS;
    private @Nullable Image restored;

    /** A copy of a disk as it was. */
    private record Image(SimulatedDisk disk, long incarnation, long confirmed) {}

    SimulatedWorker(String id, SimulatedCluster cluster, UUID diskId) {
        this.id = id;
        this.cluster = cluster;
        this.time = cluster.time;
        this.clock = new SimulatedClock(time);
        this.diskId = diskId;
        this.loop = new SimulatedLoop(this, cluster);
        this.log = new SimulatedLogWriter(this, cluster);
        this.store = new SimulatedStore(this, cluster);
        this.heartbeats = new SimulatedHeartbeats(this, cluster);
        this.maintenance = new SimulatedMaintenance(this, cluster);
    }

    public Member member() {
        return new Member(id, diskId);
    }

    public Now now() {
        return clock.now();
    }

    /** The incarnation of its last start from this disk. */
    long incarnation() {
        return incarnation;
    }

    /** Grows with every start and every end. */
    public long processEpoch() {
        return processEpoch;
    }

    /** How many turns its cores have taken; between two, a core does not change. */
    public long iterations() {
        return iterations;
    }

    public boolean isUp() {
        return core != null;
    }

    public Optional<WorkerCore> core() {
        return Optional.ofNullable(core);
    }

    public SimulatedDisk disk() {
        return disk;
    }

    /** Whether that disk itself, not an old copy of it, is in this machine, be it up or not. */
    public boolean runsOn(Member member) {
        return restored == null && member.equals(member());
    }

    /** Whether it was started on an old copy and has not been told so yet. */
    public boolean hasStaleDisk() {
        return restored != null;
    }

    /** Whether its disk, as it is now, has that entry of that partition. */
    public boolean holdsOnDisk(int partition, LogPosition position) {
        return isUp()
                ? inspect(partition)
                        .filter(replica -> replica.holdsOnDisk(position))
                        .isPresent()
                : recoverable(partition)
                        .filter(replica -> replica.holds(position))
                        .isPresent();
    }

    /** The end of the log of that partition on its disk, as it is now. */
    public LogPosition lastOnDisk(int partition) {
        Optional<LogPosition> last = isUp()
                ? inspect(partition).map(ReplicaInspector::durable)
                : recoverable(partition).map(RecoveredReplica::last);
        return last.orElse(LogPosition.START);
    }

    /** Its replica of that partition, while it runs. */
    public Optional<ReplicaInspector> inspect(int partition) {
        return core().flatMap(running -> running.inspect().stream()
                .filter(replica -> replica.partition() == partition)
                .findFirst());
    }

    /** While it is down: what a start would find of that partition. */
    public Optional<RecoveredReplica> recoverable(int partition) {
        Map<Integer, RecoveredReplica> found = recoveredWhileDown;
        if (found == null) {
            found = disk.recover(cluster::recovers).held().stream()
                    .collect(Collectors.toMap(RecoveredReplica::partition, held -> held));
            recoveredWhileDown = found;
        }
        return Optional.ofNullable(found.get(partition));
    }

    public void start() {
        incarnation = Incarnation.next(incarnation, time.random().nextInt(Incarnation.NONCES));
        processEpoch++;
        wakeAt = Long.MAX_VALUE;
        log.start();
        recoveredWhileDown = null;
        store.start();
        core = new WorkerCore(
                member(),
                incarnation,
                cluster.workerSettings(),
                cluster.rules(),
                disk.lastSequence(),
                disk.recover(cluster::recovers),
                now());
        cluster.network.connect(id, this::receive);
        cluster.workers().forEach(other -> {
            if (other != this && other.isUp()) {
                submit(running -> running.linkUp(other.id, now()));
                other.submit(running -> running.linkUp(id, other.now()));
            }
        });
        cluster.controllers().all().forEach(controller -> controller.link(id, Link.CONNECTED));
        cluster.workers().forEach(other -> other.heartbeats.reached(id));
        heartbeats.start();
        maintenance.start();
    }

    /** Suspends the process for a while; what arrives waits and is taken in one turn. */
    public void pause(long nanos) {
        loop.pause(nanos);
    }

    public void resume() {
        loop.resume();
    }

    /** What arrives from now on is taken together, a moment later. */
    public void batchNextInputs() {
        loop.busyFor(BATCHING_NANOS);
    }

    public boolean isPaused() {
        return loop.isPaused();
    }

    /** Ends the process at once. Of what was not synced, some prefix of the log may survive. */
    public void crash() {
        stop(disk.lastSequence() - time.random().nextLong(0, 6));
        refuseConnections();
    }

    /** Nothing survives that was not synced, and nobody is told: no machine is left to refuse a connection. */
    public void losePower() {
        stop(0);
    }

    private void stop(long survivingSequence) {
        core = null;
        processEpoch++;
        recoveredWhileDown = null;
        loop.stop();
        store.stop();
        disk.crash(survivingSequence);
        cluster.network.disconnect(id);
        heartbeats.stop();
    }

    /** The others find that its process is gone. */
    public void refuseConnections() {
        cluster.controllers().all().forEach(controller -> controller.link(id, Link.REFUSED));
        cluster.workers().forEach(other -> {
            other.submit(running -> running.linkDown(id, other.now()));
            other.heartbeats.refusedConnection(id);
        });
    }

    /** While it is down its disk is replaced by an empty one. */
    public void loseDisk(UUID newDisk) {
        disk = new SimulatedDisk();
        diskId = newDisk;
        incarnation = 0;
        confirmed = 0;
        restored = null;
        images.clear();
        recoveredWhileDown = null;
        heartbeats.forgetCluster();
    }

    /** Starts on an empty disk, as the worker was told that its disk is an old copy. */
    void restartEmpty() {
        cluster.coverage().record(Coverage.RareEvent.STALE_DISK_DETECTED);
        crash();
        loseDisk(cluster.newDisk());
        start();
    }

    /** Takes a snapshot of the disk, whether the worker runs or not. */
    public void takeImage() {
        if (restored == null) {
            images.addFirst(new Image(disk.durableCopy(), incarnation, confirmed));
            if (images.size() > MAX_IMAGES) {
                images.removeLast();
            }
        }
    }

    /** How many of the disk's snapshots are certain to be recognized as old copies. */
    public int staleImages() {
        return (int) images.stream().filter(this::isDetectable).count();
    }

    /** Whether the newest snapshot lacks something that the controllers have recorded. */
    public boolean isLastImageStale() {
        return !images.isEmpty() && isBelowWatermark(images.getFirst());
    }

    /** While the worker is down, rolls its disk back to one of the {@link #staleImages}, counted from the newest. */
    public void restoreImage(int number) {
        Image copy = images.stream()
                .filter(this::isDetectable)
                .skip(number)
                .findFirst()
                .orElseThrow();
        disk = copy.disk().durableCopy();
        recoveredWhileDown = null;
        restored = copy;
        if (!cluster.hasBug(InjectedBug.OLD_DISK_VOTES)) {
            incarnation = copy.incarnation();
            confirmed = copy.confirmed();
        }
    }

    private boolean isDetectable(Image image) {
        return isBelowWatermark(image)
                || Incarnation.isLater(cluster.controllers().decided().incarnationOf(member()), image.incarnation());
    }

    /** Whether the snapshot is outside the window that the manual describes: it lacks something that was recorded. */
    private boolean isBelowWatermark(Image image) {
        Watermark recorded = cluster.controllers().decided().watermarkOf(member());
        return image.confirmed() < recorded.confirmed() || image.disk().lastSequence() < recorded.sequence();
    }

    /**
     * Whether a restart is within the assumptions. Before the feature level has watermarks, an old copy is recognized
     * by its count of starts alone, which a restart raises.
     */
    public boolean mayRestart() {
        return restored == null || isBelowWatermark(restored);
    }

    /** Whether a controller has confirmed the registration of this start. */
    boolean isConfirmed() {
        return confirmed == incarnation;
    }

    /** What the next heartbeat says of the disk. */
    Watermark watermark(WorkerCore running) {
        return cluster.releases().of(id).level() < FeatureLevel.V0_3
                ? Watermark.NONE
                : new Watermark(confirmed, running.durableSequence());
    }

    /** Every write to its disk takes up to so long; 0 for as long as usual. */
    public void slowDisk(long micros) {
        maxSyncMicros = micros == 0 ? NORMAL_SYNC_MICROS : micros;
    }

    long maxSyncMicros() {
        return Math.max(maxSyncMicros, cluster.profile().maxSyncMicros());
    }

    public boolean diskIsSlow() {
        return maxSyncMicros > NORMAL_SYNC_MICROS;
    }

    public boolean diskIsFull() {
        return maintenance.diskIsFull();
    }

    public void fullDisk(boolean full) {
        maintenance.fullDisk(full);
    }

    void receive(String from, Message message) {
        submit(running -> running.received(from, message, now()));
    }

    void registered() {
        confirmed = incarnation;
        if (restored != null) {
            restored = null;
            cluster.observer().onStaleDiskRegistered(this);
        }
        submit(running -> running.registered(now()));
    }

    void map(ClusterMap map) {
        submit(running -> running.map(map, now()));
    }

    public void request(long requestId, ClientRequest request, long timeoutNanos) {
        time.publish(new Event.RequestReceived(requestId, id, request));
        submit(running -> running.request(requestId, request, now().monotonicNanos() + timeoutNanos, now()));
    }

    /** Gives the core an input, unless it is down. */
    public void submit(Consumer<WorkerCore> input) {
        if (core != null) {
            loop.submit(input);
        }
    }

    /** Gives the core its inputs, then carries their effects out. */
    void runIteration(List<Consumer<WorkerCore>> inputs) {
        WorkerCore running = core;
        if (running == null) {
            return;
        }
        iterations++;
        inputs.forEach(input -> input.accept(running));
        List<Effect> effects = running.endIteration(now());
        cluster.observer().onIterationEnd(this, running);
        effects.forEach(effect -> execute(effect));
        long wake = running.wakeAtNanos();
        if (wake < wakeAt) {
            wakeAt = wake;
            long planned = ++plannedTick;
            whileAlive(clock.until(wake), () -> tick(planned));
        }
    }

    /** Does nothing if an earlier one was planned since: that one looked what to wake for next. */
    private void tick(long planned) {
        if (planned == plannedTick) {
            wakeAt = Long.MAX_VALUE;
            submit(running -> running.tick(now()));
        }
    }

    /** Does something later, unless this process ends before. */
    void whileAlive(long nanos, Runnable action) {
        long now = processEpoch;
        time.after(nanos, () -> {
            if (now == processEpoch) {
                action.run();
            }
        });
    }

    private void execute(Effect effect) {
        switch (effect) {
            case Effect.Persist persist -> log.persist(persist);
            case Effect.ReleaseLog release -> disk.release(release.belowSequence());
            case Effect.SendRequest send ->
                cluster.network.send(id, send.worker(), new Message.ReplicationRequests(List.of(send.request())));
            case Effect.SendReply send ->
                cluster.network.send(id, send.worker(), new Message.ReplicationReplies(List.of(send.reply())));
            case Effect.ReplyToController answer -> {
                cluster.coverage().answered(answer.answer());
                cluster.network.send(id, answer.controller(), new Message.DirectiveReplies(List.of(answer.answer())));
            }
            case Effect.SendForward forward ->
                cluster.network.send(id, forward.worker(), new Message.Forward(forward.request()));
            case Effect.SendForwardReply reply ->
                cluster.network.send(id, reply.worker(), new Message.ForwardReply(reply.reply()));
            case Effect.Respond done -> {
                time.publish(new Event.ResponseSent(done.requestId(), done.answer()));
                cluster.observer().onResponse(done.requestId(), done.answer());
            }
            case Effect.Load load -> store.load(load);
            case Effect.Scan scan -> store.scan(scan);
            case Effect.ReportNow _ -> heartbeats.sendSoon();
            case Effect.StoreWork work -> store.submit(work);
            case Effect.SyncStore sync -> store.sync(sync);
            case Effect.BackUp _, Effect.ReportEnd _ -> {}
            case Effect.PullDone done -> {
                if (done.repaired() > 0) {
                    throw new Violation(
                            Invariant.STATE_FOLLOWS_FROM_LOG, id + " differed from a leader at one index: " + done);
                }
            }
        }
    }
}
