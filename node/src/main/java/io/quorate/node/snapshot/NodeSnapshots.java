package io.quorate.node.snapshot;

import io.quorate.node.wiring.worker.WorkerOptions;
import io.quorate.platform.failure.FileFailure;
import io.quorate.platform.threads.Pause;
import io.quorate.resp.execution.SnapshotLink;
import io.quorate.resp.execution.Snapshots;
import io.quorate.transfer.admin.RequestFailedException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a node's RDB file current, or removes its name (ADR 126). One thread writes all snapshots: those that clients
 * request at full speed, and those of save points paced, and only while no client waits. Thread-safe.
 */
public final class NodeSnapshots implements Snapshots {
    private static final Logger LOG = LoggerFactory.getLogger(NodeSnapshots.class);
    private static final long TICK_MILLIS = 1_000;
    private static final int MAX_TRANSFERS = 4;

    /** Docker kills a container 10 s after its signal. */
    private static final Duration SHUTDOWN_LIMIT = Duration.ofSeconds(7);

    /** Writes that were in flight when the clients were stopped may need another. */
    private static final int MAX_FINAL_SAVES = 3;

    /** What is written between two checks of the free space: a page of keys, or of elements from several collections. */
    private static final long MARGIN_BYTES = 16 << 20;

    private enum Cause {
        SAVE,
        BGSAVE,
        SAVE_POINT,
        SHUTDOWN
    }

