package io.quorate.node.cluster;

import io.quorate.node.cluster.Signals.Signal;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.failure.StartupException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Controls the nodes of a local cluster: through the running {@code up} if there is one, otherwise with signals. Each
 * operation returns a line for the user.
 */
public final class ClusterControl {
    private static final int REQUEST_TIMEOUT_MILLIS = 90_000;
    private static final Duration DOWN_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration KILL_TIMEOUT = Duration.ofSeconds(10);

    private final ClusterDirectory directory;

    public ClusterControl(ClusterDirectory directory) {
        this.directory = directory;
    }

    static CommandFailedException noSuchNode(String id, ClusterPlan plan) {
        return CommandFailedException.usage("Node '" + id + "' does not exist. The nodes of this cluster are "
                + plan.nodes().stream().map(NodePlan::id).collect(Collectors.joining(", ")) + ".");
    }

    private NodePlan plan(String id) throws CommandFailedException {
        ClusterPlan plan = directory.existingPlan();
        return plan.node(id).orElseThrow(() -> noSuchNode(id, plan));
    }

    private Optional<ControlFile> running() {
        return ControlFile.ofRunning(directory.controlFile());
    }

    /** Shuts down a node gracefully. */
    public String stop(String id) throws CommandFailedException {
        plan(id);
        Optional<ControlFile> up = running();
        if (up.isPresent()) {
            return ControlPort.call(up.get(), "stop", id, REQUEST_TIMEOUT_MILLIS);
        }
        if (directory.node(id).liveProcess().isEmpty()) {
            return id + " is not running";
        }
        ChildNode.stop(directory.node(id));
        return id + " is stopped";
    }

    /** Starts a node in the running {@code up}, or as a separate process if there is none. */
    public String start(String id) throws CommandFailedException {
        NodePlan node = plan(id);
        Optional<ControlFile> up = running();
        if (up.isPresent()) {
            return ControlPort.call(up.get(), "start", id, REQUEST_TIMEOUT_MILLIS);
        }
        ClusterPlan plan = directory.existingPlan();
        if (directory.node(id).liveProcess().isPresent()) {
            return id + " is already running";
        }
        PortCheck.check(plan, List.of(node));
        try {
            new ChildNode(plan, node, directory.node(id), (which, line) -> {}).start();
        } catch (StartupException e) {
            throw new CommandFailedException(String.valueOf(e.getMessage()));
        }
        return id + " is running";
    }

    /** Kills a node with SIGKILL. */
    public String kill(String id) throws CommandFailedException {
        NodeProcess process = process(id, "kill");
        Signals.send(process, Signal.KILL);
        if (!Signals.awaitExit(process, KILL_TIMEOUT)) {
            throw new CommandFailedException(
                    id + " (process " + process.pid() + ") was sent SIGKILL but has not exited yet.");
        }
        return id + " was killed";
    }

    public String pause(String id) throws CommandFailedException {
        Signals.send(process(id, "pause"), Signal.STOP);
        return id + " is paused";
    }

    public String resume(String id) throws CommandFailedException {
        Signals.send(process(id, "resume"), Signal.CONT);
        return id + " was resumed";
    }

    private NodeProcess process(String id, String command) throws CommandFailedException {
        plan(id);
        Optional<ControlFile> up = running();
        if (up.isPresent() && !up.get().processes()) {
            throw new CommandFailedException("'" + command
                    + "' requires one process per node. Start the cluster with 'quorate up --processes', or use"
                    + " 'quorate stop " + id + "'.");
        }
        return directory
                .node(id)
                .liveProcess()
                .orElseThrow(() ->
                        new CommandFailedException(id + " is not running. Start it with 'quorate start " + id + "'."));
    }

    /** Shuts down the whole cluster, workers first. */
    public String down() throws CommandFailedException {
        directory.existingPlan();
        Optional<ControlFile> up = running();
        if (up.isPresent()) {
            ControlPort.call(up.get(), "down", "", REQUEST_TIMEOUT_MILLIS);
            if (!awaitExit(up.get().process())) {
                throw new CommandFailedException("'quorate up' (process "
                        + up.get().process().pid() + ") has not exited after " + DOWN_TIMEOUT.toSeconds() + " s.");
            }
        }
        int stopped = terminate(nodes("w")) + terminate(nodes("c"));
        return up.isPresent() || stopped > 0 ? "the cluster is stopped" : "the cluster is not running";
    }

    /** A cluster in the current process has stopped once its directory is unlocked. */
    private boolean awaitExit(NodeProcess up) {
        return up.pid() == ProcessHandle.current().pid()
                ? Signals.await(this::isUnlocked, DOWN_TIMEOUT)
                : Signals.awaitExit(up, DOWN_TIMEOUT);
    }

    private boolean isUnlocked() {
        try {
            directory.lock().close();
            return true;
        } catch (CommandFailedException | IOException held) {
            return false;
        }
    }

    /** Lists the node directories on disk, including those of workers that are not in the current plan. */
    private List<NodeDirectory> nodes(String prefix) throws CommandFailedException {
        try (Stream<Path> children = Files.list(directory.root())) {
            return children.map(child -> child.getFileName().toString())
                    .filter(name -> name.matches(prefix + "\\d+"))
                    .map(directory::node)
                    .toList();
        } catch (IOException e) {
            throw new CommandFailedException("Cannot read " + directory.root() + ": " + e.getMessage());
        }
    }

    private static int terminate(List<NodeDirectory> nodes) {
        List<NodeDirectory> running =
                nodes.stream().filter(node -> node.liveProcess().isPresent()).toList();
        RunningCluster.inParallel(running, NodeDirectory::id, ChildNode::stop);
        return running.size();
    }
}
