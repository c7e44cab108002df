package io.quorate.node;

import io.quorate.core.message.KeyCounts;
import io.quorate.node.telemetry.Telemetry;
import io.quorate.node.wiring.Release;
import io.quorate.node.wiring.worker.WorkerOptions;
import io.quorate.platform.failure.StartupException;
import io.quorate.platform.net.LocalSockets;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;

/**
 * The loops of {@code quorate worker}, which start, stop and fail together. A loop without a data directory starts only once the
 * cluster's feature level allows it, so a worker that can still be rolled back has all its data in the first loop.
 */
public final class WorkerProcess implements Node {
    private final List<WorkerOptions> options;
    private final NodeListener listener;
    private final List<EmbeddedWorker> loops = new ArrayList<>();
    private boolean stopped;

    public WorkerProcess(Vertx vertx, List<WorkerOptions> options, NodeListener listener) {
        this.options = options;
        this.listener = listener;
        Telemetry telemetry = new Telemetry(Release.SOFTWARE);
        for (WorkerOptions loop : options) {
            loops.add(new EmbeddedWorker(
                    vertx,
                    loop,
                    options.size() == 1 ? telemetry : telemetry.ofLoop(loops.size() + 1),
                    (_, message) -> exit(message)));
        }
    }

    /** The loop that has the ID and the addresses of the worker. */
    public EmbeddedWorker first() {
        return loops.getFirst();
    }

    /** Counts the databases of a cluster that has only this worker, with all acknowledged writes; empty if that is not possible now. */
    public Optional<List<KeyCounts>> countDatabases() {
        loops.forEach(EmbeddedWorker::flush);
        return first().countDatabases();
    }

    @Override
    public String id() {
        return first().id();
    }

    @Override
    public synchronized void start() throws StartupException {
        List<EmbeddedWorker> existing = new ArrayList<>();
        List<EmbeddedWorker> added = new ArrayList<>();
        for (int index = 1; index < loops.size(); index++) {
            checkPeerPort(options.get(index));
            (Files.exists(options.get(index).directory().root()) ? existing : added).add(loops.get(index));
        }
        first().start();
        try {
            startAll(existing);
        } catch (StartupException e) {
            stop();
            throw e;
        }
        var _ = options.getFirst().process().mayAddLoops().thenRunAsync(() -> add(added), Thread::startVirtualThread);
    }

    /** Otherwise a port in use could go unnoticed until the feature level rises, and then stop all workers at once. */
    private static void checkPeerPort(WorkerOptions loop) throws StartupException {
        if (LocalSockets.PROCESS.isEnabled()) {
            return;
        }
        try (ServerSocket socket = new ServerSocket()) {
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(loop.host(), loop.peerPort()));
        } catch (IOException e) {
            throw new StartupException(
                    "Cannot listen for peers on " + loop.host() + ":" + loop.peerPort() + ": " + e.getMessage()
                            + ". Set PEER_PORT to the first of "
                            + loop.process().loops() + " free ports, one for each loop.",
                    e);
        }
    }

    private synchronized void add(List<EmbeddedWorker> added) {
        try {
            if (!stopped) {
                startAll(added);
            }
        } catch (StartupException e) {
            exit(String.valueOf(e.getMessage()));
        }
    }

    private static void startAll(List<EmbeddedWorker> loops) throws StartupException {
        Queue<Exception> failures = new ConcurrentLinkedQueue<>();
        inParallel(loops, loop -> {
            try {
                loop.start();
            } catch (StartupException | RuntimeException e) {
                failures.add(e);
            }
        });
        if (!failures.isEmpty()) {
            throw new StartupException(String.valueOf(failures.element().getMessage()), failures.element());
        }
    }

    private static void inParallel(List<EmbeddedWorker> loops, Consumer<EmbeddedWorker> action) {
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            loops.forEach(loop -> threads.execute(() -> action.accept(loop)));
        }
    }

    /** Uses another thread, because a loop that reports its exit holds its own lock. */
    private void exit(String message) {
        Thread.startVirtualThread(() -> {
            stop();
            listener.exited(this, message);
        });
    }

    @Override
    public synchronized void stop() {
        stopped = true;
        inParallel(loops, EmbeddedWorker::stop);
    }

    @Override
    public boolean isRunning() {
        return first().isRunning();
    }
}
