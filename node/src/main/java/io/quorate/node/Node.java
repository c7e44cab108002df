package io.quorate.node;

import io.quorate.node.config.InvalidSettingsException;
import io.quorate.node.config.Network;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.config.ProtectedMode;
import io.quorate.node.config.Role;
import io.quorate.node.directory.NodeIdentity;
import io.quorate.node.jvm.EventLoops;
import io.quorate.node.jvm.JvmOptions;
import io.quorate.node.jvm.OldGeneration;
import io.quorate.node.jvm.Preloading;
import io.quorate.node.jvm.RequestClasses;
import io.quorate.node.member.Member;
import io.quorate.node.member.MemberStart;
import io.quorate.node.wiring.NodeContext;
import io.quorate.node.wiring.Service;
import io.quorate.node.wiring.controller.ControllerNode;
import io.quorate.node.wiring.controller.ControllerOptions;
import io.quorate.node.wiring.worker.WorkerLoops;
import io.quorate.node.wiring.worker.WorkerOptions;
import io.quorate.platform.failure.StartupException;
import io.quorate.platform.text.Urls;
import io.quorate.platform.threads.Pause;
import io.quorate.platform.tls.InvalidCertificateException;
import io.quorate.platform.tls.NodeTls;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/**
 * A controller, a worker or both, which start, stop and fail together (ADR 135). Thread-safe.
 *
 * <p>A {@link Supervisor} restarts each role after the failures that a restart cures. After any other, the node stops and
 * reports one message. A node with both roles is also a {@link Member}: it finds its cluster by itself, and serves nobody until
 * its {@link MemberStart} is complete.
 */
public final class Node implements Service {
    private static final long READY_POLL_MILLIS = 20;

    private final NodeContext context;
    private final Consumer<String> onExit;
    private final Optional<Service> controller;
    private final Optional<WorkerLoops> worker;
    private final Optional<MemberStart> member;
    private final List<Service> roles;

    private Node(NodeConfig config, Optional<Vertx> shared, int processWorkers, Consumer<String> onExit)
            throws InvalidSettingsException, StartupException {
        this.onExit = onExit;
        Role role = config.role();
        CompletableFuture<Void> preloading = role == Role.NODE ? Preloading.start() : CompletableFuture.allOf();
        Optional<Member> opened = role == Role.NODE ? Optional.of(Member.open(config)) : Optional.empty();
        this.context = opened.isPresent() ? opened.get().context : new NodeContext(config, singleRoleTls(config));
        List<WorkerOptions> loops = role.hasWorker() ? WorkerOptions.ofLoops(context, processWorkers) : List.of();
        Vertx vertx = shared.orElseGet(() -> prepareProcess(
                preloading, loops.size(), opened.filter(Member::hasFilesToLoad).isPresent()));
        this.controller = Optional.of(new ControllerOptions(context))
                .filter(_ -> role.hasController())
                .map(options -> ControllerNode.supervised(vertx, options, this::fail));
        this.worker = role.hasWorker() ? Optional.of(new WorkerLoops(vertx, loops, this::fail)) : Optional.empty();
        this.member = opened.map(own -> new MemberStart(own, worker.orElseThrow(), this::fail));
        this.roles = Stream.concat(controller.stream(), worker.stream()).toList();
    }

    /**
     * Prepares the only node of this process. One with both roles has locked its data directory when this returns.
     *
     * @param onExit is told, on any thread, what happened and what to do once the node has stopped by itself
     */
    public static Node owningProcess(NodeConfig config, Consumer<String> onExit)
            throws InvalidSettingsException, StartupException {
        return new Node(config, Optional.empty(), 1, onExit);
    }

    /** Like {@link #owningProcess}, for a node with one role that shares the event loops, and the memory among this many workers. */
    public static Node sharingProcess(NodeConfig config, Vertx vertx, int workers, Consumer<String> onExit)
            throws InvalidSettingsException, StartupException {
        return new Node(config, Optional.of(vertx), workers, onExit);
    }

    private static Optional<NodeTls> singleRoleTls(NodeConfig config) throws InvalidSettingsException {
        Optional<Path> directory = config.security().tlsDirectory();
        if (directory.isEmpty()) {
            ProtectedMode.checkSingleRole(config);
            return Optional.empty();
        }
        Network network = config.network();
        Optional<String> url = config.role().hasWorker() ? Optional.of(network.url()) : network.address();
        try {
            return Optional.of(NodeTls.with(directory.get(), url.map(Urls::host)));
        } catch (InvalidCertificateException unusable) {
            throw new InvalidSettingsException(String.valueOf(unusable.getMessage()));
        }
    }

