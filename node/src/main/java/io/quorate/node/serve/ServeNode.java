package io.quorate.node.serve;

import io.quorate.core.cluster.NodeController;
import io.quorate.core.cluster.RedisConfig;
import io.quorate.core.port.Gate;
import io.quorate.node.EmbeddedController;
import io.quorate.node.Node;
import io.quorate.node.NodeListener;
import io.quorate.node.WorkerProcess;
import io.quorate.node.access.StartupGate;
import io.quorate.node.config.InvalidSettingsException;
import io.quorate.node.config.Setting;
import io.quorate.node.directory.DataDirectory;
import io.quorate.node.directory.NodeIdentity;
import io.quorate.node.directory.NodeState;
import io.quorate.node.logging.LogSetup;
import io.quorate.node.metadata.ControllerPeer;
import io.quorate.node.snapshot.NodeSnapshots;
import io.quorate.node.startup.DirectoryStart;
import io.quorate.node.wiring.SettingsCopy;
import io.quorate.node.wiring.controller.ControllerOptions;
import io.quorate.node.wiring.worker.NodeLink;
import io.quorate.node.wiring.worker.WorkerOptions;
import io.quorate.platform.failure.StartupException;
import io.quorate.platform.net.LocalSockets;
import io.quorate.platform.threads.Pause;
import io.quorate.resp.LoaderConnection;
import io.quorate.transfer.load.Load;
import io.quorate.transfer.load.SizeCheck;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.LoggerFactory;

/** A controller and a worker that start, stop and fail together. */
public final class ServeNode implements Node {
    /** The data directory of a node, locked for the life of the process, and the options of its parts. */
    public record Prepared(
            ServePlan plan,
            DirectoryStart lock,
            DirectoryStart.Prepared start,
            SecurityTasks security,
            ControllerOptions controller,
            List<WorkerOptions> loops) {
        public boolean isAlone() {
            return start.identity().isAlone();
        }
    }

    private static final long ROUTE_POLL_MILLIS = 5;
    private static final long DEADLINE_POLL_MILLIS = 200;
    private static final int MAX_HOLD_POLLS = 1_000;
    private static final long PARAMETERS_RETRY_MILLIS = 200;

    private final Prepared prepared;
    private final NodeListener onExit;
    private final StartupGate gate;
    private final NodeLink link;
    private final EmbeddedController controller;
    private final WorkerProcess worker;
    private final NodeSnapshots snapshots;
    private final AtomicReference<List<String>> knownControllers;
    private volatile List<String> unmetParameters = List.of("cluster has this node's Redis parameters");
    private volatile boolean isStopping;
    private volatile boolean isLoading;

    public ServeNode(Vertx vertx, Prepared prepared, NodeListener listener) {
        this.prepared = prepared;
        this.onExit = (_, message) -> Thread.startVirtualThread(() -> {
            stop();
            listener.exited(this, explained(message));
        });
        this.gate = prepared.loops().getFirst().process().gate();
        this.controller = new EmbeddedController(vertx, prepared.controller(), gate, onExit);
        this.snapshots = NodeSnapshots.attach(
                prepared.loops().getFirst(), prepared.start().snapshot());
        snapshots.changeSavePoints(prepared.plan().savePoints());
        this.worker = new WorkerProcess(vertx, prepared.loops(), onExit);
        this.knownControllers =
                new AtomicReference<>(prepared.start().identity().controllers());
        prepared.loops().getFirst().process().controllersListener().set(this::remember);
        ControllerOptions.Peer own = prepared.controller().group().getFirst();
        String peer = new ControllerPeer(own.id(), own.peerHost(), own.peerPort()).address();
        this.link = prepared.loops().getFirst().process().node();
        link.announce(new NodeController(own.id(), own.http(), peer));
        var _ = link.hasOthers().thenRunAsync(() -> MemberMarker.write(prepared.plan()), Thread::startVirtualThread);
        controller.withoutVoteForwardTo(link::activeController);
    }

