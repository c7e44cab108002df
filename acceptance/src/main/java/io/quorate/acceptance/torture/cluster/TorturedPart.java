package io.quorate.acceptance.torture.cluster;

import io.quorate.acceptance.torture.machine.Leftovers;
import io.quorate.cli.CommandFailedException;
import io.quorate.cli.cluster.NodeProcess;
import io.quorate.cli.cluster.Signals;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/** A controller or worker process. This class signals only the process that it started. */
public final class TorturedPart {
    private static final Duration STOP_LIMIT = Duration.ofSeconds(20);
    private static final Duration KILL_LIMIT = Duration.ofSeconds(10);
    /** The time that a failing process has to close its resources and exit. */
    private static final Duration ENDING_LIMIT = Duration.ofSeconds(15);

    private static final String SNAPSHOT = "snapshot";
    private static final JsonMapper MAPPER = new JsonMapper();

    private final String id;
    private final Path folder;
    private final Path data;
    private final List<String> command;
    private final Consumer<String> endedByItself;
    private @Nullable Process process;
    private boolean endWanted;
    private boolean endExcused;
    private long excusedUntilNanos;
    private boolean over;

    /**
     * @param folder the directory for the log and {@code process.json}
     * @param data the data directory
     * @param command must exec the node, so that the process ID is the node's
     * @param endedByItself called when the process exits unexpectedly
     */
    TorturedPart(String id, Path folder, Path data, List<String> command, Consumer<String> endedByItself) {
        this.id = id;
        this.folder = folder;
        this.data = data;
        this.command = List.copyOf(command);
        this.endedByItself = endedByItself;
    }

    public String id() {
        return id;
    }

    boolean isWorker() {
        return id.startsWith("w");
    }

    /** Starts the process unless it is running. */
    public synchronized void start() {
        if (over || isRunning()) {
            return;
        }
        try {
            Files.createDirectories(folder);
            Process started = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectInput(new File("/dev/null"))
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(log().toFile()))
                    .start();
            process = started;
            endWanted = false;
            endExcused = false;
            excusedUntilNanos = System.nanoTime();
            Files.writeString(folder.resolve("process.json"), MAPPER.writeValueAsString(named(started)) + "\n");
            var _ = started.onExit().thenAccept(this::ended);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private NodeProcess named(Process started) {
        long startMillis = started.info()
                .startInstant()
                .map(java.time.Instant::toEpochMilli)
                .orElse(0L);
        return new NodeProcess(started.pid(), startMillis, command);
    }

    private void ended(Process which) {
        synchronized (this) {
            if (endWanted || endExcused || !which.equals(process)) {
                return;
            }
            if (System.nanoTime() - excusedUntilNanos < 0) {
                start();
                return;
            }
            // Report the exit only once.
            endWanted = true;
        }
        endedByItself.accept(
                id + " exited unexpectedly with code " + which.exitValue() + "; last log line: " + lastLine());
    }

    synchronized boolean isRunning() {
        Process current = process;
        return current != null && current.isAlive();
    }

    /** Sends SIGKILL without waiting for the exit. */
    synchronized void beginKill() {
        Process current = process;
        if (current != null) {
            endWanted = true;
            current.destroyForcibly();
        }
    }

    /** Sends SIGKILL and prevents restarts. */
    synchronized void beginEnd() {
        over = true;
        beginKill();
    }

    /** Sends SIGKILL and waits for the exit. */
    public void kill() {
        beginKill();
        awaitEnd(KILL_LIMIT);
    }

    /** Shuts the process down gracefully and returns whether it exited in time. */
    public boolean stop() {
        Optional<NodeProcess> running = current();
        synchronized (this) {
            endWanted = true;
        }
        running.ifPresent(each -> signal(each, Signals.Signal.TERM));
        boolean inTime = awaitEnd(STOP_LIMIT);
        kill();
        return inTime;
    }

    public void pause() {
        current().ifPresent(each -> signal(each, Signals.Signal.STOP));
    }

    public void resume() {
        current().ifPresent(each -> signal(each, Signals.Signal.CONT));
    }

    /** Allows the process to exit without causing a violation. */
    public synchronized void excuseEnd() {
        endExcused = true;
    }

    /** Ends the period in which an exit is allowed. The process is restarted if it has exited or does so shortly. */
    public synchronized void startAfterExcuse() {
        endExcused = false;
        excusedUntilNanos = System.nanoTime() + ENDING_LIMIT.toNanos();
        start();
    }

    private synchronized Optional<NodeProcess> current() {
        Process running = process;
        return running != null && running.isAlive() ? Optional.of(named(running)) : Optional.empty();
    }

    private static void signal(NodeProcess process, Signals.Signal signal) {
        try {
            Signals.send(process, signal);
        } catch (CommandFailedException ended) {
            // The process has already exited, which the caller will notice.
        }
    }

    private boolean awaitEnd(Duration limit) {
        Process current;
        synchronized (this) {
            current = process;
        }
        try {
            return current == null || current.waitFor(limit);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Deletes the data directory's contents. The process must be stopped. */
    public void loseDisk() {
        try {
            Leftovers.deleteAllIn(data);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Copies the data directory while the process is suspended, like a volume snapshot. */
    public void snapshotDisk() {
        pause();
        try {
            Leftovers.copyAllIn(data, Files.createDirectories(folder.resolve(SNAPSHOT)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            resume();
        }
    }

    /** Replaces the data directory with the snapshot and deletes the snapshot. The process must be stopped. */
    public void restoreDisk() {
        loseDisk();
        try {
            Leftovers.copyAllIn(folder.resolve(SNAPSHOT), data);
            Leftovers.deleteAllIn(folder.resolve(SNAPSHOT));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Path log() {
        return folder.resolve("log.txt");
    }

    private String lastLine() {
        try {
            List<String> lines = Files.readString(log(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank())
                    .toList();
            return lines.isEmpty() ? "nothing" : lines.getLast();
        } catch (IOException unreadable) {
            return "(unreadable)";
        }
    }
}
