package io.quorate.simulation.cluster;

import io.quorate.api.Bytes;
import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.cluster.Incarnation;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.Now;
import io.quorate.core.cluster.Watermark;
import io.quorate.core.controller.liveness.Link;
import io.quorate.core.message.ClientReply;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.message.Message;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.replica.context.Effect;
import io.quorate.core.replica.state.RecoveredReplica;
import io.quorate.core.wire.MessageCodecV1;
import io.quorate.core.worker.WorkerCore;
import io.quorate.core.worker.health.HealthMonitor;
import io.quorate.redis.LeaderCommands;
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
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Runs a worker's production core against a simulated disk and network, and executes its effects. The worker can crash
 * and restart.
 */
public final class SimulatedWorker implements SimulatedLogWriter.Host {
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
    private final RedisRetryCheck retries = new RedisRetryCheck();
    private SimulatedDisk disk = new SimulatedDisk();
    private UUID diskId;
    private long incarnation;
    private long confirmed;
    private long processEpoch;
    private long iterations;
    private long backlogNanos = Long.MIN_VALUE;

    private @Nullable WorkerCore core;

    private @Nullable SimulatedConnections connections;
    private SimulatedSearch search = new SimulatedSearch();
    private @Nullable Map<Integer, RecoveredReplica> recoveredWhileDown;
    private final Deque<Image> images = new ArrayDeque<>();
    private long wakeAt = Long.MAX_VALUE;
    private long plannedTick;
    private long maxSyncMicros = NORMAL_SYNC_MICROS;
    private @Nullable Image restored;

    /** A snapshot of the disk. */
    private record Image(SimulatedDisk disk, long incarnation, long confirmed) {}

    SimulatedWorker(String id, SimulatedCluster cluster, UUID diskId) {
        this.id = id;
        this.cluster = cluster;
        this.time = cluster.time;
        this.clock = new SimulatedClock(time);
        this.diskId = diskId;
        this.loop = new SimulatedLoop(this, cluster);
        this.log = new SimulatedLogWriter(
                this,
                cluster.time,
                cluster.coverage,
                cluster.profile.steady(),
                (partition, entry) -> cluster.observer().onEntryWritten(partition, entry));
        this.store = new SimulatedStore(this, cluster);
        this.heartbeats = new SimulatedHeartbeats(this, cluster);
        this.maintenance = new SimulatedMaintenance(this, cluster);
    }

    public Member member() {
        return new Member(id, diskId);
    }

    @Override
    public Now now() {
        return clock.now();
    }

    /** Returns the incarnation of the last startup from this disk. */
    long incarnation() {
        return incarnation;
    }

    /** Returns the number by which retry records identify the running process. */
    public long gateway() {
        return Bytes.utf8(diskId + "/" + incarnation).hash(0);
    }

    /** Returns a counter that increases at every start and stop of the process. */
    public long processEpoch() {
        return processEpoch;
    }

    /** Whether the log has exceeded one of its limits, which are so small here that a burst of writes can do that. */
    boolean hadBacklogSince(long nanos) {
        return backlogNanos >= nanos;
    }

    /** Returns the number of event loop iterations. The core changes only during an iteration. */
    public long iterations() {
        return iterations;
    }

    public boolean isUp() {
        return core != null;
    }

    public Optional<WorkerCore> core() {
        return Optional.ofNullable(core);
    }

    public HealthMonitor health() {
        return heartbeats.health();
    }

    /** Makes each sync take at least this long, including the running one; 0 heals the disk. */
    public void delaySyncs(long nanos) {
        log.minSyncNanos = nanos;
    }

    /** Whether the store keeps a snapshot for an export, or the search engine a view. */
    public boolean keepsSnapshots() {
        return !store.views.isEmpty() || (isUp() && search.hasOpenViews());
    }

    @Override
    public SimulatedDisk disk() {
        return disk;
    }

    /** Whether this machine has the member's disk and it is not stale. The worker may be down. */
    public boolean runsOn(Member member) {
        return restored == null && member.equals(member());
    }

    /** Whether the disk was restored from a snapshot and the controller has not detected this yet. */
    public boolean hasStaleDisk() {
        return restored != null;
    }

