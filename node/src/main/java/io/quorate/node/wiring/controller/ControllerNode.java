package io.quorate.node.wiring.controller;

import io.quorate.api.Bytes;
import io.quorate.api.Limits;
import io.quorate.api.Partitioner;
import io.quorate.core.access.AccessRules;
import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.cluster.Software;
import io.quorate.core.controller.ControllerCore;
import io.quorate.core.controller.ControllerInput;
import io.quorate.core.controller.liveness.Link;
import io.quorate.core.controller.state.ControllerRules;
import io.quorate.core.controller.state.ControllerSettings;
import io.quorate.core.controller.state.NewCluster;
import io.quorate.core.message.Message;
import io.quorate.core.port.Gate;
import io.quorate.core.wire.MalformedException;
import io.quorate.core.wire.MessageCodecV1;
import io.quorate.http.controller.ControllerHttp;
import io.quorate.http.exchange.HttpSettings;
import io.quorate.http.exchange.RequestMeter;
import io.quorate.http.outgoing.ControllerHealth;
import io.quorate.node.access.AuditLog;
import io.quorate.node.access.Authenticator;
import io.quorate.node.config.Role;
import io.quorate.node.config.Setting;
import io.quorate.node.directory.DataDirectory;
import io.quorate.node.metadata.ControllerPeer;
import io.quorate.node.metadata.MetadataLogException;
import io.quorate.node.metadata.MetadataLogLimits;
import io.quorate.node.metadata.MetadataLogSettings;
import io.quorate.node.metadata.disk.MetadataDirectory;
import io.quorate.node.metadata.ratis.RatisMetadataLog;
import io.quorate.node.peer.LinkState;
import io.quorate.node.peer.PeerEvents;
import io.quorate.node.peer.PeerIdentity;
import io.quorate.node.peer.PeerLinks;
import io.quorate.node.peer.PeerRole;
import io.quorate.node.peer.PeerSettings;
import io.quorate.node.peer.link.TcpPeerNetwork;
import io.quorate.node.wiring.BoundedWait;
import io.quorate.node.wiring.Clock;
import io.quorate.node.wiring.ControlLoop;
import io.quorate.node.wiring.Machine;
import io.quorate.node.wiring.SecureLinks;
import io.quorate.platform.failure.StartupException;
import io.quorate.platform.files.Closing;
import io.quorate.platform.net.LocalSockets;
import io.quorate.platform.tls.Subject;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Assembles a controller: its replica of the metadata log, its core on one event loop, its connections to the workers
 * and its HTTP server.
 */
public final class ControllerNode {
    private static final Logger LOG = LoggerFactory.getLogger(ControllerNode.class);
    private static final String GROUP_NAME = "quorate";
    private static final int MAX_CONCURRENT_MOVES = 2;
    private static final long FIRST_PROBE_MILLIS = 1_000;
    private static final long PROBE_INTERVAL_MILLIS = 5_000;
    private static final Duration HTTP_GRACE = Duration.ofMillis(500);

    private final Vertx vertx;
    private final Context context;
    private final ControllerOptions options;
    private final Optional<AdminPassword> adminPassword;
    private final DataDirectory directory;
    private final Closeable lock;
    private final ControllerLoop loop;
    private final AuditLog audit;
    private final Authenticator authenticator;
    private final SecureLinks secure;
    private final ControllerHealth health;
    private final GroupMembership group;
    private volatile @Nullable RatisMetadataLog metadata;
    private volatile Supplier<Optional<String>> activeForWorker = Optional::empty;
    private @Nullable PeerLinks links;
    private @Nullable LocalControllerService service;
    private @Nullable ControllerHttp http;
    private @Nullable BackupCoordinator backups;
    private @Nullable AccessRules appliedRules;
    private String httpAddress = "";
    private long probeTimer = -1;

