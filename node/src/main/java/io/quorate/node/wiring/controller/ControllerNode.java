package io.quorate.node.wiring.controller;

import io.quorate.api.Limits;
import io.quorate.core.access.AccessRules;
import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.cluster.Software;
import io.quorate.core.controller.ControllerCore;
import io.quorate.core.controller.state.ControllerRules;
import io.quorate.core.controller.state.ControllerSettings;
import io.quorate.core.controller.state.NewCluster;
import io.quorate.http.controller.ControllerHttp;
import io.quorate.http.outgoing.ControllerHealth;
import io.quorate.node.access.AuditLog;
import io.quorate.node.access.Authenticator;
import io.quorate.node.config.ControllerConfig;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.directory.DataDirectory;
import io.quorate.node.metadata.ratis.RatisMetadataLog;
import io.quorate.node.peer.PeerIdentity;
import io.quorate.node.peer.PeerLinks;
import io.quorate.node.peer.PeerRole;
import io.quorate.node.peer.PeerSettings;
import io.quorate.node.peer.link.TcpPeerNetwork;
import io.quorate.node.telemetry.Telemetry;
import io.quorate.node.wiring.BoundedWait;
import io.quorate.node.wiring.ControlLoop;
import io.quorate.node.wiring.Failure;
import io.quorate.node.wiring.Release;
import io.quorate.node.wiring.SecureLinks;
import io.quorate.node.wiring.Service;
import io.quorate.node.wiring.Supervisor;
import io.quorate.platform.failure.StartupException;
import io.quorate.platform.files.Closing;
import io.quorate.platform.net.LocalSockets;
import io.quorate.platform.tls.Subject;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.Closeable;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One run of a controller: its replica of the metadata log, its core on one event loop, its connections to the workers
 * and its HTTP server.
 */
public final class ControllerNode implements Supervisor.Instance {
    private static final Logger LOG = LoggerFactory.getLogger(ControllerNode.class);

    private static final int MAX_CONCURRENT_MOVES = 2;
    private static final long FIRST_PROBE_MILLIS = 1_000;
    private static final long PROBE_INTERVAL_MILLIS = 5_000;
    private static final Duration HTTP_GRACE = Duration.ofMillis(500);

    private final Vertx vertx;
    private final Context context;
    private final ControllerOptions options;
    private final Optional<AdminPassword> adminPassword;

    private final Closeable lock;
    private final ControllerLoop loop;
    private final AuditLog audit;
    private final Authenticator authenticator;
    private final SecureLinks secure;
    private final ControllerHealth health;
    private final GroupMembership group;
    private final ControllerLog metadata;
    private final LocalControllerService service;
    private @Nullable PeerLinks links;
    private @Nullable ControllerHttp http;
    private @Nullable BackupCoordinator backups;
    private @Nullable AccessRules appliedRules;
    private long probeTimer = -1;

    private ControllerNode(Vertx vertx, ControllerOptions options, Consumer<String> onFatalError)
            throws StartupException {
        this.vertx = vertx;
        this.options = options;
        this.context = ControlLoop.newContext(vertx);
        NodeConfig config = options.node().config();
        Optional<Path> password = config.security().adminPasswordFile();
        this.adminPassword = password.isPresent()
                ? Optional.of(
                        new AdminPassword(password.get(), config.security().requiresAuth()))
                : Optional.empty();
        DataDirectory directory = options.node().directory();
        NewCluster newCluster = new NewCluster(
                UUID.randomUUID(), Predecessor.read(directory), options.config().durability());
        this.lock = directory.lockForOneRole();
        this.secure = openSecureLinks();
        this.metadata = new ControllerLog(options);
        this.audit = new AuditLog(directory.audit(), config.security().audit());
        this.authenticator =
                Authenticator.on(vertx, context, audit, options.network().host());
        this.health = new ControllerHealth(
                vertx, secure.controllers(), config.common().requestTimeoutMillis());
        this.loop = new ControllerLoop(
                vertx,
                context,
                new ControllerCore(coreSettings(options), newCluster, ControllerRules.STANDARD),
                onFatalError,
                this::applyAccessRules);
        Supplier<Software> software = () -> options.node().software(secure);
        this.group = new GroupMembership(loop, health, software, options::self, metadata::get);
        this.service = new LocalControllerService(loop, options, metadata::activeController, software);
        options.node().configure(authenticator, secure, true, task -> context.runOnContext(_ -> task.run()));
    }

    private static ControllerSettings coreSettings(ControllerOptions options) {
        ControllerConfig own = options.config();
        NodeConfig.Common common = options.node().config().common();
        return new ControllerSettings(
                options.id(),
                own.partitions(),
                own.replicas(),
                own.writeQuorum(),
                own.expectedWorkers(),
                common.heartbeatIntervalMillis(),
                own.heartbeatTimeoutMillis(),
                own.checkIntervalMillis(),
                MAX_CONCURRENT_MOVES,
                own.leaderRegion(),
                common.partitioner(),
                own.detectsDegraded(),
                options.node().hasBothRoles());
    }

