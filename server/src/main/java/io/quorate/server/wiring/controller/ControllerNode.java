package io.quorate.server.wiring.controller;

import io.quorate.api.Bytes;
import io.quorate.core.access.AccessRules;
import io.quorate.core.cluster.Level;
import io.quorate.core.controller.ControllerCore;
import io.quorate.core.controller.ControllerInput;
import io.quorate.core.controller.liveness.Link;
import io.quorate.core.controller.state.ControllerSettings;
import io.quorate.core.message.Message;
import io.quorate.core.wire.MalformedException;
import io.quorate.core.wire.MessageCodecV1;
import io.quorate.server.access.AuditLog;
import io.quorate.server.access.Entrance;
import io.quorate.server.http.controller.ControllerHttp;
import io.quorate.server.http.exchange.HttpSettings;
import io.quorate.server.http.exchange.RequestMeter;
import io.quorate.server.http.outgoing.ControllerHealth;
import io.quorate.server.metadata.ControllerPeer;
import io.quorate.server.metadata.MetadataLogRefused;
import io.quorate.server.metadata.MetadataLogSettings;
import io.quorate.server.metadata.RatisMetadataLog;
import io.quorate.server.peer.LinkState;
import io.quorate.server.peer.PeerEvents;
import io.quorate.server.peer.PeerIdentity;
import io.quorate.server.peer.PeerLinks;
import io.quorate.server.peer.PeerRole;
import io.quorate.server.peer.PeerSettings;
import io.quorate.server.peer.TcpPeerNetwork;
import io.quorate.server.tls.Subject;
import io.quorate.server.wiring.BoundedWait;
import io.quorate.server.wiring.Clock;
import io.quorate.server.wiring.DataFolder;
import io.quorate.server.wiring.SecureLinks;
import io.quorate.server.wiring.StartRefusedException;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A controller: its part of the metadata log, its core on one event loop, its links and its HTTP front end. */
public final class ControllerNode {
    private static final Logger LOG = LoggerFactory.getLogger(ControllerNode.class);
    private static final String GROUP_NAME = "quorate";
    private static final int MOVES_AT_ONCE = 2;
    private static final long FIRST_ASK_MILLIS = 1_000;
    private static final long ASK_CONTROLLERS_MILLIS = 5_000;
    private static final Duration HTTP_GRACE = Duration.ofMillis(500);

    private final Vertx vertx;
    private final Context context;
    private final ControllerOptions options;
    private final Optional<AdminPassword> adminPassword;
    private final DataFolder folder;
    private final ControllerLoop loop;
    private final AuditLog audit;
    private final Entrance entrance;
    private final SecureLinks secure;
    private final ControllerHealth health;
    private final GroupDesk group;
    private volatile @Nullable RatisMetadataLog metadata;
    private @Nullable PeerLinks links;
    private @Nullable ControllerFrontDoor door;
    private @Nullable ControllerHttp http;
    private @Nullable ControllerBackups backups;
    private String httpAddress = "";
    private long askTimer = -1;

    private ControllerNode(Vertx vertx, ControllerOptions options, Consumer<String> whenEnded)
            throws StartRefusedException {
        this.vertx = vertx;
        this.options = options;
        this.context = ((VertxInternal) vertx).createEventLoopContext();
        Optional<Path> password = options.adminPasswordFile();
        this.adminPassword = password.isPresent() ? Optional.of(AdminPassword.in(password.get())) : Optional.empty();
        this.folder = DataFolder.open(options.dataDir());
        this.secure = secured();
        this.audit = new AuditLog(folder.own(DataFolder.AUDIT), options.audit());
        this.entrance = Entrance.on(vertx, context, audit, options.host());
        this.health = new ControllerHealth(vertx, secure.controllers(), options.requestTimeoutMillis());
        ControllerSettings settings = new ControllerSettings(
                options.id(),
                options.partitions(),
                options.replicas(),
                options.writeQuorum(),
                options.expectedWorkers(),
                options.heartbeatIntervalMillis(),
                options.heartbeatTimeoutMillis(),
                options.checkIntervalMillis(),
                MOVES_AT_ONCE,
                options.leaderRegion());
        this.loop = new ControllerLoop(
                vertx,
                context,
                new ControllerCore(settings, UUID.randomUUID()),
                Clock.SYSTEM,
                whenEnded,
                this::accessIs);
        this.group = new GroupDesk(
                loop,
                health,
                secure::software,
                () -> inGroup(self().orElseThrow()),
                () -> Optional.ofNullable(metadata));
        if (secure.isRequired()) {
            entrance.closeUntilTold();
        }
    }

