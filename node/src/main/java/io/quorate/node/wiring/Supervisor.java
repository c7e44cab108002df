package io.quorate.node.wiring;

import io.quorate.platform.failure.StartupException;
import io.quorate.platform.files.IoErrors;
import io.quorate.platform.threads.Pause;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a controller or one loop of a worker running. After a failure, it starts a new instance at once if the failed one has
 * removed the cause, or as soon as a full disk has space again. It reports any other failure. Thread-safe.
 */
public final class Supervisor<T extends Supervisor.Instance> implements Service {
    private static final Logger LOG = LoggerFactory.getLogger(Supervisor.class);

    /** Enough for everything that a node writes during startup. */
    private static final long MIN_FREE_BYTES = 32L << 20;

    private static final long POLL_MILLIS = 500;

    /** One run. Its methods block for a limited time, and are never called on an event loop. */
    public interface Instance {
        void stop();

        /** Stops immediately, as in a crash. */
        void abort();

        /** Stops after a failure, and returns whether a new instance can start at once. */
        boolean recover(Failure failure) throws StartupException;
    }

    /** Starts an instance, which may report failures on any thread. */
    public interface Starter<T> {
        T start(Consumer<Failure> onFailure) throws StartupException;
    }

    private final String id;
    private final LongSupplier freeBytes;
    private final Starter<T> starter;
    private final Consumer<String> onExit;
    private volatile Optional<T> instance = Optional.empty();

    /** Also true while a restart is pending. */
    private volatile boolean isRunning;

    /** Counts the starts, so that a late report of an earlier instance does not end the current one. */
    private int starts;

    /** @param onExit receives what happened and what to do. It must not wait for this supervisor. */
    public Supervisor(String id, Path dataDir, Starter<T> starter, Consumer<String> onExit) {
        this(id, () -> dataDir.toFile().getUsableSpace(), starter, onExit);
    }

    Supervisor(String id, LongSupplier freeBytes, Starter<T> starter, Consumer<String> onExit) {
        this.id = id;
        this.freeBytes = freeBytes;
        this.starter = starter;
        this.onExit = onExit;
    }

    public Optional<T> instance() {
        return instance;
    }

    @Override
    public synchronized void start() throws StartupException {
        int start = ++starts;
        // Uses another thread, because stopping waits for the event loop that reports the failure.
        instance = Optional.of(starter.start(
                failure -> Thread.ofVirtual().name("restart-" + id).start(() -> onFailure(start, failure))));
        isRunning = true;
    }

    private synchronized void onFailure(int start, Failure failure) {
        if (start != starts || instance.isEmpty()) {
            return;
        }
        T failed = instance.get();
        instance = Optional.empty();
        try {
            if (failed.recover(failure)) {
                start();
            } else if (failure instanceof Failure.Fatal(String message)
                    && (IoErrors.isDiskFull(message) || freeBytes.getAsLong() < MIN_FREE_BYTES)) {
                LOG.error("The disk of {} is full. {} will restart automatically when space is available", id, id);
                // Space may have been freed since the failure.
                long requiredBytes = Math.min(freeBytes.getAsLong(), MIN_FREE_BYTES) + MIN_FREE_BYTES;
                Thread.ofVirtual().name("restart-" + id).start(() -> awaitSpace(requiredBytes));
            } else {
                exit(failure.message());
            }
        } catch (StartupException e) {
            exit(String.valueOf(e.getMessage()));
        }
    }

    /** Whether a role that has failed on this disk has to wait for space. */
    public static boolean isFull(Path dataDir) {
        return dataDir.toFile().getUsableSpace() < MIN_FREE_BYTES;
    }

    private void exit(String message) {
        isRunning = false;
        onExit.accept(message);
    }

    private void awaitSpace(long requiredBytes) {
        boolean isPending = restartIfSpace(requiredBytes);
        while (isPending && Pause.millis(POLL_MILLIS)) {
            isPending = restartIfSpace(requiredBytes);
        }
    }

    /** Returns whether the restart is still pending. */
    private synchronized boolean restartIfSpace(long requiredBytes) {
        try {
            if (isRunning && instance.isEmpty() && freeBytes.getAsLong() >= requiredBytes) {
                start();
            }
        } catch (StartupException e) {
            LOG.warn("Could not restart {} yet: {}", id, e.getMessage());
        }
        return isRunning && instance.isEmpty();
    }

    @Override
    public void stop() {
        end(Instance::stop);
    }

    public void abort() {
        end(Instance::abort);
    }

    private synchronized void end(Consumer<Instance> how) {
        instance.ifPresent(how);
        instance = Optional.empty();
        isRunning = false;
    }

    @Override
    public boolean isRunning() {
        return isRunning;
    }
}
