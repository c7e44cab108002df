package io.quorate.node.wiring.worker;

import io.netty.channel.EventLoop;
import io.quorate.core.access.Caller;
import io.quorate.core.cluster.LoopId;
import io.quorate.core.cluster.Now;
import io.quorate.core.replica.rules.Rules;
import io.quorate.core.replica.rules.WorkerSettings;
import io.quorate.core.watch.MessageAssembler;
import io.quorate.core.wire.MessageCodecV1;
import io.quorate.core.worker.WorkerCore;
import io.quorate.core.worker.health.HealthMonitor;
import io.quorate.http.outgoing.HeartbeatClient;
import io.quorate.lua.LuaEngine;
import io.quorate.node.access.AuditLog;
import io.quorate.node.access.Authenticator;
import io.quorate.node.peer.PeerIdentity;
import io.quorate.node.peer.PeerLinks;
import io.quorate.node.peer.PeerRole;
import io.quorate.node.peer.PeerSettings;
import io.quorate.node.peer.link.TcpPeerNetwork;
import io.quorate.node.peer.message.MessageBatcher;
import io.quorate.node.telemetry.Telemetry;
import io.quorate.node.wiring.BoundedWait;
import io.quorate.node.wiring.Clock;
import io.quorate.node.wiring.Failure;
import io.quorate.node.wiring.SecureLinks;
import io.quorate.node.wiring.Supervisor;
import io.quorate.node.wiring.stats.WorkerStats;
import io.quorate.node.wiring.store.StoreExecutor;
import io.quorate.node.wiring.store.WorkerRedisConfig;
import io.quorate.node.wiring.store.WorkerRedisEnvironment;
import io.quorate.platform.failure.StartupException;
import io.quorate.platform.files.Closing;
import io.quorate.platform.net.HostPort;
import io.quorate.platform.net.HttpAddress;
import io.quorate.platform.net.LocalSockets;
import io.quorate.platform.tls.Subject;
import io.quorate.redis.LeaderCommands;
import io.quorate.resp.LoaderConnection;
import io.quorate.resp.execution.SharedState;
import io.quorate.storage.store.rocksdb.RocksStore;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One run of a worker's loop: its data directory, event loop, peer links, heartbeats and client servers. */
final class WorkerNode implements Supervisor.Instance {
    private static final Logger LOG = LoggerFactory.getLogger(WorkerNode.class);
    private static final long HEARTBEAT_TIMEOUT_MILLIS = 1_500;
    private static final long DRAIN_NANOS = 3_000 * Now.NANOS_PER_MILLI;
    private static final long FLUSH_NANOS = 5_000 * Now.NANOS_PER_MILLI;

    /** The send queue for one peer may use this fraction (1/n) of the memory for requests in flight. */
    private static final int PEER_QUEUE_DIVISOR = 8;

    private static final Duration CLIENT_GRACE = Duration.ofMillis(500);

    final WorkerLoop loop;
    final LocalWorkerService service;
    final ResourceMonitor monitor;
    final RedisParameters parameters;
    final WorkerDisk disk;
    final StoreExecutor store;

    private final Vertx vertx;
    private final Context context;
    private final WorkerOptions options;
    private final Consumer<Failure> onFailure;
    private final WorkerHealth health;
    private final LuaEngine scripts = new LuaEngine();
    private final AuditLog audit;
    private final Authenticator authenticator;
    private final LinkEvents events;
    private final SecureLinks secure;
    private final WorkerActivity activity;
    private @Nullable PeerLinks links;
    private volatile @Nullable HeartbeatSender heartbeats;
    private volatile @Nullable ClientServers servers;
    private volatile @Nullable WorkerBackups backups;