    private ControllerNode(Vertx vertx, ControllerOptions options, Consumer<String> onFatalError)
            throws StartupException {
        this.vertx = vertx;
        this.options = options;
        this.context = ControlLoop.newContext(vertx);
        Optional<Path> password = options.adminPasswordFile();
        this.adminPassword = password.isPresent()
                ? Optional.of(AdminPassword.read(password.get(), requiresAuth()))
                : Optional.empty();
        NewCluster newCluster = new NewCluster(UUID.randomUUID(), Predecessor.read(options.directory()));
        this.directory = options.directory();
        this.lock = directory.lockForOneRole();
        this.secure = openSecureLinks();
        this.audit = new AuditLog(directory.audit(), options.audit());
        this.authenticator = Authenticator.on(vertx, context, audit, options.host());
        authenticator.protectedMode(options.settings().isTrue(Setting.PROTECTED_MODE));
        secure.protectedMode(options.settings().isTrue(Setting.PROTECTED_MODE));
        this.health = new ControllerHealth(
                vertx, secure.controllers(), options.settings().millis(Setting.REQUEST_TIMEOUT));
        ControllerSettings settings = new ControllerSettings(
                options.id(),
                options.settings().givenNumber(Setting.PARTITIONS),
                options.settings().givenNumber(Setting.REPLICAS),
                options.settings().givenNumber(Setting.WRITE_QUORUM),
                options.expectedWorkers(),
                options.settings().millis(Setting.HEARTBEAT_INTERVAL),
                options.settings().millis(Setting.HEARTBEAT_TIMEOUT),
                options.settings().millis(Setting.CHECK_INTERVAL),
                MAX_CONCURRENT_MOVES,
                options.settings().text(Setting.LEADER_REGION),
                options.settings().given(Setting.PARTITIONER).flatMap(Partitioner::parse),
                options.settings().isTrue(Setting.DETECT_DEGRADED),
                isNode());
        this.loop = new ControllerLoop(
                vertx,
                context,
                new ControllerCore(settings, newCluster, ControllerRules.STANDARD),
                Clock.SYSTEM,
                onFatalError,
                this::applyAccessRules);
        this.group = new GroupMembership(
                loop, health, this::software, () -> toPeer(self().orElseThrow()), () -> Optional.ofNullable(metadata));
        if (requiresAuth()) {
            authenticator.requireAuthentication();
        } else if (secure.isRequired()) {
            authenticator.denyUntilRulesArrive();
        }
        options.nodeAccess()
                .ifPresent(shared -> authenticator.follow(shared, true, task -> context.runOnContext(_ -> task.run())));
    }

    private boolean isNode() {
        return options.settings().role() == Role.NODE;
    }

    /** Whether this is the controller of a node, and has stopped only because it was removed from the group. It can start again. */
    public boolean hasLostVote() {
        return isNode() && Files.exists(directory.metadata().resolve(MetadataDirectory.REMOVED));
    }

    private boolean requiresAuth() {
        return options.settings().isTrue(Setting.REQUIRE_AUTH);
    }

    private void applyAccessRules(AccessRules rules) {
        if (!rules.equals(appliedRules)) {
            appliedRules = rules;
            adminPassword.ifPresent(password -> password.observe(rules));
            authenticator.updateRules(rules);
            secure.applyAccessRules(rules);
        }
    }

    private Software software() {
        return secure.software().on(Machine.of(options.settings()));
    }

    private SecureLinks openSecureLinks() throws StartupException {
        Subject self = new Subject(Subject.Kind.CONTROLLER, options.id());
        Path marker = directory.tlsRequired();
        boolean isNew = !Files.exists(directory.metadata());
        try {
            return requiresAuth()
                    ? SecureLinks.authenticated(options.tls().orElseThrow(), self, marker, false, isNew)
                    : SecureLinks.of(options.tls(), self, marker, false);
        } catch (StartupException failed) {
            Closing.quietly(lock);
            throw failed;
        }
    }

    /**
     * Opens the metadata log, binds the ports and joins the group. Blocks until the controller is listening, so it must
     * not be called on an event loop.
     *
     * @param metrics renders the metrics in the Prometheus text format
     * @param onFatalError receives a message if the controller cannot continue
     * @throws StartupException if a setting, the data directory or a port is unusable
     */
    public static ControllerNode start(
            Vertx vertx,
            ControllerOptions options,
            Gate gate,
            Function<ControllerMetrics, String> metrics,
            RequestMeter meter,
            Consumer<String> onFatalError)
            throws StartupException {
        ControllerNode node = new ControllerNode(vertx, options, onFatalError);
        node.authenticator.gate(gate);
        BoundedWait.untilStarted(node.bind(metrics, meter), "controller", node::abort);
        node.openMetadata(onFatalError);
        return node;
    }

    private Future<Void> bind(Function<ControllerMetrics, String> metrics, RequestMeter meter) {
        Promise<Void> bound = Promise.promise();
        context.runOnContext(
                _ -> new TcpPeerNetwork(vertx, PeerSettings.standard(), RandomGenerator.getDefault(), secure.peers())
                        .open(Optional.empty(), this::peerIdentity, new Events())
                        .compose(opened -> {
                            links = opened;
                            return startHttp(metrics, meter);
                        })
                        .map(this::bound)
                        .onComplete(bound));
        return bound.future();
    }