    private void accessIs(AccessRules rules) {
        if (!rules.equals(entrance.rules())) {
            entrance.become(rules);
            secure.follow(rules);
        }
    }

    private SecureLinks secured() throws StartRefusedException {
        try {
            return SecureLinks.of(
                    options.encryption(),
                    new Subject(Subject.Kind.CONTROLLER, options.id()),
                    folder.own(DataFolder.TLS_REQUIRED),
                    false);
        } catch (StartRefusedException refused) {
            closeFolder();
            throw refused;
        }
    }

    private void closeFolder() {
        try {
            folder.close();
        } catch (IOException e) {
            LOG.warn("The data folder's lock ends with the process", e);
        }
    }

    /**
     * Opens the metadata log, binds the ports and takes part in the group. Blocks until the controller answers on its
     * port; call it off the event loop.
     *
     * @param metrics in the text format of Prometheus, with these figures
     * @param whenEnded told, with one line, when the controller cannot go on
     * @throws StartRefusedException when a setting, the folder or a port does not allow it
     */
    public static ControllerNode start(
            Vertx vertx,
            ControllerOptions options,
            Function<ControllerFigures, String> metrics,
            RequestMeter meter,
            Consumer<String> whenEnded)
            throws StartRefusedException {
        ControllerNode node = new ControllerNode(vertx, options, whenEnded);
        BoundedWait.untilStarted(node.bind(metrics, meter), "controller", node::abort);
        node.openMetadata(whenEnded);
        return node;
    }