    private WorkerNode(Vertx vertx, WorkerOptions options, Telemetry telemetry, Consumer<Failure> onFailure)
            throws StartupException {
        this.vertx = vertx;
        this.options = options;
        this.onFailure = onFailure;
        this.context = context((VertxInternal) vertx, options.id());
        LogRelay relay = new LogRelay();
        this.disk = WorkerDisk.open(options, relay);
        this.secure = secureLinks();
        WorkerCore core = new WorkerCore(
                disk.member(),
                disk.identity().incarnation(),
                WorkerSettings.STANDARD.within(
                        options.memory().workBytes(),
                        options.memory().retainedBytes(),
                        options.memory().spareBytes()),
                Rules.STANDARD,
                LeaderCommands.ENGINE,
                disk.lastSequence,
                disk.recovery,
                Clock.SYSTEM.now());
        core.attach(disk.search);
        this.health = new WorkerHealth(
                new HealthMonitor(id(), core, Clock.SYSTEM.now()),
                new WorkerRedisConfig(
                        options.config().redis(), options.process().redisParameters()::inherit));
        this.loop = new WorkerLoop(vertx, context, core, disk, this::fatal);
        this.store = new StoreExecutor(
                id(), disk.store, loop, Clock.SYSTEM, options.config().redis().scriptSteps());
        this.monitor = new ResourceMonitor(vertx, loop, disk, store, options, health);
        this.audit = new AuditLog(
                options.directory().audit(), options.node().config().security().audit());
        this.authenticator = Authenticator.on(vertx, context, audit, options.mostExposedHost());
        this.events = new LinkEvents(
                loop,
                authenticator,
                health.monitor.peers,
                () -> health.redis.current().numbering());
        relay.attach(loop);
        this.parameters = new RedisParameters(
                vertx, secure.controllers(), loop, health, events::controllers, this::sendHeartbeat);
        this.activity = new WorkerActivity(
                telemetry,
                loop,
                () -> stats().orElseThrow(),
                secure::imminentExpiry,
                options.directory().root(),
                disk.identity().incarnation());
        this.service = new LocalWorkerService(
                loop, store, disk::identity, health, secure, authenticator, activity, monitor, Caller.ANONYMOUS);
        options.node().configure(authenticator, secure, false, task -> loop.post(_ -> task.run()));
    }

    /** Gives workers with consecutive IDs consecutive event loops. Round-robin is uneven, because other threads take turns too. */
    static Context context(VertxInternal vertx, LoopId id) {
        List<EventLoop> loops = new ArrayList<>();
        vertx.eventLoopGroup().forEach(loop -> loops.add((EventLoop) loop));
        return vertx.contextBuilder()
                .withThreadingModel(ThreadingModel.EVENT_LOOP)
                .withEventLoop(loops.get(Math.floorMod(id.process().id().hashCode() + id.number() - 1, loops.size())))
                .build();
    }

    private SecureLinks secureLinks() throws StartupException {
        try {
            return options.node()
                    .links(
                            new Subject(
                                    Subject.Kind.WORKER, options.id().process().id()),
                            options.node().controllers().stream().anyMatch(HttpAddress::isTls),
                            options.id().isFirst() && disk.identity().cluster().isEmpty());
        } catch (StartupException e) {
            Closing.quietly(disk::close);
            throw e;
        }
    }

    /**
     * Opens the data directory, binds the ports and starts sending heartbeats. Blocks until the worker is listening.
     *
     * @throws StartupException if the directory or a port is unusable
     */
    static WorkerNode start(Vertx vertx, WorkerOptions options, Telemetry telemetry, Consumer<Failure> onFailure)
            throws StartupException {
        WorkerNode node = new WorkerNode(vertx, options, telemetry, onFailure);
        BoundedWait.untilStarted(node.context, node::bind, "worker", node::abort);
        return node;
    }

    private void closeDisk() {
        try {
            loop.close();
            audit.close();
            WorkerBackups started = backups;
            if (started != null) {
                started.close();
            }
            disk.search.close();
            store.close();
            disk.close();
        } catch (IOException | InterruptedException e) {
            LOG.warn("The data directory was not closed cleanly; the next startup will recover from the log", e);
        }
    }

    private Future<Void> bind() {
        PeerSettings settings = PeerSettings.standard(
                options.memory().workBytes() / PEER_QUEUE_DIVISOR,
                options.node().hasBothRoles());
        HostPort address =
                new HostPort(options.network().host(), options.network().peerPort());
        return new TcpPeerNetwork(vertx, settings, RandomGenerator.getDefault(), secure.peers())
                .open(Optional.of(address), this::peerIdentity, events)
                .compose(opened -> {
                    links = opened;
                    return startServers(opened).compose(_ -> {
                        startServices(opened);
                        return Future.succeededFuture();
                    });
                });
    }

    private Future<Void> startServers(PeerLinks opened) {
        long unsentBytes = ClientServers.clientMemoryBytes(options) / 2;
        SharedState shared = new RedisPeers(context, loop, opened)
                .createState(id(), scripts, options.process().redisParameters(), unsentBytes);
        events.attach(shared.peers());
        var environment = new WorkerRedisEnvironment(
                disk.store,
                authenticator,
                shared,
                health.redis,
                service::map,
                options.process().snapshots(),
                MessageAssembler.maxMessageBytes(unsentBytes));
        loop.core.attach(environment);
        store.tasks.attach(environment);
        ClientServers created = new ClientServers(
                vertx, context, service, options, secure, activity, authenticator, shared, parameters);
        servers = created;
        // A further loop takes its share of the connections only once it can serve them.
        return options.id().isFirst() ? created.start() : Future.succeededFuture();
    }