    /** Returns the controller of a node, which has not started yet. Its metrics outlive its restarts. */
    public static Service supervised(Vertx vertx, ControllerOptions options, Consumer<String> onExit) {
        Telemetry telemetry = new Telemetry(Release.SOFTWARE);
        ControllerMeters meters = new ControllerMeters(telemetry.registry);
        Supervisor<ControllerNode> supervisor = new Supervisor<>(
                options.id(),
                options.node().directory().root(),
                onFailure -> {
                    Consumer<String> onFatalError = message -> onFailure.accept(new Failure.Fatal(message));
                    return new ControllerNode(vertx, options, onFatalError).start(telemetry, meters, onFatalError);
                },
                onExit);
        options.node().tls().ifPresent(tls -> telemetry.certificate(tls::expiresAt));
        telemetry.open(() -> supervisor
                .instance()
                .filter(node -> node.authenticator.isOpen())
                .isPresent());
        return supervisor;
    }

    private void applyAccessRules(AccessRules rules) {
        if (!rules.equals(appliedRules)) {
            appliedRules = rules;
            adminPassword.ifPresent(password -> password.observe(rules));
            authenticator.updateRules(rules);
            secure.applyAccessRules(rules);
        }
    }

    private SecureLinks openSecureLinks() throws StartupException {
        try {
            return options.node()
                    .links(
                            new Subject(Subject.Kind.CONTROLLER, options.id()),
                            false,
                            !Files.exists(options.node().directory().metadata()));
        } catch (StartupException failed) {
            Closing.quietly(lock);
            throw failed;
        }
    }

    /** Binds the ports, opens the metadata log and joins the group. Blocks until the controller is listening. */
    private ControllerNode start(Telemetry telemetry, ControllerMeters meters, Consumer<String> onFatalError)
            throws StartupException {
        BoundedWait.untilStarted(context, () -> bind(telemetry, meters), "controller", this::abort);
        try {
            RatisMetadataLog log = metadata.open(secure.group(), loop, onFatalError);
            context.runOnContext(_ -> startLoop(log));
        } catch (StartupException e) {
            abort();
            throw e;
        }
        LOG.info(
                "Controller {} is listening on {}",
                options.id(),
                LocalSockets.PROCESS.isEnabled() ? "no port" : options.self().http());
        if (!options.node().hasBothRoles()) {
            metadata.describeGroup();
        }
        return this;
    }

    private Future<Void> bind(Telemetry telemetry, ControllerMeters meters) {
        BackupCoordinator coordinator = new BackupCoordinator(
                vertx, loop, service, options.node().config().common().backupSecrets());
        backups = coordinator;
        ControllerHttp server = new ControllerHttp(
                vertx,
                context,
                service,
                group,
                coordinator,
                secure.nodes(),
                secure::mayReport,
                options.node().http(options.network(), Limits.MAX_VALUE_BYTES, secure, authenticator),
                () -> {
                    meters.update(ControllerMetrics.of(service, coordinator, Objects.requireNonNull(http)));
                    return telemetry.scrape();
                },
                telemetry::recordRequest);
        http = server;
        return new TcpPeerNetwork(vertx, PeerSettings.standard(), RandomGenerator.getDefault(), secure.peers())
                .open(Optional.empty(), this::peerIdentity, new WorkerLinkEvents(loop, service, coordinator, group))
                .compose(opened -> {
                    links = opened;
                    return server.start();
                })
                .mapEmpty();
    }

    private void startLoop(RatisMetadataLog log) {
        loop.start(log, Objects.requireNonNull(links), group);
        probeTimer = vertx.setPeriodic(FIRST_PROBE_MILLIS, PROBE_INTERVAL_MILLIS, _ -> {
            probeControllers();
            if (log.caughtUp()) {
                // Scheduled, so that it follows the log's earlier inputs, which are still queued on this loop.
                loop.run(authenticator::warnIfOpen);
            }
        });
    }

    /** Probes the other controllers for their releases, which determine the feature level. */
    private void probeControllers() {
        if (loop.core.state().level() < FeatureLevel.OLDEST_PEER) {
            group.checkReleases();
        }
        if (loop.core.active()) {
            adminPassword.ifPresent(password -> password.advance(service));
            group.refresh();
        }
    }

    private PeerIdentity peerIdentity() {
        UUID disk = UUID.nameUUIDFromBytes(options.id().getBytes(StandardCharsets.UTF_8));
        return new PeerIdentity(loop.core.map().cluster(), options.id(), PeerRole.CONTROLLER, disk, 1);
    }

    /** Transfers the leadership of the group, and closes the ports. */
    @Override
    public void stop() {
        LOG.info("Controller {} is shutting down", options.id());
        metadata.get().ifPresent(RatisMetadataLog::stepDown);
        abort();
        LOG.info("Controller {} has shut down", options.id());
    }

    @Override
    public void abort() {
        BoundedWait.untilClosed(context, () -> {
            loop.close();
            vertx.cancelTimer(probeTimer);
            health.close();
            Optional.ofNullable(backups).ifPresent(BackupCoordinator::close);
            Future<Void> httpClosed = http == null ? Future.succeededFuture() : http.close(HTTP_GRACE);
            return httpClosed.eventually(() -> links == null ? Future.succeededFuture() : links.close());
        });
        metadata.get().ifPresent(RatisMetadataLog::close);
        audit.close();
        Closing.quietly(lock);
    }

    @Override
    public boolean recover(Failure failure) {
        abort();
        if (!metadata.hasLostVote()) {
            return false;
        }
        LOG.info("This node no longer has a vote, and continues as a spare");
        return true;
    }
}
