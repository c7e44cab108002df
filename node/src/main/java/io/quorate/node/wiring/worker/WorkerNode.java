package io.quorate.node.wiring.worker;

import io.netty.channel.EventLoop;
import io.quorate.core.access.AccessRules;
import io.quorate.core.access.Caller;
import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.cluster.LoopId;
import io.quorate.core.cluster.Now;
import io.quorate.core.cluster.RedisConfig;
import io.quorate.core.cluster.WorkerAddress;
import io.quorate.core.message.HeartbeatResponse;
import io.quorate.core.message.KeyCounts;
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
import io.quorate.node.config.Role;
import io.quorate.node.config.Setting;
import io.quorate.node.peer.PeerIdentity;
import io.quorate.node.peer.PeerLinks;
import io.quorate.node.peer.PeerRole;
import io.quorate.node.peer.PeerSettings;
import io.quorate.node.peer.link.TcpPeerNetwork;
import io.quorate.node.peer.message.MessageBatcher;
import io.quorate.node.wiring.BoundedWait;
import io.quorate.node.wiring.Clock;
import io.quorate.node.wiring.Machine;
import io.quorate.node.wiring.SecureLinks;
import io.quorate.node.wiring.stats.WorkerInstrumentation;
import io.quorate.node.wiring.stats.WorkerStats;
import io.quorate.node.wiring.store.StoreExecutor;
import io.quorate.node.wiring.store.WorkerRedisConfig;
import io.quorate.node.wiring.store.WorkerRedisEnvironment;
import io.quorate.platform.failure.StartupException;
import io.quorate.platform.net.HostPort;
import io.quorate.platform.net.HttpAddress;
import io.quorate.platform.net.LocalSockets;
import io.quorate.platform.text.Urls;
import io.quorate.platform.tls.Subject;
import io.quorate.redis.LeaderCommands;
import io.quorate.resp.LoaderConnection;
import io.quorate.resp.execution.CommandRewrites;
import io.quorate.resp.execution.SharedState;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts and stops a worker: its data directory, event loop, peer links, heartbeats and client servers. */
public final class WorkerNode {
    private static final Logger LOG = LoggerFactory.getLogger(WorkerNode.class);
    private static final long HEARTBEAT_TIMEOUT_MILLIS = 1_500;
    private static final long DRAIN_NANOS = 3_000 * Now.NANOS_PER_MILLI;
    private static final long FLUSH_NANOS = 5_000 * Now.NANOS_PER_MILLI;

    /** The send queue for one peer may use this fraction (1/n) of the memory for requests in flight. */
    private static final int PEER_QUEUE_DIVISOR = 8;

    private static final Duration CLIENT_GRACE = Duration.ofMillis(500);

    private final Vertx vertx;
    private final Context context;
    private final WorkerOptions options;
    private final Consumer<WorkerFailure> onFailure;
    private final WorkerHealth health;
    private final LuaEngine scripts = new LuaEngine();
    private final WorkerRedisEnvironment.Counters redisCounters = new WorkerRedisEnvironment.Counters();
    private final WorkerDisk disk;
    private final LoopId loopId;
    private final WorkerLoop loop;
    private final StoreExecutor store;
    private final ResourceMonitor monitor;
    private final AuditLog audit;
    private final Authenticator authenticator;
    private final LinkEvents events;
    private final SecureLinks secure;
    private final WorkerActivity activity;
    private final RedisParameters parameters;
    private @Nullable PeerLinks links;
    private volatile @Nullable LocalWorkerService clientService;
    private @Nullable HeartbeatSender heartbeats;
    private volatile @Nullable ClientServers servers;
    private volatile @Nullable WorkerBackups backups;
    private String httpAddress = "";
    private Optional<String> redisAddress = Optional.empty();