    private final SnapshotLink link;
    private final SnapshotFile file;
    private final RedisDirectory directory;
    private final Path dataDirectory;
    private final long reserveBytes;
    private final SnapshotWriter writer;
    private final SaveHistory history;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("snapshot").factory());
    private final AtomicInteger requestedSaves = new AtomicInteger();
    private final Semaphore transfers = new Semaphore(MAX_TRANSFERS);
    private final AtomicBoolean isTicking = new AtomicBoolean();
    private final AtomicBoolean isStopping = new AtomicBoolean();
    private volatile SavePoints points;
    private volatile AtShutdown atShutdown = AtShutdown.DEFAULT;
    private volatile boolean isOpen;

    /** Whether the file stays if it has this node's changes. In a cluster, the other nodes continue to write. */
    private volatile boolean outlastsShutdown = true;

    private String lastFailure = "";

    /** Whether the shutdown has been recorded. Others may change the directory from then on. */
    private boolean hasLeft;

    /** The save that has been requested and has not begun. Further requests share it. */
    private @Nullable CompletableFuture<Optional<String>> next;

    /** @param reserveBytes the free space below which the node refuses writes */
    NodeSnapshots(SnapshotLink link, SnapshotFile file, Path dataDirectory, long reserveBytes) {
        this.link = link;
        this.file = file;
        this.directory = new RedisDirectory(file.files());
        this.dataDirectory = dataDirectory;
        this.reserveBytes = reserveBytes;
        this.points = SavePoints.parse("");
        this.writer = new SnapshotWriter(link, file.path());
        this.history = new SaveHistory(InstantSource.system(), link::changes);
    }

    /** Gives a worker that has not started yet the snapshots of its node. */
    public static NodeSnapshots attach(WorkerOptions worker, SnapshotFile file) {
        SnapshotLink link = worker.process().snapshots();
        NodeSnapshots snapshots = new NodeSnapshots(
                link, file, worker.directory().root(), worker.config().diskReserveBytes());
        link.attach(snapshots);
        return snapshots;
    }

    /** Call it once the node has all its data, and before it serves a write. */
    public void open() {
        writer.clean();
        refuseRedis(Files.exists(file.path()));
        try {
            if (file.origin() == SnapshotFile.Origin.NODE) {
                history.found(Files.getLastModifiedTime(file.path()).toInstant());
            }
            file.record(false);
        } catch (IOException failure) {
            LOG.warn("Cannot prepare {} for snapshots: {}", directory.files().directory(), FileFailure.reason(failure));
        }
        isOpen = true;
        tickIfNeeded();
    }

    private void refuseRedis(boolean hasSnapshot) {
        try {
            directory.refuseRedis(hasSnapshot);
        } catch (IOException failure) {
            LOG.warn("Cannot keep a Redis from starting in this directory: {}", FileFailure.reason(failure));
        }
    }

    private void tickIfNeeded() {
        if (isOpen && (!points.isEmpty() || history.hasFile()) && isTicking.compareAndSet(false, true)) {
            var _ = thread.scheduleWithFixedDelay(this::tick, TICK_MILLIS, TICK_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    private void tick() {
        Supplier<Optional<String>> yields = () -> Optional.of("a client waits for another")
                .filter(_ -> requestedSaves.get() > 0 || transfers.availablePermits() < MAX_TRANSFERS)
                .or(this::stopping);
        if (history.isDue(points) && yields.get().isEmpty()) {
            write(Cause.SAVE_POINT, yields);
        }
    }

    private Optional<String> stopping() {
        return Optional.of("the node is shutting down").filter(_ -> isStopping.get());
    }

    @Override
    public Status status() {
        return history.status(requestedSaves.get() > 0);
    }

    @Override
    public Map<String, String> parameters() {
        return Map.of(
                "dir",
                        directory
                                .files()
                                .directory()
                                .toAbsolutePath()
                                .normalize()
                                .toString(),
                "dbfilename", directory.files().dbFilename(),
                "save", points.toString());
    }

    @Override
    public void changeSavePoints(String text) {
        points = SavePoints.parse(text);
        tickIfNeeded();
    }

    @Override
    public void flushed() {
        history.flushed();
    }

    @Override
    public void atShutdown(AtShutdown choice) {
        atShutdown = choice;
    }

    @Override
    public CompletableFuture<Optional<String>> save() {
        return request(Cause.SAVE);
    }

    @Override
    public synchronized boolean saveInBackground() {
        if (requestedSaves.get() > 0) {
            return false;
        }
        var _ = request(Cause.BGSAVE);
        return true;
    }

    private synchronized CompletableFuture<Optional<String>> request(Cause cause) {
        if (next == null) {
            requestedSaves.incrementAndGet();
            next = CompletableFuture.supplyAsync(() -> runRequested(cause), thread);
        }
        return next;
    }

    private Optional<String> runRequested(Cause cause) {
        synchronized (this) {
            next = null;
        }
        try {
            return write(cause, this::stopping);
        } finally {
            requestedSaves.decrementAndGet();
        }
    }

    /** Replaces the file, and returns the reason of a failure. */
    private Optional<String> write(Cause cause, Supplier<Optional<String>> cancellation) {
        long startNanos = System.nanoTime();
        long changes = history.started();
        boolean isRequested = cause == Cause.SAVE || cause == Cause.BGSAVE;
        try {
            file.checkReplaceable(isRequested);
            SnapshotWriter.Cluster cluster = writer.write(
                    directory.format(), false, limits(cancellation, cause == Cause.SAVE_POINT), history::progressed);
            if (cause == Cause.BGSAVE) {
                awaitNextSecond();
            }
            if (cause != Cause.SHUTDOWN && Files.notExists(directory.files().manifest())) {
                refuseRedis(true);
            }
            file.install(writer.temporary, isRequested);
            LOG.info(
                    "Saved {} keys to {} in {} ms",
                    status().savedKeys(),
                    file.path(),
                    TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos));
            // A node counts only the changes of its own replicas.
            history.succeeded(cluster.map().processes() > cluster.map().replicas() ? changes - 1 : changes);
            lastFailure = "";
            deleteOutdated();
            tickIfNeeded();
            return Optional.empty();
        } catch (IOException | RuntimeException | OutOfMemoryError failure) {
            writer.clean();
            return Optional.of(failed(cause, reason(failure), cancellation.get().isPresent()));
        }
    }

    private void deleteOutdated() {
        Path outdated = file.path().resolveSibling(file.path().getFileName() + ".outdated");
        if (Files.exists(outdated) && !outdated.toFile().delete()) {
            LOG.warn("Cannot delete {}", outdated);
        }
    }

    /** A job waits until LASTSAVE, which is in seconds, has changed. */
    private void awaitNextSecond() {
        long millis = TimeUnit.SECONDS.toMillis(status().lastSave().getEpochSecond() + 1) - System.currentTimeMillis();
        Pause.millis(Math.clamp(millis, 0, TICK_MILLIS));
    }

    private static String reason(Throwable failure) {
        return failure instanceof IOException known ? FileFailure.reason(known) : failure.toString();
    }

    /** A job that does not look at the outcome must not copy the old file either. */
    private String failed(Cause cause, String reason, boolean isCancelled) {
        if (isCancelled && cause == Cause.SAVE_POINT) {
            history.cancelled();
            return reason;
        }
        if (cause != Cause.SAVE_POINT || !reason.equals(lastFailure)) {
            LOG.warn(
                    "Cannot save a snapshot to {}: {}. All writes are still in the node's own files.",
                    file.path(),
                    reason);
        }
        lastFailure = reason;
        if (!history.isCurrent()) {
            retire();
        }
        history.failed();
        return reason;
    }

    private void retire() {
        try {
            if (file.origin() == SnapshotFile.Origin.NODE) {
                file.retire();
                LOG.info("{} may lack recent writes, so it now has the suffix .outdated", file.path());
            }
        } catch (IOException failure) {
            // On a full disk, the file has its new name, and only the record is missing.
            if (Files.exists(file.path())) {
                LOG.error(
                        "{} lacks recent writes, and cannot be renamed: {}", file.path(), FileFailure.reason(failure));
                return;
            }
        }
        history.retired();
    }

    private SaveLimits limits(Supplier<Optional<String>> cancellation, boolean isPaced) {
        Path target = directory.files().directory();
        boolean sharesDisk =
                target.toFile().getTotalSpace() == dataDirectory.toFile().getTotalSpace();
        long keptBytes = sharesDisk ? reserveBytes + MARGIN_BYTES : 0;
        return new SaveLimits(cancellation, () -> target.toFile().getUsableSpace() - keptBytes, isPaced);
    }

    @Override
    public CompletableFuture<Optional<String>> send(boolean isFunctionsOnly, Sink sink) {
        if (!transfers.tryAcquire()) {
            return CompletableFuture.completedFuture(
                    Optional.of("the node is already sending " + MAX_TRANSFERS + " snapshots. Try again later"));
        }
        CompletableFuture<FileChannel> snapshot = new CompletableFuture<>();
        thread.execute(() -> writeUnnamed(isFunctionsOnly, snapshot));
        return CompletableFuture.supplyAsync(() -> SnapshotTransfer.send(snapshot, sink), Thread::startVirtualThread)
                .whenComplete((_, _) -> transfers.release());
    }

    private void writeUnnamed(boolean isFunctionsOnly, CompletableFuture<FileChannel> snapshot) {
        Supplier<Optional<String>> cancellation = () -> Optional.of("the client has left")
                .filter(_ -> snapshot.isDone())
                .or(this::stopping);
        try {
            writer.write(directory.format(), isFunctionsOnly, limits(cancellation, false), _ -> {});
            FileChannel opened = FileChannel.open(writer.temporary);
            writer.clean();
            if (!snapshot.complete(opened)) {
                opened.close();
            }
        } catch (IOException | RuntimeException | OutOfMemoryError failure) {
            LOG.warn("Cannot take a snapshot for SYNC: {}", reason(failure));
            writer.clean();
            snapshot.completeExceptionally(new IOException(reason(failure), failure));
        }
    }

    /**
     * Call it before the worker stops. If the node keeps a file, it stops the clients and saves their last writes. The
     * directory is then ready for a Redis or a restore, because the sender of SHUTDOWN continues when its connection closes.
     */
    public void beforeStop(boolean isWorkerRunning) {
        if (isStopping.compareAndSet(false, true) && isOpen && isWorkerRunning) {
            CompletableFuture.runAsync(this::saveAtShutdown, thread).join();
            CompletableFuture.runAsync(this::leaveDirectory, thread).join();
        }
    }

    private void saveAtShutdown() {
        long endNanos = System.nanoTime() + SHUTDOWN_LIMIT.toNanos();
        Supplier<Optional<String>> isLate = () -> Optional.of("a shutdown waits only " + SHUTDOWN_LIMIT.toSeconds()
                        + " s for it. For a snapshot of this much data, stop the node with SHUTDOWN SAVE")
                .filter(_ -> atShutdown != AtShutdown.SAVE && System.nanoTime() - endNanos > 0);
        try {
            boolean isWanted = !points.isEmpty() || history.hasFile() || directory.wasTakenOver();
            outlastsShutdown = atShutdown == AtShutdown.SAVE
                    || (isWanted && writer.cluster(limits(isLate, false)).map().processes() == 1);
        } catch (IOException | RequestFailedException unknown) {
            outlastsShutdown = false;
        }
        if (!outlastsShutdown || atShutdown == AtShutdown.NOSAVE) {
            return;
        }
        link.stopClients();
        for (int saves = 0; saves < MAX_FINAL_SAVES && !history.isCurrent(); saves++) {
            // A kill during the save must not find the old file.
            retire();
            if (write(Cause.SHUTDOWN, isLate).isPresent()) {
                return;
            }
        }
    }

    /** Call it once the worker has stopped, because a write may have completed since {@link #beforeStop}. */
    public void afterStop() {
        if (isOpen) {
            CompletableFuture.runAsync(this::leaveDirectory, thread).join();
        }
    }

    private void leaveDirectory() {
        if (hasLeft && (history.isCurrent() || !history.hasFile())) {
            return;
        }
        if (hasLeft) {
            refuseRedis(true);
        }
        hasLeft = true;
        if (!outlastsShutdown || !history.isCurrent()) {
            retire();
        }
        try {
            // Without the record, the next start would take the files for Redis for a restore.
            file.record(history.isCurrent() || !history.hasFile());
            if (history.isCurrent() && file.origin() == SnapshotFile.Origin.NODE) {
                directory.admitRedis(file.path());
            }
        } catch (IOException failure) {
            LOG.warn("Cannot prepare this directory for a restore or a Redis: {}", FileFailure.reason(failure));
        }
    }
}
