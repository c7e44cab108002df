package io.quorate.test;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Deque;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** A {@code quorate test-host} process. It runs one node at a time and is reused by later clusters. */
final class Host {
    private static final long REPLY_TIMEOUT_SECONDS = 60;
    private static final String DONE = "done";
    private static final String REFUSED = "refused ";
    private static final Set<Host> ALL = ConcurrentHashMap.newKeySet();
    private static final Map<String, Deque<Host>> IDLE = new ConcurrentHashMap<>();

    private final String role;
    private final Process process;
    private final Path log;
    private final BlockingQueue<String> replies = new LinkedBlockingQueue<>();
    private int pendingReplies;

    private Host(String role) throws IOException {
        this.role = role;
        this.log = Files.createTempFile(Installation.directory(), role, ".log");
        ProcessBuilder builder =
                new ProcessBuilder(Installation.program().toString(), "test-host").redirectError(log.toFile());
        // The Java agents and options of the test JVM must not apply to this one.
        builder.environment().remove("JAVA_TOOL_OPTIONS");
        this.process = builder.start();
        ALL.add(this);
        Thread listener = new Thread(this::listen, "quorate-test");
        listener.setDaemon(true);
        listener.start();
    }

    /** Returns an idle host that has run this role before, or a new host. */
    static Host take(String role) {
        Host pooled = idle(role).poll();
        return pooled == null ? launch(role) : pooled;
    }

    private static Host launch(String role) {
        try {
            return new Host(role);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Deque<Host> idle(String role) {
        return IDLE.computeIfAbsent(role, any -> new ConcurrentLinkedDeque<>());
    }

    private void listen() {
        try (BufferedReader lines = process.inputReader(StandardCharsets.UTF_8)) {
            lines.lines()
                    .filter(line -> line.equals(DONE) || line.startsWith(REFUSED))
                    .forEach(replies::add);
            replies.add(REFUSED + "The process exited: " + log());
        } catch (IOException | UncheckedIOException closed) {
            replies.add(REFUSED + closed);
        }
    }

    /** Sends a command without waiting for it. */
    Host send(String... arguments) {
        pendingReplies++;
        try {
            process.outputWriter(StandardCharsets.UTF_8)
                    .append(String.join("\t", arguments))
                    .append('\n')
                    .flush();
        } catch (IOException ended) { // The listener thread reports the exit.
        }
        return this;
    }

    /** Waits until all commands are done. */
    void await() {
        try {
            for (; pendingReplies > 0; pendingReplies--) {
                String response = replies.poll(REPLY_TIMEOUT_SECONDS, TimeUnit.SECONDS);
                if (!DONE.equals(response)) {
                    kill();
                    throw new IllegalStateException(
                            response == null
                                    ? "A " + role + " is not responding: " + log()
                                    : response.substring(REFUSED.length()));
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    String log() {
        try {
            return Files.readString(log);
        } catch (IOException e) {
            return e.toString();
        }
    }

    void signal(String name) {
        Installation.run("sh", "-c", "kill -" + name + " " + process.pid());
    }

    void kill() {
        process.destroyForcibly().onExit().join();
        ALL.remove(this);
    }

    static void killAll() {
        ALL.forEach(Host::kill);
    }

    /** Returns the host to the pool, unless it has failed. */
    void release() {
        try {
            if (process.isAlive()) {
                await();
                idle(role).addFirst(this);
            }
        } catch (IllegalStateException broken) {
            kill();
        }
    }
}