    private WorkerNode(Vertx vertx, WorkerOptions options, Consumer<WorkerFailure> onFailure) throws StartupException {
        this.vertx = vertx;
        this.options = options;
        this.onFailure = onFailure;
        this.context = context((VertxInternal) vertx, options.id().orElse(LoopId.of("")));
        LogRelay relay = new LogRelay();
        this.disk = WorkerDisk.open(options, relay);
        this.loopId = LoopId.of(disk.identity().worker());
        WorkerCore core = new WorkerCore(
                disk.member(),
                disk.identity().incarnation(),
                WorkerSettings.STANDARD.within(
                        options.memory().workBytes(),
                        options.memory().retainedBytes(),
                        options.memory().spareBytes()),
                Rules.STANDARD,
                LeaderCommands.ENGINE,
                disk.lastSequence(),
                disk.recovery(),
                Clock.SYSTEM.now());
        core.attach(disk.search());
        this.health = new WorkerHealth(
                new HealthMonitor(loopId.toString(), core, Clock.SYSTEM.now()),
                new WorkerRedisConfig(options.settings()));
        this.loop = new WorkerLoop(vertx, context, core, disk, Clock.SYSTEM, this::fatal);
        this.store = new StoreExecutor(
                disk.identity().worker(),
                disk.store(),
                loop,
                Clock.SYSTEM,
                options.settings().number(Setting.SCRIPT_STEPS));
        this.monitor = new ResourceMonitor(vertx, loop, disk, store, options, health);
        this.audit = new AuditLog(options.directory().audit(), options.audit());
        this.authenticator = Authenticator.on(vertx, context, audit, options.mostExposedHost());
        authenticator.protectedMode(options.settings().isTrue(Setting.PROTECTED_MODE));
        authenticator.gate(options.process().gate());
        this.events = new LinkEvents(loop, authenticator, health.monitor().peers);
        relay.attach(loop);
        this.secure = secureLinks();
        secure.protectedMode(options.settings().isTrue(Setting.PROTECTED_MODE));
        this.parameters = new RedisParameters(
                vertx, secure.controllers(), loop, health, events::controllers, this::sendHeartbeat);
        this.activity = new WorkerActivity(
                loop,
                this::stats,
                secure::imminentExpiry,
                options.directory().root(),
                disk.identity().incarnation());
        if (options.settings().isTrue(Setting.REQUIRE_AUTH)) {
            authenticator.requireAuthentication();
        } else if (secure.isRequired()) {
            authenticator.denyUntilRulesArrive();
        }
        options.nodeAccess()
                .ifPresent(shared -> authenticator.follow(shared, false, task -> loop.post(_ -> task.run())));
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
        Subject self = new Subject(Subject.Kind.WORKER, loopId.process().id());
        Path marker = options.process().directory().tlsRequired();
        boolean strict = options.controllers().stream().anyMatch(HttpAddress::isTls);
        boolean isNew = loopId.isFirst() && disk.identity().cluster().isEmpty();
        try {
            return options.settings().isTrue(Setting.REQUIRE_AUTH)
                    ? SecureLinks.authenticated(options.tls().orElseThrow(), self, marker, strict, isNew)
                    : SecureLinks.of(options.tls(), self, marker, strict);
        } catch (StartupException e) {
            closeDisk();
            throw e;
        }
    }

    /**
     * Opens the data directory, binds the ports and starts sending heartbeats. Blocks until the worker is listening, so
     * call it off the event loop.
     *
     * @param onFailure called if the worker has to stop
     * @throws StartupException if a setting, the directory or a port is unusable
     */
    public static WorkerNode start(
            Vertx vertx,
            WorkerOptions options,
            WorkerInstrumentation instrumentation,
            Consumer<WorkerFailure> onFailure)
            throws StartupException {
        WorkerNode node = new WorkerNode(vertx, options, onFailure);
        BoundedWait.untilStarted(node.bind(instrumentation), "worker", node::closeDisk);
        return node;
    }

    private void closeDisk() {
        try {
            loop.close();
            audit.close();
            closeStore();
            disk.close();
        } catch (IOException | InterruptedException e) {
            LOG.warn("The data directory was not closed cleanly; the next startup will recover from the log", e);
        }
    }