    public boolean holdsOnDisk(int partition, LogPosition position) {
        return isUp()
                ? inspect(partition)
                        .filter(replica -> replica.holdsOnDisk(position))
                        .isPresent()
                : recoverable(partition)
                        .filter(replica -> replica.holds(position))
                        .isPresent();
    }

    /** Returns the last durable position of the partition's log. */
    public LogPosition lastOnDisk(int partition) {
        Optional<LogPosition> last = isUp()
                ? inspect(partition).map(ReplicaInspector::durable)
                : recoverable(partition).map(RecoveredReplica::last);
        return last.orElse(LogPosition.START);
    }

    public Optional<ReplicaInspector> inspect(int partition) {
        return core().flatMap(running -> ReplicaInspector.all(running).stream()
                .filter(replica -> replica.partition() == partition)
                .findFirst());
    }

    /** Returns the replica that a restart would recover. The worker must be down. */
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
        incarnation = Incarnation.next(incarnation, time.random.nextInt(Incarnation.NONCES));
        processEpoch++;
        wakeAt = Long.MAX_VALUE;
        log.start();
        recoveredWhileDown = null;
        store.start();
        core = new WorkerCore(
                member(),
                incarnation,
                cluster.profile.workerSettings(cluster.hasLargeEntries()),
                cluster.rules(),
                LeaderCommands.ENGINE,
                disk.lastSequence(),
                disk.recover(cluster::recovers),
                now());
        core.attach(new SimulatedRedis(
                () -> cluster.redisConfig().limits(),
                () -> cluster.controllers.committedState().redisConfig(),
                cluster.hasBug(InjectedBug.FAILOVER_FORGETS_READ_ONLY),
                this::disk,
                () -> cluster.hasRedisClients() && cluster.time.chance(SimulatedRedis.SLOW_READ_PROBABILITY)));
        if (cluster.has(Feature.SEARCH)) {
            search = search.restart(time);
            core.attach(search);
            for (int partition : search.partitions()) {
                core.indexesFound(partition, now());
            }
        }
        connections = new SimulatedConnections(
                core,
                this::now,
                (millis, step) -> whileAlive(millis * Now.NANOS_PER_MILLI, () -> submit(_ -> step.run())),
                this::respond);
        cluster.network.connect(id, this::receive);
        cluster.workers.forEach(other -> {
            if (other != this && other.isUp()) {
                submit(running -> running.linkUp(other.id, now()));
                other.submit(running -> running.linkUp(id, other.now()));
            }
        });
        cluster.controllers.all().forEach(controller -> controller.link(id, Link.CONNECTED));
        cluster.workers.forEach(other -> other.heartbeats.reached(id));
        cluster.nodes.ifPresent(nodes -> nodes.started(this));
        heartbeats.start(log::syncs);
        maintenance.start();
    }

    public void startIfDown() {
        if (!isUp()) {
            start();
        }
    }

    /** Suspends the process. Inputs are queued, and handled in one iteration afterwards. */
    public void pause(long nanos) {
        loop.pause(nanos);
    }

    public void resume() {
        loop.resume();
    }

    /** Briefly queues inputs, so that they are handled in one iteration. */
    public void batchNextInputs() {
        loop.busyFor(BATCHING_NANOS);
    }

    public boolean isPaused() {
        return loop.isPaused();
    }

    /** Kills the process, or the whole machine. A prefix of the unsynced log may survive, and in the first case all that was written. */
    public void crash() {
        long surviving = disk.lastSequence() - time.random.nextLong(0, 6);
        if (log.writtenSequence > surviving && time.chance(0.5)) {
            surviving = cluster.hasBug(InjectedBug.RELEASE_BEFORE_WRITE) ? surviving : log.writtenSequence;
            log.writtenSequence = 0;
        }
        stop(surviving);
        refuseConnections();
    }

    /** Loses all unsynced data. Peers are not notified, because no machine is left to refuse connections. */
    public void losePower() {
        stop(0);
    }

    private void stop(long survivingSequence) {
        cluster.nodes.ifPresent(nodes -> nodes.crashing(this));
        core = null;
        processEpoch++;
        recoveredWhileDown = null;
        loop.stop();
        store.stop();
        cluster.lostInPowerFailures.addAll(disk.unsynced(survivingSequence, log.writtenSequence));
        disk.crash(survivingSequence);
        cluster.network.disconnect(id);
        heartbeats.stop();
    }

    public void refuseConnections() {
        cluster.controllers.all().forEach(controller -> controller.link(id, Link.REFUSED));
        cluster.workers.forEach(other -> {
            other.submit(running -> running.linkDown(id, other.now()));
            other.heartbeats.onConnectionRefused(id);
        });
    }

    /** Replaces the disk with an empty one. The worker must be down. */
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

    /** Restarts with an empty disk after the controller has detected a stale one. */
    void restartEmpty() {
        cluster.coverage.record(Coverage.RareEvent.STALE_DISK_DETECTED);
        crash();
        loseDisk(cluster.newDisk());
        start();
    }

    /** Takes a snapshot of the disk, whether or not the worker is running. */
    public void takeImage() {
        if (restored == null) {
            images.addFirst(new Image(disk.durableCopy(), incarnation, confirmed));
            if (images.size() > MAX_IMAGES) {
                images.removeLast();
            }
        }
    }

    /** Returns the number of disk snapshots that are certain to be detected as stale. */
    public int staleImages() {
        return (int) images.stream().filter(this::isDetectable).count();
    }

    /** Whether the newest snapshot is below the watermark that the controllers have recorded. */
    public boolean isLastImageStale() {
        return !images.isEmpty() && isBelowWatermark(images.getFirst());
    }

    /** Rolls the disk back to one of the {@link #staleImages}, counted from the newest. The worker must be down. */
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
                || Incarnation.isLater(
                        cluster.controllers.committedState().incarnationOf(member()), image.incarnation());
    }

    /** Whether the snapshot is older than the recorded watermark, and so outside the undetectable window. */
    private boolean isBelowWatermark(Image image) {
        Watermark recorded = cluster.controllers.committedState().watermarkOf(member());
        return image.confirmed() < recorded.confirmed() || image.disk().lastSequence() < recorded.sequence();
    }

    /**
     * Whether a restart is within the fault model. Unless it is below the recorded watermark, a stale disk is detected only
     * by its incarnation, which a restart raises.
     */
    public boolean mayRestart() {
        return restored == null || isBelowWatermark(restored);
    }

    /** Whether a controller has confirmed the registration of this incarnation. */
    public boolean isConfirmed() {
        return confirmed == incarnation;
    }

    /** Returns the watermark for the next heartbeat. */
    Watermark watermark(WorkerCore running) {
        return new Watermark(confirmed, running.durableSequence());
    }

    /** Sets the maximum latency of disk writes; 0 restores the default. */
    public void slowDisk(long micros) {
        maxSyncMicros = micros == 0 ? NORMAL_SYNC_MICROS : micros;
    }

    @Override
    public long maxSyncMicros() {
        return Math.max(maxSyncMicros, cluster.profile.maxSyncMicros());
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

    public void receive(String from, Message message) {
        cluster.observer().onMessage(this, message);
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
        if (cluster.isFaultFree()) {
            cluster.longLockWaits.sent(requestId, request);
        }
        submit(_ -> connections().request(requestId, request, timeoutNanos));
    }

    /** Sends a request that must get a response unless this process stops. The message reports that it got none. */
    public void requireResponse(long requestId, ClientRequest request, long timeoutNanos, Supplier<String> message) {
        long sentIn = processEpoch;
        cluster.requests.require(requestId, timeoutNanos, () -> sentIn == processEpoch, message);
        request(requestId, request, timeoutNanos);
    }

    private SimulatedConnections connections() {
        return Objects.requireNonNull(connections);
    }

    private void respond(long requestId, ClientReply reply) {
        time.publish(new Event.ResponseSent(requestId, reply));
        cluster.requests.respond(requestId, reply);
        cluster.longLockWaits.ended(requestId);
    }

    /** Sends a blocking Redis command. */
    public void block(long requestId, RedisBatch request, long attemptTimeoutNanos) {
        time.publish(new Event.RequestReceived(requestId, id, new ClientRequest.Redis(request)));
        submit(running -> running.block(requestId, "", request, attemptTimeoutNanos, now()));
    }

    /** Submits an input to the core, unless the worker is down. */
    @Override
    public void submit(Consumer<WorkerCore> input) {
        if (core != null) {
            loop.submit(input);
        }
    }

    /** Passes the inputs to the core, then executes the resulting effects. */
    void runIteration(List<Consumer<WorkerCore>> inputs) {
        WorkerCore running = core;
        if (running == null) {
            return;
        }
        iterations++;
        boolean hadBacklog = running.backpressure().diskIsBehind() || maintenance.isLogFull();
        inputs.forEach(input -> input.accept(running));
        connections().flush();
        List<Effect> effects = running.endIteration(now());
        backlogNanos = hadBacklog || running.backpressure().diskIsBehind() ? cluster.time.nanos() : backlogNanos;
        cluster.observer().onIterationEnd(this, running);
        effects.forEach(effect -> execute(effect));
        log.handOver(running);
        if (connections().hasUnsent()) {
            whileAlive(0, () -> submit(_ -> {}));
        }
        long wake = running.wakeAtNanos();
        if (wake < wakeAt) {
            wakeAt = wake;
            long planned = ++plannedTick;
            whileAlive(clock.until(wake), () -> tick(planned));
        }
    }

    /** Ignores a tick that was superseded by an earlier one, which has scheduled the next wake-up. */
    private void tick(long planned) {
        if (planned == plannedTick) {
            wakeAt = Long.MAX_VALUE;
            submit(running -> running.tick(now()));
        }
    }

    /** Schedules an action that is cancelled if the process stops first. */
    @Override
    public void whileAlive(long nanos, Runnable action) {
        long now = processEpoch;
        time.after(nanos, () -> {
            if (now == processEpoch) {
                action.run();
            }
        });
    }

    /** Followers apply entries from their encodings. */
    private static Message reencoded(Message message) {
        return MessageCodecV1.decode(MessageCodecV1.encode(message));
    }

    private void execute(Effect effect) {
        cluster.observer().onEffect(this, effect);
        switch (effect) {
            case Effect.Persist persist -> log.persist(persist);
            case Effect.ReleaseLog release -> disk.release(release.belowSequence());
            case Effect.SendRequest send ->
                cluster.network.send(
                        id, send.worker(), reencoded(new Message.ReplicationRequests(List.of(send.request()))));
            case Effect.SendReply send ->
                cluster.network.send(id, send.worker(), new Message.ReplicationReplies(List.of(send.reply())));
            case Effect.ReplyToController response -> {
                cluster.coverage.onDirectiveReply(response.reply());
                cluster.network.send(
                        id, response.controller(), new Message.DirectiveReplies(List.of(response.reply())));
            }
            case Effect.SendForward forward -> {
                retries.forwarded(forward.request());
                cluster.network.send(id, forward.worker(), new Message.Forward(forward.request()));
            }
            case Effect.SendForwardReply reply ->
                cluster.network.send(id, reply.worker(), new Message.ForwardReply(reply.reply()));
            case Effect.Respond done -> {
                retries.answered(done.requestId(), done.reply());
                connections().respond(done.requestId(), done.reply());
            }
            case Effect.Load load -> store.load(load);
            case Effect.Scan scan -> store.scan(scan);
            case Effect.Count count -> store.count(count);
            case Effect.RunQuery query -> store.query(query);
            case Effect.ReportNow _ -> heartbeats.sendSoon();
            case Effect.StoreWork work -> store.submit(work);
            case Effect.SyncStore sync -> store.sync(sync);
            case Effect.BackUp _, Effect.ReportCommitPosition _ -> {}
            case Effect.PullDone done -> {
                if (done.repaired() > 0) {
                    throw new Violation(
                            Invariant.STATE_FOLLOWS_FROM_LOG,
                            id + " differed from its leader at the same index: " + done);
                }
            }
        }
    }
}
