package io.quorate.node.cluster;

import io.quorate.node.config.Network;
import io.quorate.node.config.Setting;
import io.quorate.node.wiring.Service;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.failure.StartupException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** A node in a child process. It survives its parent, and a later {@code up --processes} adopts it. */
final class ChildNode implements Service {
    private static final Duration START_TIMEOUT = Duration.ofMinutes(2);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(15);
    private static final Duration KILL_TIMEOUT = Duration.ofSeconds(5);
    private static final int CONNECT_MILLIS = 500;
    private static final int SIGNAL_EXIT_BASE = 128;

    private final ClusterPlan cluster;

    private final NodeFiles directory;
    private final Consumer<String> onExit;
    private @Nullable NodeProcess process;
    private @Nullable Process child;
    private volatile boolean stopping;

    ChildNode(ClusterPlan cluster, NodeFiles directory, Consumer<String> onExit) {
        this.cluster = cluster;

        this.directory = directory;
        this.onExit = onExit;
    }

    private String id() {
        return directory.id();
    }

    @Override
    public synchronized void start() throws StartupException {
        stopping = false;
        Optional<NodeProcess> existing = directory.liveProcess();
        child = null;
        NodeProcess running = existing.isPresent() ? existing.get() : spawn();
        process = running;
        boolean listening = Signals.await(
                () -> stopping
                        || !running.isAlive()
                        || Network.isListening(cluster.reachableHost(), cluster.httpPort(id()), CONNECT_MILLIS),
                START_TIMEOUT);
        if (!running.isAlive()) {
            process = null;
            String lastLine = directory.lastLine();
            throw new StartupException(
                    lastLine.isEmpty()
                            ? id() + " exited during startup. See " + directory.log() + "."
                            : id() + ": " + lastLine);
        }
        if (!listening) {
            throw new StartupException(id() + " is not accepting connections after " + START_TIMEOUT.toSeconds()
                    + " s. See " + directory.log() + ".");
        }
        var _ = running.handle().map(handle -> handle.onExit().thenRun(() -> onExit(running)));
    }

    private NodeProcess spawn() throws StartupException {
        List<String> command =
                ChildCommand.of(ClusterPlan.role(id()), cluster.flags(id(), directory.data()), cluster.workers());
        try {
            directory.create();
            ProcessBuilder builder = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectInput(ProcessBuilder.Redirect.from(new java.io.File("/dev/null")))
                    .redirectOutput(
                            ProcessBuilder.Redirect.appendTo(directory.log().toFile()));
            removeSettings(builder.environment());
            Process started = builder.start();
            child = started;
            NodeProcess spawned = NodeProcess.of(started.toHandle(), command);
            directory.record(spawned);
            return spawned;
        } catch (IOException e) {
            throw new StartupException(id() + " could not be started (" + e.getMessage() + ").", e);
        }
    }

    /** The child receives its settings as flags, so it must not inherit them from the environment as well. */
    private static void removeSettings(Map<String, String> environment) {
        for (Setting setting : Setting.values()) {
            environment.remove(setting.variable());
        }
    }

    private void onExit(NodeProcess exited) {
        if (!stopping && clearIfCurrent(exited)) {
            onExit.accept("process " + exited.pid() + describeExit());
        }
    }

    private synchronized boolean clearIfCurrent(NodeProcess exited) {
        boolean current = exited.equals(process);
        if (current) {
            process = null;
        }
        return current;
    }

    /** Only the parent of a process can read its exit status. */
    private synchronized String describeExit() {
        Process exited = child;
        if (exited == null || exited.isAlive()) {
            return " has exited. See " + directory.log() + ".";
        }
        int code = exited.exitValue();
        return code > SIGNAL_EXIT_BASE
                ? " was killed by signal " + (code - SIGNAL_EXIT_BASE) + "."
                : " exited with code " + code + ". Last log line: " + directory.lastLine();
    }

    @Override
    public void stop() {
        // Set before taking the lock, so that a waiting start() releases it.
        stopping = true;
        stopProcess();
    }

    /** Terminates the process that the directory records, whoever has started it, and deletes the record. */
    private synchronized void stopProcess() {
        process = null;
        directory.liveProcess().ifPresent(ChildNode::terminate);
        try {
            directory.removeProcessFiles();
        } catch (IOException e) {
            LoggerFactory.getLogger(ChildNode.class).debug("Could not delete process.json of {}", directory.id(), e);
        }
    }

    /** Sends SIGTERM, then SIGKILL if the process has not exited within {@link #STOP_TIMEOUT}. */
    static void terminate(NodeProcess process) {
        try {
            // A paused process handles SIGTERM only after SIGCONT.
            Signals.send(process, Signals.Signal.TERM);
            Signals.send(process, Signals.Signal.CONT);
            if (!Signals.awaitExit(process, STOP_TIMEOUT)) {
                Signals.send(process, Signals.Signal.KILL);
                Signals.awaitExit(process, KILL_TIMEOUT);
            }
        } catch (CommandFailedException exited) {
            Signals.awaitExit(process, KILL_TIMEOUT);
        }
    }

    @Override
    public boolean isRunning() {
        return directory.liveProcess().isPresent();
    }
}
