package io.quorate.node;

import io.quorate.core.cluster.LoopId;
import io.quorate.core.cluster.RedisConfig;
import io.quorate.core.message.KeyCounts;
import io.quorate.node.telemetry.Telemetry;
import io.quorate.node.wiring.Release;
import io.quorate.node.wiring.stats.WorkerInstrumentation;
import io.quorate.node.wiring.stats.WorkerMeters;
import io.quorate.node.wiring.stats.WorkerStats;
import io.quorate.node.wiring.worker.RedisParameters;
import io.quorate.node.wiring.worker.WorkerFailure;
import io.quorate.node.wiring.worker.WorkerNode;
import io.quorate.node.wiring.worker.WorkerOptions;
import io.quorate.platform.failure.StartupException;
import io.quorate.resp.LoaderConnection;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A worker in this process. If its disk turns out to be stale, it restarts with an empty one; after a full disk, it
 * restarts when space is available.
 */
public final class EmbeddedWorker implements Node {
    private static final Logger LOG = LoggerFactory.getLogger(EmbeddedWorker.class);
    private static final long CHECK_TIMEOUT_SECONDS = 2;
    private static final long PARAMETERS_TIMEOUT_SECONDS = 30;
    private static final long FLUSH_TIMEOUT_MINUTES = 10;
    private static final long LOADER_TIMEOUT_SECONDS = 60;

    private final Vertx vertx;
    private final WorkerOptions options;
    private final NodeListener listener;
    private final DiskFullRestart restart;
    private final Telemetry telemetry;
    private volatile @Nullable WorkerNode node;

    public EmbeddedWorker(Vertx vertx, WorkerOptions options, NodeListener listener) {
        this(vertx, options, new Telemetry(Release.SOFTWARE), listener);
    }

    EmbeddedWorker(Vertx vertx, WorkerOptions options, Telemetry telemetry, NodeListener listener) {
        this.telemetry = telemetry;
        this.vertx = vertx;
        this.options = options;
        this.listener = listener;
        this.restart = DiskFullRestart.on(options.directory().root());
        WorkerMeters.bind(telemetry, this::stats);
        if (options.id().map(LoopId::isFirst).orElse(true)) {
            options.tls().ifPresent(encryption -> telemetry.certificate(encryption::expiresAt));
            telemetry.open(this::isOpen);
            options.process()
                    .snapshots()
                    .snapshots()
                    .ifPresent(node -> telemetry.snapshots(
                            () -> node.status().lastSave(), () -> node.status().failures()));
        }
    }

    private boolean isOpen() {
        WorkerNode running = node;
        return running != null && running.isOpen();
    }

    private WorkerInstrumentation instrumentation() {
        return new WorkerInstrumentation(telemetry::scrape, telemetry::recordRequest, telemetry::recordCommand);
    }

    private WorkerStats stats() {
        WorkerNode running = node;
        return running == null ? WorkerStats.NONE : running.stats();
    }

    @Override
    public String id() {
        WorkerNode running = node;
        return running == null ? options.id().map(LoopId::toString).orElse("worker") : running.id();
    }

    @Override
    public synchronized void start() throws StartupException {
        AtomicBoolean once = new AtomicBoolean();
        node = WorkerNode.start(vertx, options, instrumentation(), failure -> {
            if (once.compareAndSet(false, true)) {
                // Runs on another thread, because stopping waits for the event loop that reported the exit.
                Thread.ofVirtual().name("worker-exit").start(() -> onExit(failure));
            }
        });
        restart.cancel();
    }

    private synchronized void restartIfPending() throws StartupException {
        if (restart.isPending()) {
            start();
        }
    }

    private synchronized void onExit(WorkerFailure failure) {
        WorkerNode running = node;
        if (running == null) {
            return;
        }
        switch (failure) {
            case WorkerFailure.Rejected rejected -> {
                running.abort();
                reportExit(rejected.message());
            }
            case WorkerFailure.Fatal fatal -> {
                running.abort();
                if (fatal.isRestartable()) {
                    restartNow();
                } else if (restart.isDiskFull(fatal.message())) {
                    node = null;
                    restart.schedule(running.id(), this::restartIfPending);
                } else {
                    reportExit(fatal.message());
                }
            }
            case WorkerFailure.StaleDisk staleDisk -> restartWithEmptyDisk(running, staleDisk);
        }
    }

