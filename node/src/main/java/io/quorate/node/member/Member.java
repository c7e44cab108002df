package io.quorate.node.member;

import io.quorate.core.cluster.NodeController;
import io.quorate.node.access.NodeAccess;
import io.quorate.node.access.StartupGate;
import io.quorate.node.config.InvalidSettingsException;
import io.quorate.node.config.Network;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.directory.DataDirectory;
import io.quorate.node.directory.NodeIdentity;
import io.quorate.node.directory.NodeState;
import io.quorate.node.metadata.ControllerPeer;
import io.quorate.node.startup.DirectoryStart;
import io.quorate.node.startup.NodeHome;
import io.quorate.node.wiring.NodeContext;
import io.quorate.node.wiring.NodeLink;
import io.quorate.node.wiring.controller.ControllerOptions;
import io.quorate.platform.failure.StartupException;
import io.quorate.platform.net.LocalSockets;
import io.quorate.platform.tls.NodeTls;
import io.quorate.transfer.load.RedisFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A node with both roles that has locked its data directory for the life of the process, and knows who it is. */
public final class Member {
    private static final Logger LOG = LoggerFactory.getLogger(Member.class);

    /** A lock that is no longer reachable is released. */
    final DirectoryStart lock;

    final DirectoryStart.Prepared directory;
    final SecurityTasks security;
    public final NodeContext context;
    private final AtomicReference<List<String>> knownControllers;

    private Member(NodeConfig wanted) throws IOException, StartupException, InvalidSettingsException {
        this.lock = DirectoryStart.lock(home(wanted, wanted.member().redisFiles()));
        if (wanted.member().hasNoPorts()) {
            turnTcpOff(wanted.directory());
        }
        NodeSecurity given = NodeSecurity.read(wanted);
        this.directory = lock.prepare(new Founding(given)::identify);
        NodeIdentity identity = directory.identity();
        NodeConfig config = identity.isAlone() ? onFreePorts(wanted) : wanted;
        Optional<NodeTls> tls = given.store(identity).tls(identity.id());
        this.context = new NodeContext(
                config,
                directory.directory(),
                Optional.of(identity),
                tls,
                tls.map(_ -> new NodeAccess()),
                new StartupGate(),
                new NodeLink());
        this.security = new SecurityTasks(context, given.users(), directory);
        this.knownControllers = new AtomicReference<>(identity.controllers());
        ControllerPeer own = new ControllerOptions(context).self();
        context.link().announce(new NodeController(own.id(), own.http(), own.address()), this::remember);
        var _ = context.link().hasOthers.thenRunAsync(() -> MemberMarker.write(config), Thread::startVirtualThread);
    }

    /** Locks the data directory, and gives a new node its identity. */
    public static Member open(NodeConfig config) throws StartupException, InvalidSettingsException {
        try {
            return new Member(config);
        } catch (IOException failure) {
            throw DataDirectory.unusable(config.directory(), failure);
        }
    }

    static NodeHome home(NodeConfig config, RedisFiles files) {
        return new NodeHome(config.directory(), files, config.member().isDirectoryChosen());
    }

    private static void turnTcpOff(Path directory) throws IOException, StartupException {
        if (!NodeIdentity.of(NodeState.read(DataDirectory.ofNode(directory)))
                .map(NodeIdentity::isAlone)
                .orElse(true)) {
            throw new StartupException(
                    "The node in " + directory + " belongs to a cluster of several nodes, but 'port 0'"
                            + " leaves it no port for them. Add --http-port with the port that it had.");
        }
        LocalSockets.PROCESS.enable(directory.resolve("sockets"));
    }

    /** Returns the same configuration, unless one of its HTTP and peer ports is in use and there are others. */
    static NodeConfig onFreePorts(NodeConfig wanted) {
        NodeConfig config = wanted.member().otherPorts().stream()
                .map(port -> port == wanted.network().port() ? wanted : wanted.onPort(port))
                .filter(each -> isFree(each.network()) && isFree(each.workerNetwork()))
                .findFirst()
                .orElse(wanted);
        if (config.network().port() != wanted.network().port()) {
            LOG.warn(
                    "Another program has an HTTP or peer port of {}, so this node takes those of {}. Before"
                            + " other nodes join, choose one with --http-port.",
                    wanted.network().port(),
                    config.network().port());
        }
        return config;
    }

    private static boolean isFree(Network network) {
        return IntStream.of(network.port(), network.peerPort())
                .allMatch(port -> Network.bindProblem(network.host(), port).isEmpty());
    }

    /** The URLs of the cluster's controllers as far as they are known. */
    List<String> controllers() {
        return Objects.requireNonNull(knownControllers.get());
    }

    /** Stores the controllers' addresses, because those of JOIN may be gone at the next start. */
    private void remember(List<String> controllers) {
        List<String> sorted = controllers.stream().sorted().toList();
        if (!sorted.equals(knownControllers.getAndSet(sorted))) {
            Thread.startVirtualThread(this::storeControllers);
        }
    }

    private synchronized void storeControllers() {
        try {
            directory.identity().withControllers(controllers()).store(directory.state());
        } catch (IOException e) {
            knownControllers.set(List.of());
            LOG.warn("Cannot store the controllers' addresses: {}", e.toString());
        }
    }

    public boolean hasFilesToLoad() {
        return directory.load().isPresent();
    }
}
