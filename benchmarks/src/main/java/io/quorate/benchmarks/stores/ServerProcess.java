package io.quorate.benchmarks.stores;

import io.quorate.cli.Pause;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** A server process started by the benchmark, and its descendants. */
final class ServerProcess implements AutoCloseable {
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(30);
    private static final long POLL_MILLIS = 50;

    private final String name;
    private final Process process;
    private final Path log;

    /**
     * Starts a server.
     *
     * @param directory an existing working directory, which receives the output as {@code NAME.log}
     */
    ServerProcess(String name, Path directory, List<String> command) {
        this.name = name;
        this.log = directory.resolve(name + ".log");
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectInput(new File("/dev/null"))
                .redirectOutput(log.toFile());
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        try {
            this.process = builder.start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Waits until the server is ready.
     *
     * @throws IllegalStateException if it exits or the timeout expires
     */
    void await(Duration timeout, BooleanSupplier ready) {
        long deadlineNanos = System.nanoTime() + timeout.toNanos();
        while (!ready.getAsBoolean()) {
            if (!process.isAlive()) {
                throw new IllegalStateException("%s exited: %s".formatted(name, lastLine()));
            }
            if (System.nanoTime() - deadlineNanos > 0 || !Pause.millis(POLL_MILLIS)) {
                throw new IllegalStateException(
                        "%s is not ready after %d s: %s".formatted(name, timeout.toSeconds(), lastLine()));
            }
        }
    }

    /** Waits for a successful exit, and throws {@link IllegalStateException} otherwise. */
    void awaitSuccess(Duration timeout) {
        process.onExit()
                .completeOnTimeout(process, timeout.toMillis(), TimeUnit.MILLISECONDS)
                .join();
        if (process.isAlive() || process.exitValue() != 0) {
            throw new IllegalStateException("%s failed: %s".formatted(name, lastLine()));
        }
    }

    Path directory() {
        return log.resolveSibling("");
    }

    String output() {
        try {
            return Files.readString(log, StandardCharsets.UTF_8);
        } catch (IOException unreadable) {
            return "";
        }
    }

    private String lastLine() {
        return output().lines().filter(line -> !line.isBlank()).reduce("nothing", (before, line) -> line);
    }

    /** Returns the process, followed by its current descendants. */
    List<ProcessHandle> processes() {
        return Stream.concat(Stream.of(process.toHandle()), process.descendants())
                .toList();
    }

    /** Shuts the server down gracefully, or forcibly after a timeout, and then kills any remaining descendants. */
    @Override
    public void close() {
        List<ProcessHandle> own = processes();
        process.destroy();
        try {
            if (!process.waitFor(STOP_TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
                process.destroyForcibly();
            }
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
        }
        own.forEach(ProcessHandle::destroyForcibly);
    }
}