    private void closeStore() throws InterruptedException {
        WorkerBackups workerBackups = backups;
        if (workerBackups != null) {
            workerBackups.close();
        }
        disk.search().close();
        store.close();
    }

    private Future<Void> bind(WorkerInstrumentation instrumentation) {
        io.vertx.core.Promise<Void> bound = io.vertx.core.Promise.promise();
        context.runOnContext(_ -> new TcpPeerNetwork(
                        vertx, peerSettings(), RandomGenerator.getDefault(), secure.peers())
                .open(Optional.of(new HostPort(options.host(), options.peerPort())), this::peerIdentity, events)
                .compose(opened -> {
                    links = opened;
                    return startServers(instrumentation, opened);
                })
                .map(ports -> {
                    startServices(ports);
                    return (Void) null;
                })
                .onComplete(bound));
        return bound.future();
    }

    private PeerSettings peerSettings() {
        PeerSettings standard = PeerSettings.standard(options.memory().workBytes() / PEER_QUEUE_DIVISOR);
        return options.settings().role() == Role.NODE ? standard.eager() : standard;
    }

    private Future<ClientServers.Bound> startServers(WorkerInstrumentation instrumentation, PeerLinks opened) {
        LocalWorkerService service = new LocalWorkerService(
                loop, store, disk::identity, health, secure, authenticator, activity, monitor, Caller.ANONYMOUS);
        clientService = service;
        long unsentBytes = ClientServers.clientMemoryBytes(options) / 2;
        SharedState shared = new RedisPeers(context, loop, opened)
                .createState(id(), scripts, unsentBytes)
                .with(new CommandRewrites(
                        options.settings().text(Setting.RENAMED_COMMANDS),
                        options.settings().number(Setting.SEARCH_DIALECT),
                        options.settings().text(Setting.SEARCH_SCORER)));
        events.attach(shared.peers());
        var environment = new WorkerRedisEnvironment(
                disk.store(),
                authenticator,
                shared,
                redisCounters,
                health.redis(),
                service::map,
                options.process().snapshots(),
                MessageAssembler.maxMessageBytes(unsentBytes));
        loop.core().attach(environment);
        store.tasks.attach(environment);
        ClientServers created = new ClientServers(
                vertx,
                context,
                service,
                options,
                secure,
                activity.observing(instrumentation),
                authenticator,
                shared,
                parameters);
        servers = created;
        // A further loop takes its share of the connections only once it can serve them.
        return loopId.isFirst()
                ? created.start()
                : Future.succeededFuture(new ClientServers.Bound(
                        options.httpPort(), options.redisPort().stream().boxed().findFirst()));
    }

    private void startServices(ClientServers.Bound ports) {
        PeerLinks opened = Objects.requireNonNull(links);
        int peerPort = opened.listeningAt().map(HostPort::port).orElse(options.peerPort());
        String host = Urls.reachable(options.host());
        httpAddress = options.advertisedHttp().orElse("http://" + host + ":" + ports.http());
        WorkerAddress address = new WorkerAddress(
                httpAddress, options.advertisedPeer().orElse(host + ":" + peerPort), options.advertisedRedis());
        HeartbeatSender sender = new HeartbeatSender(
                vertx,
                new HeartbeatClient(vertx, secure.controllers(), options.controllers(), HEARTBEAT_TIMEOUT_MILLIS),
                new CompactHeartbeats(
                        (controller, message) -> opened.reply(controller, MessageCodecV1.encode(message))),
                loop,
                options,
                address,
                disk::identity,
                health,
                authenticator,
                () -> secure.software().on(Machine.of(options.settings())),
                new Membership());
        heartbeats = sender;
        HealthProbes probes = new HealthProbes(vertx, health.monitor(), opened, disk.log(), sender::sendNow);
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
        store.findIndexes(loop.core().replicas().stream()
                .map(replica -> replica.partition)
                .toList());
        monitor.start(this::mapChanged, activity::tick);
        sender.start();
        redisAddress = ports.redis().map(port -> options.redisHost(host) + ":" + port);
        LOG.info(
                "Worker {} is listening on {} (Redis: {})",
                id(),
                LocalSockets.PROCESS.isEnabled() ? "no port" : httpAddress,
                redisAddress.orElse("disabled"));
    }