    private Future<Integer> startHttp(Function<ControllerMetrics, String> metrics, RequestMeter meter) {
        HttpSettings settings = new HttpSettings(
                options.host(),
                options.httpPort(),
                options.allowedHosts(),
                options.settings().millis(Setting.REQUEST_TIMEOUT),
                Limits.MAX_VALUE_BYTES,
                HttpSettings.Limit.DEFAULT,
                secure::enableHttpTls,
                authenticator,
                secure);
        LocalControllerService opened =
                new LocalControllerService(loop, options, this::activeController, this::software);
        service = opened;
        BackupCoordinator coordinator = new BackupCoordinator(vertx, loop, opened, options.backupSecrets());
        backups = coordinator;
        http = new ControllerHttp(
                vertx,
                context,
                opened,
                group,
                coordinator,
                secure.nodes(),
                secure::mayReport,
                settings,
                () -> metrics.apply(ControllerMetrics.of(
                        opened, coordinator, Objects.requireNonNull(http).scrapedDatabases())),
                meter);
        return http.start();
    }

    private @Nullable Void bound(int port) {
        httpAddress = self().map(ControllerOptions.Peer::http)
                .filter(address -> !address.isEmpty())
                .orElse("http://127.0.0.1:" + port);
        return null;
    }

    private Optional<ControllerOptions.Peer> self() {
        return peer(options.id());
    }

    private Optional<ControllerOptions.Peer> peer(String id) {
        return options.group().stream().filter(peer -> peer.id().equals(id)).findFirst();
    }

    private Optional<String> httpOf(String id) {
        RatisMetadataLog log = metadata;
        if (id.equals(options.id())) {
            return Optional.of(httpAddress);
        }
        return log == null
                ? peer(id).map(ControllerOptions.Peer::http)
                : log.peer(id).map(ControllerPeer::http);
    }

    private static ControllerPeer toPeer(ControllerOptions.Peer peer) {
        return new ControllerPeer(peer.id(), peer.http(), peer.peerHost(), peer.peerPort());
    }

    /** Supplies the URL of the active controller while this one is not in the group. */
    public void withoutVoteForwardTo(Supplier<Optional<String>> active) {
        activeForWorker = active;
    }

    private Optional<String> activeController() {
        RatisMetadataLog log = metadata;
        if (log == null) {
            return Optional.empty();
        }
        // A node whose change of the group was abandoned still knows the leader of that time.
        return isNode()
                        && log.members().stream()
                                .noneMatch(member -> member.id().equals(options.id()))
                ? activeForWorker.get()
                : log.activity().activeControllerId().flatMap(this::httpOf);
    }

    private void openMetadata(Consumer<String> onFatalError) throws StartupException {
        List<ControllerPeer> peers =
                options.group().stream().map(ControllerNode::toPeer).toList();
        try {
            if (isNode()) {
                resetIfRemoved();
            }
            MetadataLogSettings settings = new MetadataLogSettings(
                    options.id(),
                    peers,
                    GROUP_NAME,
                    directory.metadata(),
                    options.host(),
                    MetadataLogLimits.SNAPSHOT_EVERY_ENTRIES,
                    MetadataLogLimits.ELECTION_TIMEOUT_MILLIS,
                    options.settings().isTrue(Setting.JOIN),
                    options.settings().lowerCase(Setting.JOIN).equals("auto"));
            RatisMetadataLog log = RatisMetadataLog.open(
                    settings,
                    secure.group(),
                    new MetadataRelay(loop::post, this::httpOf),
                    failure -> onFatalError.accept(
                            (failure instanceof MetadataLogException ? "" : "The metadata log has failed: ")
                                    + failure.getMessage()));
            metadata = log;
            context.runOnContext(_ -> {
                loop.start(log, Objects.requireNonNull(links), group);
                probeTimer = vertx.setPeriodic(FIRST_PROBE_MILLIS, PROBE_INTERVAL_MILLIS, _ -> {
                    probeControllers();
                    if (log.caughtUp()) {
                        // Scheduled, so that it follows the log's earlier inputs, which are still queued on this loop.
                        loop.run(authenticator::warnIfOpen);
                    }
                });
            });
            LOG.info(
                    "Controller {} is listening on {}",
                    options.id(),
                    LocalSockets.PROCESS.isEnabled() ? "no port" : httpAddress);
            if (!isNode()) {
                logGroup(log.members().stream().map(ControllerPeer::id).toList());
            }
        } catch (MetadataLogException | IllegalArgumentException e) {
            abort();
            throw new StartupException(String.valueOf(e.getMessage()), e);
        }
    }