    private void startServices(PeerLinks opened) {
        HeartbeatSender sender = new HeartbeatSender(
                vertx,
                new HeartbeatClient(
                        vertx, secure.controllers(), options.node().controllers(), HEARTBEAT_TIMEOUT_MILLIS),
                new CompactHeartbeats(
                        (controller, message) -> opened.reply(controller, MessageCodecV1.encode(message))),
                loop,
                options,
                health,
                () -> options.node().software(secure),
                new Registration(disk, authenticator, secure, this::serveIfFurtherLoop, onFailure, this::fatal));
        heartbeats = sender;
        HealthProbes probes = new HealthProbes(vertx, health.monitor, opened, disk.log, sender::sendNow);
        events.start(sender, probes);
        loop.afterIteration(() -> {
            sender.checkForChanges();
            monitor.checkGrowth();
            probes.schedule();
        });
        MessageBatcher batcher =
                new MessageBatcher(opened, requestId -> loop.post(core -> core.forwardDropped(requestId, loop.now())));
        batcher.attach(events.startTransfers(context, opened));
        backups = new WorkerBackups(loop, disk, store, options, opened);
        loop.start(batcher, store, backups, sender::sendNow);
        store.findIndexes(
                loop.core.replicas().stream().map(replica -> replica.partition).toList());
        monitor.start(activity::tick);
        loop.onMapChange(map -> opened.addresses(options.peers(map)));
        sender.start();

        LOG.info(
                "Worker {} is listening on {} (Redis: {})",
                id(),
                LocalSockets.PROCESS.isEnabled() ? "no port" : options.network().url(),
                options.config().redisPorts().address().orElse("disabled"));
    }

    private void serveIfFurtherLoop() {
        if (!options.id().isFirst()) {
            Objects.requireNonNull(servers).start().onFailure(this::fatal);
        }
    }

    private void sendHeartbeat() {
        Objects.requireNonNull(heartbeats).sendNow();
    }

    private PeerIdentity peerIdentity() {
        Identity identity = disk.identity();
        return new PeerIdentity(
                identity.cluster(), identity.worker(), PeerRole.WORKER, identity.disk(), identity.incarnation());
    }

    private void fatal(Throwable cause) {
        LOG.error("Worker {} is stopping after a fatal error. Its data is preserved; restart it.", id(), cause);
        onFailure.accept(new Failure.Fatal(String.valueOf(cause.getMessage())));
    }

    /** Returns empty until the servers exist. Thread-safe. */
    Optional<WorkerStats> stats() {
        return Optional.ofNullable(servers).map(current -> current.stats(monitor.stats(), store));
    }

    /** Whether other machines have full, unauthenticated access. Call on the event loop. */
    boolean isOpen() {
        return authenticator.isOpen();
    }

    /** Call on the event loop. */
    boolean canRoute() {
        return loop.core.map().partitions() > 0 && health.redis.isKnown() && authenticator.isSettled();
    }

    /** Returns empty if Redis is disabled. Call on the event loop. */
    Optional<LoaderConnection> connectLoader() {
        return Objects.requireNonNull(servers)
                .connectLoader(options.node().gate().loader());
    }

    private String id() {
        return options.id().toString();
    }

    /** Fails readiness, transfers leadership, checkpoints and closes the ports. */
    @Override
    public void stop() {
        try {
            LOG.info("Worker {} is shutting down", id());
            loop.post(_ -> health.draining = true);
            sendHeartbeat();
            monitor.awaitNoLeadership(DRAIN_NANOS);
            monitor.awaitFlushed(FLUSH_NANOS);
            closeLinks();
            disk.stopped();
        } catch (IOException e) {
            LOG.warn("Failed to record the graceful shutdown; the next startup will treat it as a crash", e);
        } finally {
            closeDisk();
        }
        LOG.info("Worker {} has shut down", id());
    }

    @Override
    public void abort() {
        closeLinks();
        closeDisk();
    }

    /** A stale disk is quarantined, and the next start repairs or quarantines corrupted files of the store. */
    @Override
    public boolean recover(Failure failure) throws StartupException {
        abort();
        return switch (failure) {
            case Failure.Rejected _ -> false;
            case Failure.Fatal(String message) -> message.contains(RocksStore.FILES_ARE_CORRUPTED);
            case Failure.StaleDisk(String message) -> {
                LOG.warn("{} Quarantining the stale data and restarting with an empty data directory", message);
                disk.quarantine();
                yield true;
            }
        };
    }

    private void closeLinks() {
        BoundedWait.untilClosed(context, () -> {
            Optional.ofNullable(heartbeats).ifPresent(HeartbeatSender::stop);
            monitor.stop();
            events.stop();
            ClientServers current = servers;
            Future<Void> serversClosed = current == null ? Future.succeededFuture() : current.close(CLIENT_GRACE);
            return serversClosed.eventually(() -> links == null ? Future.succeededFuture() : links.close());
        });
    }
}
