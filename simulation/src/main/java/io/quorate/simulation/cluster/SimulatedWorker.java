package io.quorate.simulation.cluster;

import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.cluster.Incarnation;
import io.quorate.core.cluster.Level;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.Now;
import io.quorate.core.cluster.Watermark;
import io.quorate.core.controller.liveness.Link;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.message.Message;
import io.quorate.core.replica.Inspection;
import io.quorate.core.replica.state.Effect;
import io.quorate.core.replica.state.RecoveredReplica;
import io.quorate.core.worker.WorkerCore;
import io.quorate.simulation.machine.Event;
import io.quorate.simulation.machine.Promise;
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
    private static final long GATHERING_NANOS = 100_000;
    private static final int MAX_IMAGES = 4;

    public final String id;
    public final SimulatedClock clock;
    private final SimulatedCluster world;
    private final Timeline time;
    private final SimulatedLoop loop;
    private final SimulatedLogWriter log;
    private final SimulatedStore store;
    private final SimulatedHeartbeats heartbeats;
    private final SimulatedHousekeeping housekeeping;
    private SimulatedDisk disk = new SimulatedDisk();
    private UUID diskId;
    private long incarnation;
    private long confirmed;
    private long life;
    private long turns;
    private @Nullable WorkerCore core;
    private @Nullable Map<Integer, RecoveredReplica> whileDown;
    private final Deque<Image> images = new ArrayDeque<>();
    private long wakeAt = Long.MAX_VALUE;
    private long plannedTick;
    private long longestSyncMicros = NORMAL_SYNC_MICROS;
    private @Nullable Image restored;

    /** A copy of a disk as it was. */
    private record Image(SimulatedDisk disk, long incarnation, long confirmed) {}

    SimulatedWorker(String id, SimulatedCluster world, UUID diskId) {
        this.id = id;
        this.world = world;
        this.time = world.time;
        this.clock = new SimulatedClock(time);
        this.diskId = diskId;
        this.loop = new SimulatedLoop(this, world);
        this.log = new SimulatedLogWriter(this, world);
        this.store = new SimulatedStore(this, world);
        this.heartbeats = new SimulatedHeartbeats(this, world);
        this.housekeeping = new SimulatedHousekeeping(this, world);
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
    public long life() {
        return life;
    }

    /** How many turns its cores have taken; between two, a core does not change. */
    public long turns() {
        return turns;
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
    public boolean isOnOldCopy() {
        return restored != null;
    }

    /** Whether its disk, as it is now, has that entry of that partition. */
    public boolean holdsOnDisk(int partition, LogPosition position) {
        return isUp()
                ? inspect(partition)
                        .filter(replica -> replica.holdsOnDisk(position))
                        .isPresent()
                : atRest(partition).filter(replica -> replica.holds(position)).isPresent();
    }

    /** The end of the log of that partition on its disk, as it is now. */
    public LogPosition lastOnDisk(int partition) {
        Optional<LogPosition> last = isUp()
                ? inspect(partition).map(Inspection::durable)
                : atRest(partition).map(RecoveredReplica::last);
        return last.orElse(LogPosition.START);
    }

    /** Its replica of that partition, while it runs. */
    public Optional<Inspection> inspect(int partition) {
        return core().flatMap(running -> running.inspect().stream()
                .filter(replica -> replica.partition() == partition)
                .findFirst());
    }

    /** While it is down: what a start would find of that partition. */
    public Optional<RecoveredReplica> atRest(int partition) {
        Map<Integer, RecoveredReplica> found = whileDown;
        if (found == null) {
            found = disk.recover(world::recovers).held().stream()
                    .collect(Collectors.toMap(RecoveredReplica::partition, held -> held));
            whileDown = found;
        }
        return Optional.ofNullable(found.get(partition));
    }

    public void start() {
        incarnation = Incarnation.next(incarnation, time.random().nextInt(Incarnation.DRAWS));
        life++;
        wakeAt = Long.MAX_VALUE;
        log.begin();
        whileDown = null;
        store.begin();
        core = new WorkerCore(
                member(),
                incarnation,
                world.workerSettings(),
                world.rules(),
                disk.lastSequence(),
                disk.recover(world::recovers),
                now());
        world.network.connect(id, this::receive);
        world.workers().forEach(other -> {
            if (other != this && other.isUp()) {
                act(running -> running.linkUp(other.id, now()));
                other.act(running -> running.linkUp(id, other.now()));
            }
        });
        world.controllers().all().forEach(controller -> controller.link(id, Link.CONNECTED));
        world.workers().forEach(other -> other.heartbeats.reached(id));
        heartbeats.begin();
        housekeeping.begin();
    }

    /** Suspends the process for a while; what arrives waits and is taken in one turn. */
    public void pause(long nanos) {
        loop.pause(nanos);
    }

    public void resume() {
        loop.resume();
    }

    /** What arrives from now on is taken together, a moment later. */
    public void gather() {
        loop.busyFor(GATHERING_NANOS);
    }

    public boolean isPaused() {
        return loop.isPaused();
    }

    /** Ends the process at once. Of what was not synced, some prefix of the log may survive. */
    public void crash() {
        end(disk.lastSequence() - time.random().nextLong(0, 6));
        refuseConnections();
    }

    /** Nothing survives that was not synced, and nobody is told: no machine is left to refuse a connection. */
    public void losePower() {
        end(0);
    }

    private void end(long survivingSequence) {
        core = null;
        life++;
        whileDown = null;
        loop.end();
        store.end();
        disk.crash(survivingSequence);
        world.network.disconnect(id);
        heartbeats.end();
    }

    /** The others find that its process is gone. */
    public void refuseConnections() {
        world.controllers().all().forEach(controller -> controller.link(id, Link.REFUSED));
        world.workers().forEach(other -> {
            other.act(running -> running.linkDown(id, other.now()));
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
        whileDown = null;
        heartbeats.forgetCluster();
    }

    /** Starts on an empty disk, as the worker was told that its disk is an old copy. */
    void startsOver() {
        world.coverage().happened(Coverage.Happening.OLD_COPY_FOUND);
        crash();
        loseDisk(world.newDisk());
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
    public int oldImages() {
        return (int) images.stream().filter(this::isRecognizable).count();
    }

    /** Whether the newest snapshot lacks something that the controllers have recorded. */
    public boolean isLastImageOld() {
        return !images.isEmpty() && isBelowWatermark(images.getFirst());
    }

    /** While the worker is down, rolls its disk back to one of the {@link #oldImages}, counted from the newest. */
    public void restoreImage(int number) {
        Image copy = images.stream()
                .filter(this::isRecognizable)
                .skip(number)
                .findFirst()
                .orElseThrow();
        disk = copy.disk().durableCopy();
        whileDown = null;
        restored = copy;
        if (!world.isPlanted(Plant.OLD_DISK_VOTES)) {
            incarnation = copy.incarnation();
            confirmed = copy.confirmed();
        }
    }

    private boolean isRecognizable(Image image) {
        return isBelowWatermark(image)
                || Incarnation.isLater(world.controllers().decided().incarnationOf(member()), image.incarnation());
    }

    /** Whether the snapshot is outside the window that the manual describes: it lacks something that was recorded. */
    private boolean isBelowWatermark(Image image) {
        Watermark recorded = world.controllers().decided().watermarkOf(member());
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
        return world.releases().of(id).level() < Level.V0_3
                ? Watermark.NONE
                : new Watermark(confirmed, running.durableSequence());
    }

    /** Every write to its disk takes up to so long; 0 for as long as usual. */
    public void slowDisk(long micros) {
        longestSyncMicros = micros == 0 ? NORMAL_SYNC_MICROS : micros;
    }

    long longestSyncMicros() {
        return Math.max(longestSyncMicros, world.conditions().longestSyncMicros());
    }

    public boolean diskIsSlow() {
        return longestSyncMicros > NORMAL_SYNC_MICROS;
    }

    public boolean diskIsFull() {
        return housekeeping.diskIsFull();
    }

    public void fullDisk(boolean full) {
        housekeeping.fullDisk(full);
    }

    void receive(String from, Message message) {
        act(running -> running.received(from, message, now()));
    }

    void registered() {
        confirmed = incarnation;
        if (restored != null) {
            restored = null;
            world.observer().oldCopyRegistered(this);
        }
        act(running -> running.registered(now()));
    }

    void map(ClusterMap map) {
        act(running -> running.map(map, now()));
    }

    public void request(long ticket, ClientRequest request, long timeoutNanos) {
        time.tell(new Event.Called(ticket, id, request));
        act(running -> running.request(ticket, request, now().monotonicNanos() + timeoutNanos, now()));
    }

    /** Gives the core an input, unless it is down. */
    public void act(Consumer<WorkerCore> input) {
        if (core != null) {
            loop.take(input);
        }
    }

    /** Gives the core its inputs, then carries their effects out. */
    void turn(List<Consumer<WorkerCore>> inputs) {
        WorkerCore running = core;
        if (running == null) {
            return;
        }
        turns++;
        inputs.forEach(input -> input.accept(running));
        List<Effect> effects = running.endTurn(now());
        world.observer().turnEnded(this, running);
        effects.forEach(effect -> carryOut(effect));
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
            act(running -> running.tick(now()));
        }
    }

    /** Does something later, unless this process ends before. */
    void whileAlive(long nanos, Runnable action) {
        long now = life;
        time.after(nanos, () -> {
            if (now == life) {
                action.run();
            }
        });
    }

    private void carryOut(Effect effect) {
        switch (effect) {
            case Effect.Persist persist -> log.persist(persist);
            case Effect.ReleaseLog release -> disk.release(release.belowSequence());
            case Effect.SendRequest send ->
                world.network.send(id, send.worker(), new Message.ReplicationRequests(List.of(send.request())));
            case Effect.SendReply send ->
                world.network.send(id, send.worker(), new Message.ReplicationReplies(List.of(send.reply())));
            case Effect.AnswerOrder answer -> {
                world.coverage().answered(answer.answer());
                world.network.send(id, answer.controller(), new Message.OrderAnswers(List.of(answer.answer())));
            }
            case Effect.SendForward forward ->
                world.network.send(id, forward.worker(), new Message.Forward(forward.request()));
            case Effect.SendForwardReply reply ->
                world.network.send(id, reply.worker(), new Message.ForwardReply(reply.reply()));
            case Effect.Answer done -> {
                time.tell(new Event.Answered(done.ticket(), done.answer()));
                world.observer().answered(done.ticket(), done.answer());
            }
            case Effect.Load load -> store.load(load);
            case Effect.Scan scan -> store.scan(scan);
            case Effect.ReportNow _ -> heartbeats.now();
            case Effect.StoreWork work -> store.submit(work);
            case Effect.SyncStore sync -> store.sync(sync);
            case Effect.BackUp _, Effect.TellEnd _ -> {}
            case Effect.PullDone done -> {
                if (done.repaired() > 0) {
                    throw new Violation(
                            Promise.STATE_FOLLOWS_FROM_LOG, id + " differed from a leader at one index: " + done);
                }
            }
        }
    }
}