    private void resetIfRemoved() throws MetadataLogException {
        Path metadataDirectory = directory.metadata();
        try {
            MetadataDirectory.resetIfRemoved(metadataDirectory);
        } catch (IOException e) {
            throw new MetadataLogException("Cannot reset " + metadataDirectory + " after the node has lost its vote ("
                    + e + "). Fix the cause, and start it again.");
        }
    }

    private void logGroup(List<String> members) {
        List<String> named = options.group().stream()
                .map(ControllerOptions.Peer::id)
                .sorted()
                .toList();
        if (!members.contains(options.id())) {
            LOG.info(
                    "Controller {} is waiting to be added. Run 'quorate controller add {}'.",
                    options.id(),
                    httpAddress);
        } else if (!options.settings().isTrue(Setting.JOIN) && !members.equals(named)) {
            LOG.warn(
                    "The controller group is now {}, which overrides CONTROLLERS. Set ADDRESS and"
                            + " JOIN=yes instead.",
                    String.join(", ", members));
        }
    }

    /** Probes the other controllers for their releases, which determine the feature level. */
    private void probeControllers() {
        if (loop.core().state().level() < FeatureLevel.OLDEST_PEER) {
            group.checkReleases();
        }
        if (loop.core().active()) {
            adminPassword.ifPresent(password -> password.advance(Objects.requireNonNull(service)));
            group.refresh();
        }
    }

    private PeerIdentity peerIdentity() {
        UUID disk = UUID.nameUUIDFromBytes(options.id().getBytes(StandardCharsets.UTF_8));
        return new PeerIdentity(loop.core().map().cluster(), options.id(), PeerRole.CONTROLLER, disk, 1);
    }

    /** Handles messages and connection events from workers. */
    private final class Events implements PeerEvents {
        @Override
        public void received(PeerIdentity from, boolean isReply, Bytes payload) {
            try {
                Message message = MessageCodecV1.decode(payload);
                if (message instanceof Message.DirectiveReplies replies) {
                    loop.input(new ControllerInput.RepliesArrived(from.id(), replies.replies()));
                } else if (message instanceof Message.IdleHeartbeat idle && service != null) {
                    service.compactHeartbeat(from, new Message.BusyHeartbeat(idle, 0));
                } else if (message instanceof Message.BusyHeartbeat busy && service != null) {
                    service.compactHeartbeat(from, busy);
                } else if (message instanceof Message.Backup backup && backups != null) {
                    backups.received(from.id(), backup.content());
                }
            } catch (MalformedException e) {
                LOG.warn("Ignoring a malformed message from {}: {}", from.id(), e.getMessage());
            }
        }

        @Override
        public void linkChanged(String peerId, LinkState state) {
            Link link = switch (state) {
                case LinkState.Connected _ -> Link.CONNECTED;
                case LinkState.Disconnected _, LinkState.Rejected _ -> Link.DISCONNECTED;
                case LinkState.TimedOut _ -> Link.TIMED_OUT;
                case LinkState.Refused _ -> Link.REFUSED;
            };
            loop.input(new ControllerInput.LinkChanged(peerId, link));
            if (link == Link.CONNECTED) {
                loop.send(peerId, group.addresses());
            }
        }
    }

    /** Whether other machines have full access without authentication. Must be called on the event loop. */
    public boolean isOpen() {
        return authenticator.isOpen();
    }

    /** Returns the address that is advertised to workers and clients. */
    public String httpAddress() {
        return httpAddress;
    }

    /** Shuts down gracefully: transfers leadership of the group and closes the ports. Blocks for a limited time. */
    public void stop() {
        LOG.info("Controller {} is shutting down", options.id());
        if (metadata != null) {
            metadata.stepDown();
        }
        abort();
        LOG.info("Controller {} has shut down", options.id());
    }

    /** Shuts down without transferring leadership. */
    public void abort() {
        Promise<Void> closed = Promise.promise();
        context.runOnContext(_ -> {
            loop.close();
            vertx.cancelTimer(probeTimer);
            health.close();
            Optional.ofNullable(backups).ifPresent(BackupCoordinator::close);
            Future<Void> httpClosed = http == null ? Future.succeededFuture() : http.close(HTTP_GRACE);
            httpClosed
                    .eventually(() -> links == null ? Future.succeededFuture() : links.close())
                    .onComplete(closed);
        });
        BoundedWait.untilClosed(closed.future());
        if (metadata != null) {
            metadata.close();
        }
        audit.close();
        Closing.quietly(lock);
    }
}
