package io.quorate.acceptance.harness;

import io.quorate.node.cluster.NodeProcess;
import io.quorate.node.cluster.Signals;
import io.quorate.node.cluster.Signals.Signal;
import io.quorate.platform.failure.CommandFailedException;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** A process that writes its output to a log file. Thread-safe. */
public final class ChildProcess implements AutoCloseable {
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    private final String name;
    private final Process process;
    private final Path log;
    private final NodeProcess identity;

    /** Starts the process with this JVM as its JAVA_HOME, and appends its output to the log. */
    public ChildProcess(String name, ProcessBuilder builder, Path log) {
        this.name = name;
        this.log = log;
        builder.redirectErrorStream(true)
                .redirectInput(new File("/dev/null"))
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        this.process = Unchecked.io(builder::start);
        long startMillis =
                process.info().startInstant().map(Instant::toEpochMilli).orElse(0L);
        this.identity = new NodeProcess(process.pid(), startMillis, builder.command());
    }

    public Process process() {
        return process;
    }

    /** Returns what identifies the process even after its PID has been reused. */
    public NodeProcess identity() {
        return identity;
    }

    /** Sends a signal, unless the process has exited. */
    public void signal(Signal signal) {
        try {
            Signals.send(identity, signal);
        } catch (CommandFailedException notSent) {
            if (!awaitExit(STOP_TIMEOUT)) {
                throw new IllegalStateException(name + " did not get SIG" + signal, notSent);
            }
        }
    }

    /** Returns whether the process exited within the timeout. */
    public boolean awaitExit(Duration timeout) {
        try {
            return process.waitFor(timeout);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /**
     * Waits until the process is ready.
     *
     * @throws IllegalStateException if it exits or the timeout expires
     */
    public void await(Duration timeout, BooleanSupplier ready) {
        await(timeout, POLL_INTERVAL, ready);
    }

    public void await(Duration timeout, Duration interval, BooleanSupplier ready) {
        if (!Polling.value(timeout, interval, ready::getAsBoolean, isReady -> isReady || !process.isAlive())) {
            String state = process.isAlive() ? "is not ready after " + timeout.toSeconds() + " s" : "exited";
            throw new IllegalStateException("%s %s: %s".formatted(name, state, lastLine()));
        }
    }

    /** Waits for a successful exit, and throws {@link IllegalStateException} otherwise. */
    public void awaitSuccess(Duration timeout) {
        if (!awaitExit(timeout) || process.exitValue() != 0) {
            throw new IllegalStateException("%s failed: %s".formatted(name, lastLine()));
        }
    }

    public Path directory() {
        return log.resolveSibling("");
    }

    public String output() {
        try {
            return new String(Files.readAllBytes(log), StandardCharsets.UTF_8);
        } catch (IOException unreadable) {
            return "";
        }
    }

    public String lastLine() {
        return output().lines().filter(line -> !line.isBlank()).reduce("nothing", (before, line) -> line);
    }

    /** Returns the process, followed by its current descendants. */
    public List<ProcessHandle> processes() {
        return Stream.concat(Stream.of(process.toHandle()), process.descendants())
                .toList();
    }

    /** Shuts the process down gracefully, or forcibly after a timeout, and then kills any remaining descendants. */
    @Override
    public void close() {
        List<ProcessHandle> own = processes();
        process.destroy();
        awaitExit(STOP_TIMEOUT);
        own.forEach(ProcessHandle::destroyForcibly);
    }
}