    /** Locks the data directory, and gives a new node its identity. */
    public static Prepared prepare(ServePlan wanted) throws StartupException, InvalidSettingsException {
        Path directory = wanted.directory();
        try {
            DirectoryStart lock = DirectoryStart.lock(wanted.home());
            if (wanted.hasNoPorts()) {
                turnTcpOff(directory);
            }
            NodeSecurity given = NodeSecurity.read(wanted);
            DirectoryStart.Prepared start = lock.prepare((paths, state) -> Founding.identify(wanted, paths, state));
            ServePlan claimed = wanted.with(start.snapshot().files());
            NodeIdentity file = start.identity();
            ServePlan plan = file.isAlone() ? claimed.onFreePorts() : claimed;
            if (plan.port() != wanted.port()) {
                LoggerFactory.getLogger(ServeNode.class)
                        .warn(
                                "Another program has an HTTP or peer port of {}, so this node takes those of {}. Before"
                                        + " other nodes join, choose one with --http-port.",
                                wanted.port(),
                                plan.port());
            }
            SecurityTasks security = new SecurityTasks(given.with(plan), start);
            return new Prepared(
                    plan,
                    lock,
                    start,
                    security,
                    security.options(plan.controller(file)).controller(),
                    security.options(plan.worker(file)).loops());
        } catch (IOException failure) {
            throw DataDirectory.unusable(directory, failure);
        }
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

    /** Stores the controllers' addresses, because those of JOIN may be gone at the next start. */
    private void remember(List<String> controllers) {
        List<String> sorted = controllers.stream().sorted().toList();
        if (!sorted.equals(knownControllers.getAndSet(sorted))) {
            Thread.startVirtualThread(this::storeControllers);
        }
    }

    private void storeControllers() {
        synchronized (knownControllers) {
            try {
                prepared.start()
                        .identity()
                        .withControllers(Objects.requireNonNull(knownControllers.get()))
                        .store(prepared.start().state());
            } catch (IOException e) {
                knownControllers.set(List.of());
                LoggerFactory.getLogger(ServeNode.class)
                        .warn("Cannot store the controllers' addresses: {}", e.toString());
            }
        }
    }

    @Override
    public String id() {
        return prepared.start().identity().id();
    }

    @Override
    public synchronized void start() throws StartupException {
        if (prepared.start().load().isPresent()) {
            gate.close(id());
        } else {
            gate.hold();
        }
        if (prepared.isAlone()) {
            prepared.security().access().ifPresent(access -> gate.awaitUsers(id(), access));
        }
        prepared.security().start(knownControllers::get, message -> onExit.exited(this, message));
        startParts();
        Thread.ofPlatform().daemon().name("startup").start(this::open);
        Thread.ofVirtual().name("start-deadline").start(this::limitStart);
    }

    private void limitStart() {
        StartDeadline deadline = new StartDeadline(prepared.plan(), System.nanoTime());
        while (Pause.millis(DEADLINE_POLL_MILLIS) && !isStopping) {
            List<String> unmet = unmetChecks();
            if (unmet.isEmpty()) {
                return;
            }
            Optional<String> reason =
                    deadline.check(link.contact(), unmet, hasOnlyCopy(), isLoading, System.nanoTime());
            if (reason.isPresent()) {
                onExit.exited(this, reason.get());
                return;
            }
        }
    }

    private boolean hasOnlyCopy() {
        return prepared.isAlone() && !new SettingsCopy(prepared.start().directory()).exists();
    }

    /** A failed load has its own remedy. */
    private String explained(String failure) {
        return prepared.start().load().isPresent()
                ? failure
                : StartDeadline.explain(failure, prepared.plan(), hasOnlyCopy());
    }

    /** Starts both at once, and stops the other if one fails. */
    private void startParts() throws StartupException {
        FutureTask<Boolean> workerStart = new FutureTask<>(() -> {
            worker.start();
            return true;
        });
        Thread starter = Thread.ofPlatform().name("worker-start").start(workerStart);
        try {
            try {
                controller.start();
            } finally {
                starter.join();
            }
            workerStart.get();
        } catch (StartupException | RuntimeException | ExecutionException | InterruptedException e) {
            worker.stop();
            controller.stop();
            Throwable cause = e instanceof ExecutionException ? e.getCause() : e;
            if (cause instanceof StartupException failure) {
                throw new StartupException(explained(String.valueOf(failure.getMessage())), failure);
            }
            throw new IllegalStateException("The node has failed to start", cause);
        }
    }

    /** Opens the gate once the worker can serve, and has Redis's files if there are any. */
    private void open() {
        if (!prepared.start().load().map(this::load).orElse(true)) {
            return;
        }
        // A node that waits for its cluster for longer gives its clients errors, as any worker does.
        for (int polls = 0; polls < MAX_HOLD_POLLS && !worker.first().canRoute(); polls++) {
            Pause.millis(ROUTE_POLL_MILLIS);
        }
        applyParameters();
        snapshots.open();
        gate.open();
        while (!unmetParameters.isEmpty() && isRunning() && Pause.millis(PARAMETERS_RETRY_MILLIS)) {
            applyParameters();
        }
    }

    private void applyParameters() {
        try {
            if (worker.first().canRoute()) {
                new ClusterParameters(
                                prepared.plan().settings(),
                                prepared.start().state(),
                                prepared.start().identity().isFounder())
                        .applyTo(worker.first()::apply);
                unmetParameters = List.of();
            }
        } catch (IOException e) {
            unmetParameters = List.of("cluster has this node's Redis parameters (" + e.getMessage() + ")");
        }
    }

    /** No limit is enforced while the gate is closed, and a load that fails takes back the parameters. */
    private Optional<RedisConfig> limits() {
        applyParameters();
        return worker.first()
                .redisConfig()
                .filter(_ -> unmetParameters.isEmpty() && worker.first().canRoute());
    }

    /** Returns whether the load is complete. If not, the node stops with its gate closed. */
    private boolean load(Load load) {
        while (!isStopping && !(worker.first().canRoute() && unmetChecks().equals(List.of(Gate.CHECK)))) {
            Pause.millis(ROUTE_POLL_MILLIS);
        }
        isLoading = true;
        String reason;
        try {
            LoaderConnection connection = worker.first()
                    .connectLoader()
                    .orElseThrow(() -> new StartupException(
                            "Redis's files cannot be loaded while REDIS_PORT is off. Set it for this start."));
            load.run(
                    connection::run,
                    new SizeCheck(this::limits, worker::countDatabases),
                    prepared.plan().settings().isTrue(Setting.ACCEPT_LOSS));
            return true;
        } catch (StartupException failure) {
            reason = String.valueOf(failure.getMessage());
        } catch (RuntimeException | OutOfMemoryError failure) {
            LoggerFactory.getLogger(ServeNode.class).error("The load has failed", failure);
            reason = "Cannot load Redis's files: " + failure + ". They are unchanged, and the next start begins again.";
        }
        if (!isStopping) {
            onExit.exited(this, reason);
        }
        return false;
    }

    /** Returns the conditions for serving clients that do not hold yet. */
    public List<String> unmetChecks() {
        List<String> unmet = worker.first().unmetChecks();
        return unmet.isEmpty() ? unmetParameters : unmet;
    }

    public String httpAddress() {
        return worker.first().httpAddress();
    }

    public Optional<String> redisAddress() {
        return worker.first().redisAddress();
    }

    /** The worker stops first, because it needs a controller to transfer its leaderships. */
    @Override
    public synchronized void stop() {
        isStopping = true;
        LogSetup.silenceFailureDetection();
        snapshots.beforeStop(worker.isRunning());
        prepared.security().stop();
        worker.stop();
        snapshots.afterStop();
        controller.stop();
    }

    @Override
    public boolean isRunning() {
        return worker.isRunning();
    }
}
