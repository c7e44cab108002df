package io.quorate.cli.cluster;

import io.quorate.cli.CommandFailedException;
import io.quorate.cli.cluster.Signals.Signal;
import io.quorate.server.wiring.StartupException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells the parts of a folder's cluster what to do, through the running {@code up} if there is one. */
public final class ClusterControl {
    private static final int REQUEST_TIMEOUT_MILLIS = 90_000;
    private static final Duration DOWN_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration KILL_TIMEOUT = Duration.ofSeconds(10);

    private final ClusterDirectory directory;

    public ClusterControl(ClusterDirectory directory) {
        this.directory = directory;
    }

    static CommandFailedException noSuchNode(String id, ClusterPlan plan) {
        return CommandFailedException.usage("There is no " + id + " in this cluster: its parts are "
                + plan.nodes().stream().map(NodePlan::id).collect(Collectors.joining(", ")) + ".");
    }

    private NodePlan plan(String id) throws CommandFailedException {
        ClusterPlan plan = directory.existingPlan();
        return plan.node(id).orElseThrow(() -> noSuchNode(id, plan));
    }

    private Optional<ControlFile> running() {
        return ControlFile.ofRunning(directory.controlFile());
    }

    /** Stops a part in order; answers what was done. */
    public String stop(String id) throws CommandFailedException {
        plan(id);
        Optional<ControlFile> up = running();
        if (up.isPresent()) {
            return ControlPort.call(up.get(), "stop", id, REQUEST_TIMEOUT_MILLIS);
        }
        Optional<NodeProcess> process = directory.node(id).liveProcess();
        if (process.isEmpty()) {
            return id + " does not run";
        }
        ChildNode.terminate(process.get());
        removeProcessFiles(directory.node(id));
        return id + " is stopped";
    }

    /** Starts a part: the running {@code up} does, or it becomes a process of its own; answers what was done. */
    public String start(String id) throws CommandFailedException {
        NodePlan node = plan(id);
        Optional<ControlFile> up = running();
        if (up.isPresent()) {
            return ControlPort.call(up.get(), "start", id, REQUEST_TIMEOUT_MILLIS);
        }
        ClusterPlan plan = directory.existingPlan();
        if (directory.node(id).liveProcess().isPresent()) {
            return id + " runs already";
        }
        PortCheck.check(plan.host(), List.of(node));
        try {
            new ChildNode(plan, node, directory.node(id), (which, line) -> {}).start();
        } catch (StartupException e) {
            throw new CommandFailedException(String.valueOf(e.getMessage()));
        }
        return id + " is started";
    }

    /** Ends a part at once, as a crash would. */
    public String kill(String id) throws CommandFailedException {
        NodeProcess process = process(id, "kill");
        Signals.send(process, Signal.KILL);
        if (!Signals.awaitExit(process, KILL_TIMEOUT)) {
            throw new CommandFailedException(
                    id + " (process " + process.pid() + ") was sent SIGKILL and has not ended yet.");
        }
        return id + " is killed";
    }

    /** Suspends a part's process. */
    public String pause(String id) throws CommandFailedException {
        Signals.send(process(id, "pause"), Signal.STOP);
        return id + " is paused";
    }

    /** Lets a suspended process go on. */
    public String resume(String id) throws CommandFailedException {
        Signals.send(process(id, "resume"), Signal.CONT);
        return id + " goes on";
    }

    private NodeProcess process(String id, String command) throws CommandFailedException {
        plan(id);
        Optional<ControlFile> up = running();
        if (up.isPresent() && !up.get().processes()) {
            throw new CommandFailedException("'" + command
                    + "' needs a process of its own for each part, and this cluster"
                    + " runs in one: start it with 'quorate up --processes', or use 'quorate stop " + id + "'.");
        }
        return directory
                .node(id)
                .liveProcess()
                .orElseThrow(() ->
                        new CommandFailedException(id + " does not run: start it with 'quorate start " + id + "'."));
    }

    /** Stops everything of this cluster, workers first; answers what was done. */
    public String down() throws CommandFailedException {
        directory.existingPlan();
        Optional<ControlFile> up = running();
        if (up.isPresent()) {
            ControlPort.call(up.get(), "down", "", REQUEST_TIMEOUT_MILLIS);
            if (!awaitExit(up.get().process())) {
                throw new CommandFailedException("The running 'quorate up' (process "
                        + up.get().process().pid() + ") has not ended after " + DOWN_TIMEOUT.toSeconds() + " s.");
            }
        }
        int stopped = terminate(nodes("w")) + terminate(nodes("c"));
        return up.isPresent() || stopped > 0 ? "the cluster is stopped" : "nothing of this cluster runs";
    }

    /** A cluster in this very process has ended when its folder is free. */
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

    /** The folders of all parts, including those of workers that the last start left out. */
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
        List<Thread> threads = new ArrayList<>();
        for (NodeDirectory node : nodes) {
            node.liveProcess()
                    .ifPresent(process -> threads.add(Thread.ofPlatform().start(() -> {
                        ChildNode.terminate(process);
                        removeProcessFiles(node);
                    })));
        }
        try {
            for (Thread thread : threads) {
                thread.join();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return threads.size();
    }

    private static void removeProcessFiles(NodeDirectory node) {
        try {
            node.removeProcessFiles();
        } catch (IOException e) {
            org.slf4j.LoggerFactory.getLogger(ClusterControl.class).debug("process.json of {} stays", node.id(), e);
        }
    }
}