    private Future<Void> bind(Function<ControllerFigures, String> metrics, RequestMeter meter) {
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

    private Future<Integer> startHttp(Function<ControllerFigures, String> metrics, RequestMeter meter) {
        HttpSettings settings = HttpSettings.of(options.host(), options.httpPort())
                .withAllowedHosts(options.allowedHosts())
                .withRequestTimeoutMillis(options.requestTimeoutMillis())
                .whenOpened(secure::offerHttp)
                .withAccess(entrance, secure);
        ControllerFrontDoor opened = new ControllerFrontDoor(loop, options, this::activeController, secure::software);
        door = opened;
        ControllerBackups backing = new ControllerBackups(vertx, loop, opened, options.backupSecrets());
        backups = backing;
        http = new ControllerHttp(
                vertx,
                context,
                opened,
                group,
                backing,
                secure.processes(),
                secure::mayReport,
                settings,
                () -> metrics.apply(ControllerFigures.of(opened, backing)),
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

    private static ControllerPeer inGroup(ControllerOptions.Peer peer) {
        return new ControllerPeer(peer.id(), peer.http(), peer.peerHost(), peer.peerPort());
    }

    private Optional<String> activeController() {
        return metadata == null
                ? Optional.empty()
                : metadata.activity().activeControllerId().flatMap(this::httpOf);
    }

    private void openMetadata(Consumer<String> whenEnded) throws StartRefusedException {
        List<ControllerPeer> peers =
                options.group().stream().map(ControllerNode::inGroup).toList();
        try {
            MetadataLogSettings settings = new MetadataLogSettings(
                    options.id(), peers, GROUP_NAME, folder.own(DataFolder.METADATA), options.host(), options.joins());
            RatisMetadataLog log = RatisMetadataLog.open(
                    settings,
                    secure.group(),
                    new MetadataRelay(loop::post, this::httpOf),
                    failure -> whenEnded.accept(
                            (failure instanceof MetadataLogRefused ? "" : "The metadata log cannot go on: ")
                                    + failure.getMessage()));
            metadata = log;
            context.runOnContext(_ -> {
                loop.begin(log, java.util.Objects.requireNonNull(links), group::addresses);
                askTimer = vertx.setPeriodic(FIRST_ASK_MILLIS, ASK_CONTROLLERS_MILLIS, _ -> {
                    askControllers();
                    if (log.caughtUp()) {
                        // What the log said before is on its way to this loop.
                        loop.act(entrance::sayIfOpen);
                    }
                });
            });
            LOG.info("Controller {} answers at {}", options.id(), httpAddress);
            sayGroup(log.members().stream().map(ControllerPeer::id).toList());
        } catch (MetadataLogRefused | IllegalArgumentException e) {
            abort();
            throw new StartRefusedException(String.valueOf(e.getMessage()), e);
        }
    }

    private void sayGroup(List<String> members) {
        List<String> named = options.group().stream()
                .map(ControllerOptions.Peer::id)
                .sorted()
                .toList();
        if (!members.contains(options.id())) {
            LOG.info("Controller {} waits to be added: quorate controller add {}", options.id(), httpAddress);
        } else if (!options.joins() && !members.equals(named)) {
            LOG.warn(
                    "The group has changed to {}, and that counts: set ADDRESS and JOIN=yes in place of CONTROLLERS",
                    String.join(", ", members));
        }
    }

    /** Asks the other controllers for their releases, which the active one has to know. */
    private void askControllers() {
        if (loop.core().active()) {
            adminPassword.ifPresent(password -> password.give(java.util.Objects.requireNonNull(door)));
            group.lookAround();
        }
    }

    private PeerIdentity peerIdentity() {
        UUID disk = UUID.nameUUIDFromBytes(options.id().getBytes(StandardCharsets.UTF_8));
        return new PeerIdentity(loop.core().map().cluster(), options.id(), PeerRole.CONTROLLER, disk, 1);
    }

    /** Takes what arrives on the links. */
    private final class Events implements PeerEvents {
        @Override
        public void received(PeerIdentity from, boolean isReply, Bytes payload) {
            try {
                Message message = MessageCodecV1.decode(payload);
                if (message instanceof Message.OrderAnswers answers) {
                    loop.input(new ControllerInput.AnswersArrived(from.id(), answers.answers()));
                } else if (message instanceof Message.Resting resting && door != null) {
                    door.rests(from, resting);
                } else if (message instanceof Message.Backup backup && backups != null) {
                    backups.heard(from.id(), backup.content());
                }
            } catch (MalformedException e) {
                LOG.warn("A message of {} cannot be read and is passed over: {}", from.id(), e.getMessage());
            }
        }

        @Override
        public void linkChanged(String peerId, LinkState state) {
            Link link = switch (state) {
                case LinkState.Connected _ -> Link.CONNECTED;
                case LinkState.Disconnected _, LinkState.Rejected _ -> Link.DISCONNECTED;
                case LinkState.Refused _ -> Link.REFUSED;
            };
            loop.input(new ControllerInput.LinkChanged(peerId, link));
            if (link == Link.CONNECTED && loop.core().state().level() > Level.FIRST) {
                loop.send(peerId, group.addresses());
            }
        }
    }

    /** Whether whoever reaches it may do everything, from other machines too. Called on its event loop. */
    public boolean isOpen() {
        return entrance.isOpen();
    }

    /** The address that workers and clients are told. */
    public String httpAddress() {
        return httpAddress;
    }

    /** Stops in order: leadership of the group handed over, ports closed. Blocks for a bounded time. */
    public void stop() {
        LOG.info("Controller {} stops", options.id());
        if (metadata != null) {
            metadata.stepDown();
        }
        abort();
        LOG.info("Controller {} has stopped", options.id());
    }

    /** Ends without handing leadership over. */
    public void abort() {
        Promise<Void> closed = Promise.promise();
        context.runOnContext(_ -> {
            loop.close();
            vertx.cancelTimer(askTimer);
            health.close();
            Optional.ofNullable(backups).ifPresent(ControllerBackups::close);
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
        closeFolder();
    }
}