    private void sendHeartbeat() {
        Objects.requireNonNull(heartbeats).sendNow();
    }

    private String localHost() {
        return options.host().equals("0.0.0.0") ? "127.0.0.1" : options.host();
    }

    private PeerIdentity peerIdentity() {
        Identity identity = disk.identity();
        return new PeerIdentity(
                identity.cluster(), identity.worker(), PeerRole.WORKER, identity.disk(), identity.incarnation());
    }

    /** Connects to the workers in a new partition map. */
    private void mapChanged(ClusterMap map) {
        Map<String, HostPort> peers = new TreeMap<>();
        map.workers()
                .forEach(
                        (worker, address) -> HostPort.parse(address.peer()).ifPresent(peer -> peers.put(worker, peer)));
        // The bound address, unlike an advertised one, connects the loops of a process in memory.
        for (int number = 1; number <= options.process().loops(); number++) {
            int offset = number - loopId.number();
            if (offset != 0) {
                peers.replace(
                        new LoopId(loopId.process(), number).toString(),
                        new HostPort(localHost(), options.peerPort() + offset));
            }
        }
        if (links != null) {
            links.addresses(peers);
        }
    }

    /** Handles the controller's responses about this worker. */
    private final class Membership implements HeartbeatSender.Listener {
        @Override
        public void accessChanged(AccessRules rules) {
            authenticator.updateRules(rules);
            secure.applyAccessRules(rules);
        }

        @Override
        public boolean registered(UUID cluster, int level) {
            try {
                boolean joins = disk.identity().cluster().isEmpty();
                boolean isFirstResponse =
                        disk.identity().confirmed() != disk.identity().incarnation();
                disk.registered(cluster, level);
                if (isFirstResponse && !loopId.isFirst()) {
                    Objects.requireNonNull(servers).start().onFailure(WorkerNode.this::fatal);
                }
                if (level >= FeatureLevel.V0_4) {
                    options.process().mayAddLoops().complete(true);
                }
                if (joins) {
                    LOG.info("Joined cluster {}", cluster);
                }
                return true;
            } catch (IOException e) {
                fatal(e);
                return false;
            }
        }

        @Override
        public void rejected(HeartbeatResponse.Rejected rejection) {
            boolean staleDisk = rejection.kind() == HeartbeatResponse.Rejected.Kind.OLD_COPY;
            onFailure.accept(
                    staleDisk
                            ? new WorkerFailure.StaleDisk(rejection.detail())
                            : new WorkerFailure.Rejected(rejection.detail()));
        }
    }

    private void fatal(Throwable cause) {
        LOG.error("Worker {} is stopping after a fatal error. Its data is preserved; restart it.", id(), cause);
        onFailure.accept(new WorkerFailure.Fatal(String.valueOf(cause.getMessage())));
    }

    /** Thread-safe. */
    public WorkerStats stats() {
        ClientServers current = servers;
        return current == null
                ? monitor.stats()
                : current.with(monitor.stats(), scripts.cachedScripts(), redisCounters, store.tasks.started());
    }

    /** Whether other machines have full, unauthenticated access. Call on the event loop. */
    public boolean isOpen() {
        return authenticator.isOpen();
    }

    /** Returns the checks of {@code /rolloutz} that fail. The result stays incomplete if the worker stops. Thread-safe. */
    public CompletableFuture<List<String>> unmetChecks() {
        CompletableFuture<List<String>> unmet = new CompletableFuture<>();
        loop.post(_ -> unmet.complete(Objects.requireNonNull(clientService).rolloutChecks().entrySet().stream()
                .filter(check -> !check.getValue())
                .map(Map.Entry::getKey)
                .toList()));
        return unmet;
    }

