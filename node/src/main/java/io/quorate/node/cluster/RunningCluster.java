package io.quorate.node.cluster;

import io.quorate.client.http.ConnectionSecurity;
import io.quorate.node.Node;
import io.quorate.node.config.InvalidSettingsException;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.failure.StartupException;
import io.quorate.platform.files.LockFile;
import io.quorate.transfer.admin.Http;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A local cluster that this process supervises. {@link #prepare} locks the directory and stores the {@link
 * ClusterPlan}; {@link #start} starts the nodes through a {@link NodeFactory} and opens the {@link ControlPort},
 * through which {@link ClusterControl} reaches it from other processes; {@link #stopAll} reverses both. A node that
 * exits before the cluster is ready fails the startup; a later exit is only reported.
 */
public final class RunningCluster {
    private static final Logger LOG = LoggerFactory.getLogger(RunningCluster.class);
    private static final Duration READY_POLL = Duration.ofMillis(50);
    private static final int POLL_BACKOFF_FACTOR = 2;

    private final ClusterDirectory directory;
    private final LockFile lock;
    private final ClusterPlan plan;
    private final ConnectionSecurity security;
    private final boolean processes;
    private final Events events;
    private final NodeFactory factory;
    private final AdminBootstrap adminBootstrap;
    private final Map<String, Node> nodes = new ConcurrentHashMap<>();
    private final CountDownLatch shutdown = new CountDownLatch(1);
    private final AtomicReference<@Nullable String> failure = new AtomicReference<>();
    private final AtomicBoolean ready = new AtomicBoolean();
    private final AtomicBoolean stopped = new AtomicBoolean();
    private volatile @Nullable ControlPort control;

    /** The plan to go back to if the cluster refuses the profile, which later startups would otherwise ask for again. */
    private Optional<ClusterPlan> withoutProfile = Optional.empty();

    /** Receives events to show to the user. */
    public interface Events {
        /** A node exited unexpectedly; the others keep running. */
        default void nodeExited(String id, String line) {}

        /** A node was stopped or started on request. */
        default void changed(String line) {}
    }

    private RunningCluster(
            ClusterDirectory directory,
            LockFile lock,
            ClusterPlan plan,
            ConnectionSecurity security,
            boolean processes,
            Events events) {
        this.directory = directory;
        this.lock = lock;
        this.plan = plan;
        this.security = security;
        this.processes = processes;
        this.events = events;
        this.factory = processes
                ? ChildNode::new
                : new EmbeddedNodeFactory(plan.nodes().size());
        this.adminBootstrap = new AdminBootstrap(plan, directory.securityFiles());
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
            Optional<ClusterPlan> existing = directory.plan();
            ClusterPlan plan =
                    existing.isPresent() ? request.reopen(existing.get(), directory.root()) : request.create();
            boolean changes = existing.filter(
                            before -> before.port() != plan.port() || before.secure() != plan.secure())
                    .isPresent();
            checkNoConflicts(directory, plan, processes, changes);
            ConnectionSecurity security =
                    plan.secure() ? issueCertificates(directory, existing, plan) : ConnectionSecurity.DEFAULT;
            directory.save(plan);
            cluster = new RunningCluster(directory, lock, plan, security, processes, events);
            cluster.withoutProfile = existing.filter(before -> plan.hasProfile() && !before.hasProfile());
            return cluster;
        } catch (IOException e) {
            throw unusable(directory, e);
        } finally {
            if (cluster == null) {
                release(lock);
            }
        }
    }

    private static ConnectionSecurity issueCertificates(
            ClusterDirectory directory, Optional<ClusterPlan> existing, ClusterPlan plan)
            throws CommandFailedException {
        boolean sameNames = existing.filter(before -> before.hostNames().equals(plan.hostNames()))
                .isPresent();
        directory.securityFiles().issueCertificates(plan, !sameNames);
        return directory.securityFiles().connectionSecurity();
    }

    private static void checkNoConflicts(
            ClusterDirectory directory, ClusterPlan plan, boolean processes, boolean changes)
            throws CommandFailedException {
        List<NodePlan> free = new ArrayList<>();
        for (NodePlan node : plan.nodes()) {
            Optional<NodeProcess> live = directory.node(node.id()).liveProcess();
            if (live.isEmpty()) {
                free.add(node);
            } else if (!processes || changes) {
                throw new CommandFailedException(node.id() + " is already running as process "
                        + live.get().pid() + ". Stop it with 'quorate down'"
                        + (changes ? " before changing ports or enabling --secure." : ", or add --processes."));
            }
        }
        PortCheck.check(plan, free);
    }

    private static void release(LockFile lock) {
        try {
            lock.close();
        } catch (IOException e) {
            LOG.debug("Could not release the directory lock", e);
        }
    }

    /**
     * Starts all nodes and returns when each accepts connections.
     *
     * @throws CommandFailedException if a node fails to start; the others are then stopped
     */
    public void start() throws CommandFailedException, InvalidSettingsException {
        boolean started = false;
        try {
            for (NodePlan node : plan.nodes()) {
                NodeDirectory nodeDirectory = directory.node(node.id());
                nodeDirectory.create();
                if (!processes) {
                    nodeDirectory.removeProcessFiles();
                }
                nodes.put(node.id(), factory.create(plan, node, nodeDirectory, this::onNodeExit));
            }
            startAll();
            openControl();
            started = true;
        } catch (IOException e) {
            throw unusable(directory, e);
        } finally {
            if (!started) {
                stopAll();
            }
        }
    }

    private void openControl() throws IOException {
        ControlPort opened = ControlPort.open(this::handle);
        control = opened;
        NodeProcess self = NodeProcess.of(ProcessHandle.current(), List.of("up"));
        new ControlFile(ControlFile.FORMAT, opened.port(), opened.token(), processes, self)
                .write(directory.controlFile());
    }

    private static CommandFailedException unusable(ClusterDirectory directory, IOException e) {
        return new CommandFailedException("Cannot use the directory " + directory.root() + " (" + e.getMessage()
                + "). Choose another with --data.");
    }

    private void startAll() throws CommandFailedException {
        ConcurrentLinkedQueue<String> errors = new ConcurrentLinkedQueue<>();
        forEach(node -> true, node -> {
            try {
                node.start();
            } catch (StartupException e) {
                errors.add(String.valueOf(e.getMessage()));
            }
        });
        String first = errors.peek();
        if (first != null && !stopped.get()) {
            throw new CommandFailedException(first);
        }
    }

    /** Runs the step on the matching nodes in parallel and waits for all of them. */
    private void forEach(Predicate<NodePlan> filter, Consumer<Node> step) {
        List<Node> matching = plan.nodes().stream()
                .filter(filter)
                .map(node -> nodes.get(node.id()))
                .filter(Objects::nonNull)
                .toList();
        inParallel(matching, Node::id, step);
    }

    static <T> void inParallel(List<T> nodes, Function<T, String> id, Consumer<T> step) {
        List<Thread> threads = nodes.stream()
                .map(node -> Thread.ofPlatform().name("node-" + id.apply(node)).start(() -> step.accept(node)))
                .toList();
        try {
            for (Thread thread : threads) {
                thread.join();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void onNodeExit(Node node, String line) {
        if (stopped.get()) {
            return;
        }
        if (ready.get()) {
            events.nodeExited(node.id(), line);
        } else {
            failure.compareAndSet(null, node.id() + ": " + line);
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
            return shutdown.await(timeout.toMillis(), java.util.concurrent.TimeUnit.MILLISECONDS);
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

    private String handle(String action, String id) throws CommandFailedException {
        return switch (action) {
            case "down" -> {
                shutdown.countDown();
                yield "stopping";
            }
            case "stop" -> stop(node(id));
            case "start" -> start(node(id));
            default -> throw new CommandFailedException("The running 'quorate up' does not support '" + action + "'.");
        };
    }

    private Node node(String id) throws CommandFailedException {
        Node node = nodes.get(id);
        if (node == null) {
            throw ClusterControl.noSuchNode(id, plan);
        }
        return node;
    }

    private String stop(Node node) {
        if (!node.isRunning()) {
            return node.id() + " is not running";
        }
        node.stop();
        events.changed(node.id() + " was stopped");
        return node.id() + " is stopped";
    }

    private String start(Node node) throws CommandFailedException {
        if (node.isRunning()) {
            return node.id() + " is already running";
        }
        try {
            node.start();
        } catch (StartupException e) {
            throw new CommandFailedException(String.valueOf(e.getMessage()));
        }
        events.changed(node.id() + " was started");
        return node.id() + " is running";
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
        forEach(NodePlan::isWorker, Node::stop);
        forEach(node -> !node.isWorker(), Node::stop);
        factory.close();
        try {
            Files.deleteIfExists(directory.controlFile());
            if (!ready.get() && withoutProfile.isPresent()) {
                directory.save(withoutProfile.get());
            }
        } catch (IOException e) {
            LOG.debug("Could not clean up the cluster's directory", e);
        }
        release(lock);
        shutdown.countDown();
    }
}
