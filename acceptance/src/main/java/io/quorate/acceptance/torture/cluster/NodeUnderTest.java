package io.quorate.acceptance.torture.cluster;

import io.quorate.acceptance.harness.ChildProcess;
import io.quorate.acceptance.harness.Unchecked;
import io.quorate.acceptance.torture.machine.RunCleanup;
import io.quorate.acceptance.torture.machine.SlowSyncs;
import io.quorate.node.cluster.Signals;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/** A controller, worker or client process. This class signals only the process that it started. */
public final class NodeUnderTest {
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(20);
    private static final Duration KILL_TIMEOUT = Duration.ofSeconds(10);
    /** The time that a failing process has to close its resources and exit. */
    private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(15);

    private static final String SNAPSHOT = "snapshot";

    private final String id;
    private final Path directory;
    private final Path data;
    private final List<String> command;
    private final Consumer<String> onUnexpectedExit;
    private volatile Optional<ChildProcess> process = Optional.empty();
    private boolean exitAllowed;
    private long exitAllowedUntilNanos;
    private boolean closed;

    /**
     * @param directory the directory for the log and {@code process.json}
     * @param data the data directory
     * @param command must exec the node, so that the process ID is the node's
     * @param onUnexpectedExit called when the process exits unexpectedly
     */
    NodeUnderTest(String id, Path directory, Path data, List<String> command, Consumer<String> onUnexpectedExit) {
        this.id = id;
        this.directory = directory;
        this.data = data;
        this.command = List.copyOf(command);
        this.onUnexpectedExit = onUnexpectedExit;
    }

    public String id() {
        return id;
    }

    /** Starts the process unless it is running. */
    public synchronized void start() {
        if (closed || process.filter(last -> last.process().isAlive()).isPresent()) {
            return;
        }
        Unchecked.io(() -> Files.createDirectories(directory));
        ChildProcess started = new ChildProcess(id, new ProcessBuilder(command), directory.resolve("log.txt"));
        process = Optional.of(started);
        exitAllowed = false;
        exitAllowedUntilNanos = System.nanoTime();
        JsonMapper.shared().writeValue(directory.resolve("process.json"), started.identity());
        var _ = started.process().onExit().thenRun(() -> onExit(started));
    }

    private void onExit(ChildProcess exited) {
        synchronized (this) {
            if (exitAllowed || !process.equals(Optional.of(exited))) {
                return;
            }
            if (System.nanoTime() - exitAllowedUntilNanos < 0) {
                start();
                return;
            }
        }
        onUnexpectedExit.accept(id + " exited unexpectedly with code "
                + exited.process().exitValue() + "; last log line: " + exited.lastLine());
    }

    /** Sends SIGKILL without waiting for the exit. */
    public synchronized void beginKill() {
        allowExit();
        process.ifPresent(last -> last.process().destroyForcibly());
    }

    /** Sends SIGKILL and prevents restarts. */
    synchronized void beginFinalKill() {
        closed = true;
        beginKill();
    }

    /** Sends SIGKILL and waits for the exit. */
    public void kill() {
        beginKill();
        awaitExit(KILL_TIMEOUT);
    }

    /** Shuts the process down gracefully and returns whether it exited in time. */
    public boolean stop() {
        allowExit();
        signal(Signals.Signal.TERM);
        boolean inTime = awaitExit(STOP_TIMEOUT);
        kill();
        return inTime;
    }

    public SlowSyncs delaySyncs(Duration delay) {
        return new SlowSyncs(process.orElseThrow().process().pid(), delay);
    }

    public void pause() {
        signal(Signals.Signal.STOP);
    }

    public void resume() {
        signal(Signals.Signal.CONT);
    }

    /** Allows the process to exit without causing a violation. */
    public synchronized void allowExit() {
        exitAllowed = true;
    }

    /** Ends the period in which an exit is allowed. The process is restarted if it has exited or does so shortly. */
    public synchronized void restartAfterAllowedExit() {
        exitAllowed = false;
        exitAllowedUntilNanos = System.nanoTime() + EXIT_TIMEOUT.toNanos();
        start();
    }

    private void signal(Signals.Signal signal) {
        process.ifPresent(running -> running.signal(signal));
    }

    private boolean awaitExit(Duration timeout) {
        return process.map(last -> last.awaitExit(timeout)).orElse(true);
    }

    /** Deletes the data directory's contents. The process must be stopped. */
    public void loseDisk() {
        RunCleanup.deleteAllIn(data);
    }

    /** Deletes the records that the logs have handed to the operating system, but not synced. The process must be stopped. */
    public void losePower() {
        Unchecked.io(() -> {
            try (Stream<Path> files = Files.find(data, Integer.MAX_VALUE, (file, _) -> file.endsWith("log/unsynced"))) {
                for (Path file : files.toList()) {
                    Files.delete(file);
                }
            }
            return data;
        });
    }

    /** Copies the data directory while the process is suspended, like a volume snapshot. */
    public void snapshotDisk() {
        pause();
        try {
            RunCleanup.copyAllIn(data, Unchecked.io(() -> Files.createDirectories(directory.resolve(SNAPSHOT))));
        } finally {
            resume();
        }
    }

    /** Replaces the data directory with the snapshot and deletes the snapshot. The process must be stopped. */
    public void restoreDisk() {
        loseDisk();
        RunCleanup.copyAllIn(directory.resolve(SNAPSHOT), data);
        RunCleanup.deleteAllIn(directory.resolve(SNAPSHOT));
    }
}