    /** Whether the worker can route requests, even if its own replicas are behind. Completes like {@link #unmetChecks}. */
    public CompletableFuture<Boolean> canRoute() {
        CompletableFuture<Boolean> routes = new CompletableFuture<>();
        loop.post(core ->
                routes.complete(core.map().partitions() > 0 && health.redis().isKnown() && authenticator.isSettled()));
        return routes;
    }

    /** Connects the loader of the node's gate; empty if Redis is disabled. Completes like {@link #unmetChecks}. */
    public CompletableFuture<Optional<LoaderConnection>> connectLoader() {
        CompletableFuture<Optional<LoaderConnection>> connection = new CompletableFuture<>();
        loop.post(_ -> connection.complete(Objects.requireNonNull(servers)
                .connectLoader(options.process().gate().loader())));
        return connection;
    }

    /** Blocks until the store has all that has been applied. It waits for two checkpoints, each at most this long. */
    public void flush(long limitNanos) {
        // The first may have begun earlier.
        monitor.awaitFlushed(limitNanos);
        monitor.awaitFlushed(limitNanos);
    }

    /** Counts the databases of the cluster; empty if that is not possible yet. Completes like {@link #unmetChecks}. */
    public CompletableFuture<Optional<List<KeyCounts>>> countDatabases() {
        CompletableFuture<Optional<List<KeyCounts>>> counts = new CompletableFuture<>();
        loop.post(_ -> Objects.requireNonNull(clientService).countDatabases(counts::complete));
        return counts;
    }

    /** Thread-safe. */
    public RedisConfig redisConfig() {
        return health.redis().current();
    }

    public RedisParameters redisParameters() {
        return parameters;
    }

    public String id() {
        return disk.identity().worker();
    }

    /** The HTTP address advertised to clients. */
    public String httpAddress() {
        return httpAddress;
    }

    /** The Redis host and port, or empty if Redis is disabled. */
    public Optional<String> redisAddress() {
        return redisAddress;
    }

    /**
     * Shuts down gracefully: fails readiness, transfers leadership, checkpoints and closes the ports. Blocks for a
     * limited time, so call it off the event loop.
     */
    public void stop() {
        try {
            LOG.info("Worker {} is shutting down", id());
            loop.post(_ -> health.drain());
            HeartbeatSender sender = heartbeats;
            if (sender != null) {
                sender.sendNow();
            }
            monitor.awaitNoLeadership(DRAIN_NANOS);
            monitor.awaitFlushed(FLUSH_NANOS);
            closeLinks(sender);
            disk.stopped();
        } catch (IOException e) {
            LOG.warn("Failed to record the graceful shutdown; the next startup will treat it as a crash", e);
        } finally {
            closeDisk();
        }
        LOG.info("Worker {} has shut down", id());
    }

    /** Stops immediately, without transferring leadership or checkpointing, as in a crash. */
    public void abort() {
        closeLinks(heartbeats);
        closeDisk();
    }

    /** Stops after {@link WorkerFailure.StaleDisk} and quarantines the data, so that the next startup is empty. */
    public void quarantineDisk() throws IOException {
        closeLinks(heartbeats);
        loop.close();
        try {
            closeStore();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        disk.closeAndQuarantine();
    }

    private void closeLinks(@Nullable HeartbeatSender sender) {
        io.vertx.core.Promise<Void> closed = io.vertx.core.Promise.promise();
        context.runOnContext(_ -> {
            if (sender != null) {
                sender.stop();
            }
            monitor.stop();
            events.stop();
            ClientServers current = servers;
            Future<Void> serversClosed = current == null ? Future.succeededFuture() : current.close(CLIENT_GRACE);
            serversClosed
                    .eventually(() -> links == null ? Future.succeededFuture() : links.close())
                    .onComplete(closed);
        });
        BoundedWait.untilClosed(closed.future());
    }
}
