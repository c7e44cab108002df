package io.quorate.node.cluster;

import io.quorate.node.cluster.Signals.Signal;
import io.quorate.node.wiring.Service;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.files.DurableFiles;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Controls the nodes of a local cluster: through the running {@code up} if there is one, otherwise with signals. Each
 * operation returns a line for the user.
 */
public record ClusterControl(ClusterDirectory directory) {
    private static final int REQUEST_TIMEOUT_MILLIS = 90_000;
    private static final Duration DOWN_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration KILL_TIMEOUT = Duration.ofSeconds(10);

    static CommandFailedException noSuchNode(String id, ClusterPlan plan) {
        return CommandFailedException.usage("Node '" + id + "' does not exist. The nodes of this cluster are "
                + String.join(", ", plan.ids()) + ".");
    }

    /** Returns the plan of the cluster, which must have this node. */
    private ClusterPlan plan(String id) throws CommandFailedException {
        ClusterPlan plan = directory.existingPlan();
        if (!plan.ids().contains(id)) {
            throw noSuchNode(id, plan);
        }
        return plan;
    }

    private ChildNode child(ClusterPlan plan, String id) {
        return new ChildNode(plan, directory.node(id), _ -> {});
    }

    private Optional<ControlFile> running() {
        return ControlFile.ofRunning(directory.controlFile());
    }

    /** Shuts down a node gracefully. */
    public String stop(String id) throws CommandFailedException {
        ClusterPlan plan = plan(id);
        Optional<ControlFile> up = running();
        return up.isPresent()
                ? ControlPort.call(up.get(), "stop", id, REQUEST_TIMEOUT_MILLIS)
                : stop(id, child(plan, id), _ -> {});
    }

    static String stop(String id, Service node, Consumer<String> onChange) {
        if (!node.isRunning()) {
            return id + " is not running";
        }
        node.stop();
        onChange.accept(id + " was stopped");
        return id + " is stopped";
    }

    /** Starts a node in the running {@code up}, or as a separate process if there is none. */
    public String start(String id) throws CommandFailedException {
        ClusterPlan plan = plan(id);
        Optional<ControlFile> up = running();
        if (up.isPresent()) {
            return ControlPort.call(up.get(), "start", id, REQUEST_TIMEOUT_MILLIS);
        }
        ChildNode node = child(plan, id);
        if (!node.isRunning()) {
            StartCheck.checkFree(directory.configs(plan, List.of(id)));
        }
        return start(id, node, _ -> {});
    }

    static String start(String id, Service node, Consumer<String> onChange) throws CommandFailedException {
        if (node.isRunning()) {
            return id + " is already running";
        }
        node.start();
        onChange.accept(id + " was started");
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
        ClusterPlan plan = directory.existingPlan();
        Optional<ControlFile> up = running();
        if (up.isPresent()) {
            ControlPort.call(up.get(), "down", "", REQUEST_TIMEOUT_MILLIS);
            if (!awaitExit(up.get().process())) {
                throw new CommandFailedException("'quorate up' (process "
                        + up.get().process().pid() + ") has not exited after " + DOWN_TIMEOUT.toSeconds() + " s.");
            }
        }
        int stopped = stopAll(plan, "w") + stopAll(plan, "c");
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

    /** Stops the nodes whose IDs have the prefix, including workers that are not in the current plan, and returns their number. */
    private int stopAll(ClusterPlan plan, String prefix) throws CommandFailedException {
        try {
            List<ChildNode> running = DurableFiles.list(directory.root()).stream()
                    .map(file -> String.valueOf(file.getFileName()))
                    .filter(name -> name.matches(prefix + "\\d+"))
                    .map(id -> child(plan, id))
                    .filter(ChildNode::isRunning)
                    .toList();
            Service.stopAll(running);
            return running.size();
        } catch (IOException e) {
            throw new CommandFailedException("Cannot read " + directory.root() + ": " + e.getMessage());
        }
    }
}
