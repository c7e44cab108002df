package io.quorate.benchmarks.stores;

import io.quorate.acceptance.harness.ChildProcess;
import io.quorate.acceptance.harness.Unchecked;
import io.quorate.acceptance.torture.machine.RunCleanup;
import io.quorate.benchmarks.wire.Content;
import io.quorate.cli.command.ShutdownHook;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The directory, ports and processes of a benchmark run. They are cleaned up even if the run is interrupted.
 * Thread-safe, except for the ports.
 */
public final class Workspace implements AutoCloseable {
    private static final String JAVA_OPTIONS = "QUORATE_JAVA_OPTS";

    private final Path directory;
    private final Content content;
    private final int keys;
    private final SyncLatency syncLatency;
    private final Map<String, String> environment = new HashMap<>();
    private final Ports ports = new Ports();
    private final List<ChildProcess> started = new ArrayList<>();
    private final ShutdownHook shutdownHook;
    private boolean cleanedUp;

    /**
     * @param directory the directory for data and logs, on a real disk; deleted on close
     * @param keys the number of keys to fill each store with
     * @param syncLatency applies to every process that is started here
     */
    public Workspace(Path directory, Content content, int keys, SyncLatency syncLatency) {
        this.directory = directory;
        this.content = content;
        this.keys = keys;
        this.shutdownHook = ShutdownHook.beforeExit(this::cleanUp);
        this.syncLatency = syncLatency;
        environment.putAll(Unchecked.io(() -> syncLatency.environment(directory)));
    }

    public Path directory() {
        return directory;
    }

    public Content content() {
        return content;
    }

    public int keys() {
        return keys;
    }

    SyncLatency syncLatency() {
        return syncLatency;
    }

    /** Applies to the servers that are started from now on. */
    synchronized void disableAotCache() {
        environment.put(JAVA_OPTIONS, "-XX:AOTMode=off " + System.getenv().getOrDefault(JAVA_OPTIONS, ""));
    }

    Ports ports() {
        return ports;
    }

    /** Starts a server in a new subdirectory. */
    synchronized ChildProcess start(String name, List<String> command) {
        if (cleanedUp) {
            throw new IllegalStateException("Interrupted.");
        }
        Path own = Unchecked.io(() -> Files.createDirectory(directory.resolve(started.size() + "-" + name)));
        ProcessBuilder builder = new ProcessBuilder(command).directory(own.toFile());
        builder.environment().putAll(environment);
        ChildProcess process = new ChildProcess(name, builder, own.resolve(name + ".log"));
        started.add(process);
        return process;
    }

    /** Stops all servers and deletes their files. */
    private synchronized void cleanUp() {
        if (cleanedUp) {
            return;
        }
        cleanedUp = true;
        started.forEach(ChildProcess::close);
        RunCleanup.deleteAllIn(directory);
        Unchecked.io(() -> Files.deleteIfExists(directory));
    }

    @Override
    public void close() {
        cleanUp();
        shutdownHook.close();
    }
}