    private void restartNow() {
        try {
            start();
        } catch (StartupException e) {
            reportExit(String.valueOf(e.getMessage()));
        }
    }

    private void reportExit(String line) {
        node = null;
        listener.exited(this, line);
    }

    private void restartWithEmptyDisk(WorkerNode running, WorkerFailure.StaleDisk staleDisk) {
        LOG.warn("{} Quarantining the stale data and restarting with an empty data directory", staleDisk.message());
        try {
            running.quarantineDisk();
            restartNow();
        } catch (IOException e) {
            reportExit("Could not quarantine the stale data in "
                    + options.directory().root() + " (" + e.getMessage()
                    + "). Move the directory away and restart the worker.");
        }
    }

    @Override
    public synchronized void stop() {
        restart.cancel();
        WorkerNode running = node;
        if (running != null) {
            running.stop();
            node = null;
        }
    }

    /** Stops the worker immediately, without transferring leadership. */
    public synchronized void abort() {
        restart.cancel();
        Optional.ofNullable(node).ifPresent(WorkerNode::abort);
        node = null;
    }

    @Override
    public boolean isRunning() {
        return node != null || restart.isPending();
    }

    /** Returns the conditions for serving clients that do not hold yet. */
    public List<String> unmetChecks() {
        WorkerNode running = node;
        List<String> stopped = List.of("worker is running");
        return running == null
                ? stopped
                : running.unmetChecks()
                        .completeOnTimeout(stopped, CHECK_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                        .join();
    }

    /** Whether the worker knows enough of its cluster to route requests. */
    public boolean canRoute() {
        WorkerNode running = node;
        return running != null
                && running.canRoute()
                        .completeOnTimeout(false, CHECK_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                        .join();
    }

    /** Connects the loader of the node's gate; empty if the worker is not running, or Redis is disabled. */
    public Optional<LoaderConnection> connectLoader() {
        WorkerNode running = node;
        return running == null
                ? Optional.empty()
                : running.connectLoader()
                        .completeOnTimeout(Optional.empty(), LOADER_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                        .join();
    }

    /** Blocks until the store has all that has been applied, so that a count includes the pages. */
    void flush() {
        WorkerNode running = node;
        if (running != null) {
            running.flush(TimeUnit.MINUTES.toNanos(FLUSH_TIMEOUT_MINUTES));
        }
    }

    /** Returns the Redis settings that the worker knows; empty if it is not running. */
    public Optional<RedisConfig> redisConfig() {
        return Optional.ofNullable(node).map(WorkerNode::redisConfig);
    }

    /** Counts the databases of the cluster; empty if that is not possible now. */
    Optional<List<KeyCounts>> countDatabases() {
        WorkerNode running = node;
        return running == null
                ? Optional.empty()
                : running.countDatabases()
                        .completeOnTimeout(Optional.empty(), LOADER_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                        .join();
    }

    /** Changes the Redis parameters of the cluster, and returns their values. After a failure, it may be repeated. */
    public RedisParameters.Values apply(RedisParameters.Values change) throws IOException {
        WorkerNode running = node;
        if (running == null) {
            throw new IOException("the worker is not running");
        }
        try {
            return running.redisParameters()
                    .apply(change)
                    .orTimeout(PARAMETERS_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                    .join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof IOException failure ? failure : new IOException("timeout", e);
        }
    }

    /** Returns the advertised address, or an empty string while the worker is not running. */
    public String httpAddress() {
        WorkerNode running = node;
        return running == null ? "" : running.httpAddress();
    }

    /** Returns the host and port for Redis clients, if the worker is listening for them. */
    public Optional<String> redisAddress() {
        WorkerNode running = node;
        return running == null ? Optional.empty() : running.redisAddress();
    }
}