    /** A node that is alone takes over no load from another, so unless it compiles ahead, it loads classes when it needs them. */
    private Vertx prepareProcess(CompletableFuture<Void> preloading, int loops, boolean hasFilesToLoad) {
        if (loops > 0
                && !hasFilesToLoad
                && (JvmOptions.compilesAhead()
                        || context.identity().filter(NodeIdentity::isAlone).isEmpty())) {
            preloading.join();
            RequestClasses.initialize(Runnable::run);
        }
        if (context.config().role() == Role.WORKER && !JvmOptions.usesAotCache()) {
            LoggerFactory.getLogger(Node.class)
                    .info("No usable AOT cache, so clients wait longer when this worker first takes over a load."
                            + " See docs/install.md#the-aot-cache.");
        }
        // The shutdown hook stops the node, as after a signal.
        var _ = context.link()
                .shutdownRequested
                .thenRunAsync(() -> Runtime.getRuntime().exit(0), Thread::startVirtualThread);
        Vertx vertx = EventLoops.open(Math.max(1, loops));
        if (loops > 0) {
            OldGeneration.collectEarly();
        }
        return vertx;
    }

    /** The configuration, with the ports that the node has taken. */
    public NodeConfig config() {
        return context.config();
    }

    /** The ID of the worker, or else of the controller. */
    public String id() {
        return worker.map(loops -> loops.first().id().toString())
                .orElseGet(() -> new ControllerOptions(context).self().id());
    }

    /** The advertised URL of the worker, or else of the controller. */
    public String url() {
        return worker.map(loops -> loops.first().network().url())
                .orElseGet(() -> new ControllerOptions(context).self().http());
    }

    /** Returns what the operator should know about the worker's memory. */
    public Optional<String> memoryNote() {
        return worker.flatMap(WorkerLoops::memoryNote);
    }

    /** Starts the roles at once, and stops the other if one fails. */
    @Override
    public synchronized void start() throws StartupException {
        member.ifPresent(MemberStart::beforeRoles);
        try {
            Service.startAll(roles);
        } catch (StartupException e) {
            roles.reversed().forEach(Service::stop);
            throw new StartupException(explained(String.valueOf(e.getMessage())), e);
        }
        member.ifPresent(MemberStart::afterRoles);
    }

    /**
     * Waits until the worker serves clients. Returns false if the node stops first.
     *
     * @param onLate receives the conditions that are still unmet after {@code patience}, once
     */
    public boolean awaitReady(Duration patience, Consumer<List<String>> onLate) {
        long lateNanos = System.nanoTime() + patience.toNanos();
        boolean isLate = false;
        for (List<String> unmet = unmetChecks(); !unmet.isEmpty(); unmet = unmetChecks()) {
            if (!isRunning() || !Pause.millis(READY_POLL_MILLIS)) {
                return false;
            }
            if (!isLate && System.nanoTime() - lateNanos > 0) {
                isLate = true;
                onLate.accept(unmet);
            }
        }
        return true;
    }

    private List<String> unmetChecks() {
        return member.map(MemberStart::unmetChecks)
                .or(() -> worker.map(loops -> loops.queries().unmetChecks()))
                .orElse(List.of());
    }

    /** Uses another thread, because stopping waits for whatever reports the failure. */
    private void fail(String message) {
        Thread.startVirtualThread(() -> {
            stop();
            onExit.accept(explained(message));
        });
    }

    private String explained(String failure) {
        return member.map(start -> start.explain(failure)).orElse(failure);
    }

    /** The worker stops first, because it needs a controller to transfer its leaderships. */
    @Override
    public synchronized void stop() {
        member.ifPresent(MemberStart::beforeWorkerStops);
        worker.ifPresent(WorkerLoops::stop);
        member.ifPresent(MemberStart::afterWorkerStops);
        controller.ifPresent(Service::stop);
    }

    /** Like {@link #stop}, but the worker ends as in a crash. */
    public synchronized void abort() {
        worker.ifPresent(WorkerLoops::abort);
        stop();
    }

    @Override
    public boolean isRunning() {
        return roles.stream().allMatch(Service::isRunning);
    }
}
