package io.quorate.node.cluster;

import io.quorate.client.http.ConnectionSecurity;
import io.quorate.node.Node;
import io.quorate.node.config.InvalidSettingsException;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.jvm.EventLoops;
import io.quorate.node.jvm.OldGeneration;
import io.quorate.node.wiring.Service;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.failure.StartupException;
import io.quorate.platform.files.Closing;
import io.quorate.platform.files.LockFile;
import io.quorate.transfer.admin.Http;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A local cluster that this process supervises. {@link #prepare} locks the directory and stores the {@link
 * ClusterPlan}; {@link #start} starts the nodes, in this process or as a {@link ChildNode} each, and opens the {@link ControlPort},
 * through which {@link ClusterControl} reaches it from other processes; {@link #stopAll} reverses both. A node that
 * exits before the cluster is ready fails the startup; a later exit is only reported.
 */
public final class RunningCluster {
    private static final Logger LOG = LoggerFactory.getLogger(RunningCluster.class);
    private static final Duration READY_POLL = Duration.ofMillis(50);
    private static final int POLL_BACKOFF_FACTOR = 2;
    private static final long CLOSE_SECONDS = 5;

    private final ClusterDirectory directory;
    private final LockFile lock;
    private final ClusterPlan plan;
    private final List<NodeConfig> configs;
    private final ConnectionSecurity security;

    private final Events events;

    /** The event loops that the nodes share; empty if each has its own process. */
    private final Optional<Vertx> vertx;

    private final AdminBootstrap adminBootstrap;
    private final Map<String, Service> nodes = new ConcurrentHashMap<>();
    private final CountDownLatch shutdown = new CountDownLatch(1);
    private final AtomicReference<@Nullable String> failure = new AtomicReference<>();
    private final AtomicBoolean ready = new AtomicBoolean();
    private final AtomicBoolean stopped = new AtomicBoolean();
    private volatile @Nullable ControlPort control;

    /** The plan to go back to if the cluster refuses the profile, which later startups would otherwise ask for again. */
    private final Optional<ClusterPlan> withoutProfile;

    /** Receives events to show to the user. */
    public interface Events {
        /** A node exited unexpectedly; the others keep running. */
        default void nodeExited(String id, String line) {}

        /** A node was stopped or started on request. */
        default void changed(String line) {}
    }

    private RunningCluster(
            ClusterDirectory directory, LockFile lock, ClusterRequest request, boolean processes, Events events)
            throws CommandFailedException, IOException {
        this.directory = directory;
        this.lock = lock;
        this.events = events;
        Optional<ClusterPlan> existing = directory.plan();
        this.plan = existing.isPresent() ? request.reopen(existing.get(), directory.root()) : request.create();
        this.configs = directory.configs(plan, plan.ids());
        boolean changes = existing.filter(before -> before.port() != plan.port() || before.secure() != plan.secure())
                .isPresent();
        StartCheck.check(directory, configs, processes, changes);
        SecurityFiles files = directory.securityFiles();
        if (plan.secure()) {
            files.issueCertificates(plan, !existing.map(ClusterPlan::hostNames).equals(Optional.of(plan.hostNames())));
        }
        this.security = plan.secure() ? files.connectionSecurity() : ConnectionSecurity.DEFAULT;
        directory.save(plan);
        this.withoutProfile = existing.filter(before -> plan.hasProfile() && !before.hasProfile());
        this.adminBootstrap = new AdminBootstrap(plan, files);
        this.vertx = processes ? Optional.empty() : Optional.of(EventLoops.open(configs.size()));
        vertx.ifPresent(_ -> OldGeneration.collectEarly());
    }

    /**
     * Locks the directory and determines the plan, without starting any node.
     *
     * @param processes whether each node gets its own process
     * @throws CommandFailedException if the directory or a port is unavailable
     */
    public static RunningCluster prepare(
            ClusterDirectory directory, ClusterRequest request, boolean processes, Events events)
            throws CommandFailedException {
        LockFile lock = directory.lock();
        RunningCluster cluster = null;
        try {
            cluster = new RunningCluster(directory, lock, request, processes, events);
            return cluster;
        } catch (IOException e) {
            throw unusable(directory, e);
        } finally {
            if (cluster == null) {
                Closing.quietly(lock);
            }
        }
    }

    /**
     * Starts all nodes and returns when each accepts connections.
     *
     * @throws CommandFailedException if a node fails to start; the others are then stopped
     */
    public void start() throws CommandFailedException {
        boolean started = false;
        try {
            for (NodeConfig config : configs) {
                nodes.put(config.id().orElseThrow(), create(config));
            }
            Service.startAll(services(plan.ids()));
            openControl();
            started = true;
        } catch (StartupException e) {
            if (!stopped.get()) {
                throw e;
            }
        } catch (IOException e) {
            throw unusable(directory, e);
        } finally {
            if (!started) {
                stopAll();
            }
        }
    }

    private Service create(NodeConfig config) throws IOException, InvalidSettingsException, StartupException {
        String id = config.id().orElseThrow();
        NodeFiles files = directory.node(id);
        files.create();
        Consumer<String> onExit = line -> onNodeExit(id, line);
        if (vertx.isEmpty()) {
            return new ChildNode(plan, files, onExit);
        }
        files.removeProcessFiles();
        return Node.sharingProcess(config, vertx.get(), plan.workers(), onExit);
    }

    private List<Service> services(List<String> ids) {
        return ids.stream().map(nodes::get).filter(Objects::nonNull).toList();
    }

    private void openControl() throws IOException {
        ControlPort opened = new ControlPort(this::handle);
        control = opened;
        NodeProcess self = NodeProcess.of(ProcessHandle.current(), List.of("up"));
        new ControlFile(ControlFile.FORMAT, opened.port(), opened.token, vertx.isEmpty(), self)
                .write(directory.controlFile());
    }

    private static CommandFailedException unusable(ClusterDirectory directory, IOException e) {
        return new CommandFailedException("Cannot use the directory " + directory.root() + " (" + e.getMessage()
                + "). Choose another with --data.");
    }

    private void onNodeExit(String id, String line) {
        if (stopped.get()) {
            return;
        }
        if (ready.get()) {
            events.nodeExited(id, line);
        } else {
            failure.compareAndSet(null, id + ": " + line);
            shutdown.countDown();
        }
    }

    /**
     * Waits until the cluster serves every key.
     *
     * @return the conditions still unmet at the timeout; empty if the cluster is ready
     */
    public List<String> awaitReady(Duration timeout) {
        try (Http http = new Http(security)) {
            ReadinessCheck readiness = new ReadinessCheck(http, plan, adminBootstrap::advance);
            long deadlineNanos = System.nanoTime() + timeout.toNanos();
            long polledNanos = System.nanoTime();
            List<String> unmet = readiness.unmetConditions();
            while (!unmet.isEmpty() && System.nanoTime() < deadlineNanos && !awaitShutdown(pauseSince(polledNanos))) {
                polledNanos = System.nanoTime();
                unmet = readiness.unmetConditions();
            }
            if (unmet.isEmpty()) {
                markReady();
            }
            return unmet;
        }
    }

    /** With thousands of partitions a readiness query is expensive, so the pause grows with its duration. */
    private static Duration pauseSince(long polledNanos) {
        Duration backoff = Duration.ofNanos(System.nanoTime() - polledNanos).multipliedBy(POLL_BACKOFF_FACTOR);
        return backoff.compareTo(READY_POLL) > 0 ? backoff : READY_POLL;
    }

    private void markReady() {
        ready.set(true);
        if (!plan.created()) {
            try {
                directory.save(plan.asCreated());
            } catch (IOException e) {
                LOG.warn("Could not update cluster.json; the next startup will pass the initial settings again", e);
            }
        }
    }

    /** Waits up to the timeout and returns whether the cluster must shut down. */
    public boolean awaitShutdown(Duration timeout) {
        try {
            return shutdown.await(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return true;
        }
    }

    /** Returns the failure that forced the shutdown; empty if it was requested. */
    public Optional<String> failure() {
        return Optional.ofNullable(failure.get());
    }

    /** Returns the administrator's password if this startup created the user. It is not stored anywhere. */
    public Optional<String> newPassword() {
        return adminBootstrap.password();
    }

    public ClusterPlan plan() {
        return plan;
    }

    /** The configuration of each node, controllers first. */
    public List<NodeConfig> configs() {
        return configs;
    }

    private String handle(String action, String id) throws CommandFailedException {
        return switch (action) {
            case "down" -> {
                shutdown.countDown();
                yield "stopping";
            }
            case "stop" -> ClusterControl.stop(id, node(id), events::changed);
            case "start" -> ClusterControl.start(id, node(id), events::changed);
            default -> throw new CommandFailedException("The running 'quorate up' does not support '" + action + "'.");
        };
    }

    private Service node(String id) throws CommandFailedException {
        Service node = nodes.get(id);
        if (node == null) {
            throw ClusterControl.noSuchNode(id, plan);
        }
        return node;
    }

    /** Stops the workers, then the controllers, each with a timeout, and unlocks the directory. */
    public void stopAll() {
        if (!stopped.compareAndSet(false, true)) {
            return;
        }
        ControlPort opened = control;
        if (opened != null) {
            opened.close();
        }
        Service.stopAll(services(plan.workerIds()));
        Service.stopAll(services(plan.controllerIds()));
        vertx.ifPresent(loops -> EventLoops.close(loops, CLOSE_SECONDS));
        try {
            Files.deleteIfExists(directory.controlFile());
            if (!ready.get() && withoutProfile.isPresent()) {
                directory.save(withoutProfile.get());
            }
        } catch (IOException e) {
            LOG.debug("Could not clean up the cluster's directory", e);
        }
        Closing.quietly(lock);
        shutdown.countDown();
    }
}
