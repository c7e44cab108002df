package io.quorate.node.wiring.worker;

import io.quorate.api.Bytes;
import io.quorate.api.Limits;
import io.quorate.core.backup.Restore;
import io.quorate.core.backup.RestorePoint;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.key.KeyPrefix;
import io.quorate.core.log.ClockOffset;
import io.quorate.core.log.Space;
import io.quorate.core.message.BackupMessage.RestoreProgress;
import io.quorate.core.message.BackupMessage.RestoreRequest;
import io.quorate.core.message.Message;
import io.quorate.core.message.Replication;
import io.quorate.core.redis.Keyspace;
import io.quorate.core.wire.KeyRecordsV1;
import io.quorate.core.wire.KeyRecordsV1.KeyRecord;
import io.quorate.core.worker.ReplicaBackupService;
import io.quorate.node.config.StorageKind;
import io.quorate.node.wiring.store.SnapshotReader;
import io.quorate.storage.ChunkedSnapshotSource;
import io.quorate.storage.backup.Archive;
import io.quorate.storage.backup.BackupException;
import io.quorate.storage.backup.BackupSecrets;
import io.quorate.storage.backup.Catalog;
import io.quorate.storage.backup.Replay;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Performs a worker's part of a restore. The restore's term has no leader, so the worker acts as one: it sends the
 * backed-up state to its own replicas, which install it like any other snapshot. Thread-safe.
 */
final class RestoreRunner {
    private static final int CHUNK_BYTES = 512 << 10;
    /** A restored partition starts from its first leader's clock, so that keys keep their absolute expiry times. */
    private static final long NO_LOG_TIME = 0;

    private static final long REPLY_SECONDS = 60;

    /** The delay before a failed stage is retried. */
    private static final long RETRY_MILLIS = 10_000;

    private static final String NOT_EMPTY =
            "this cluster is in use: restore into a new cluster, or restore selected keys into this one"
                    + " with --prefix";

    /** One stage of one restore. */
    private static final class Stage {
        final Restore restore;
        final Set<Integer> done = ConcurrentHashMap.newKeySet();
        volatile List<Integer> ready = List.of();
        final AtomicBoolean logNotEmpty = new AtomicBoolean();
        volatile String problem = "";
        long failedNanos;

        Stage(Restore restore) {
            this.restore = restore;
        }
    }

    private final WorkerLoop loop;
    private final WorkerDisk disk;
    private final SnapshotReader snapshots;
    private final BackupSecrets secrets;
    private final StorageKind storage;
    private final Consumer<RestoreProgress> controller;
    private final BackgroundTask task;
    private final BlockingQueue<Replication.Reply> replies = new LinkedBlockingQueue<>(Limits.MAX_PARTITIONS);
    private volatile Optional<Stage> stage = Optional.empty();
    private long transfer;

    /** @param controller called on the event loop */
    RestoreRunner(
            WorkerLoop loop,
            WorkerDisk disk,
            SnapshotReader snapshots,
            WorkerOptions options,
            Consumer<RestoreProgress> controller) {
        this.loop = loop;
        this.disk = disk;
        this.snapshots = snapshots;
        this.secrets = options.common().backupSecrets();
        this.storage = options.config().storage();
        this.controller = controller;
        this.task = new BackgroundTask(disk.member().worker(), "restore", () -> stage.ifPresent(this::work));
    }

    /** Called on the event loop. */
    void handleRequest(RestoreRequest request, ReplicaBackupService replicas) {
        Restore restore = request.restore();
        Stage present = stage.filter(last -> last.restore.equals(restore)).orElseGet(() -> new Stage(restore));
        if (request.partitions().stream().anyMatch(partition -> replicas.logConflictsWith(restore, partition))) {
            present.logNotEmpty.set(true);
        }
        present.ready = request.partitions().stream()
                .filter(partition -> replicas.isReadyFor(restore, partition))
                .toList();
        stage = Optional.of(present);
        report(present);
        task.wake();
    }

    private void report(Stage of) {
        controller.accept(new RestoreProgress(of.restore, disk.member().disk(), List.copyOf(of.done), of.problem));
    }

    private void work(Stage current) {
        List<Integer> remaining = current.ready.stream()
                .filter(partition -> !current.done.contains(partition))
                .toList();
        if (remaining.isEmpty()
                || !(current.problem.isEmpty() || loop.now().hasElapsed(current.failedNanos, RETRY_MILLIS))) {
            return;
        }
        try {
            Archive archive = Archive.at(current.restore.target(), secrets);
            RestorePoint restorePoint = archive.restorePoint(current.restore.restorePoint());
            if (current.restore.stage() == Restore.Stage.INSTALLING) {
                Catalog catalog = new Catalog(archive, Catalog.Check.NONE);
                catalog.retryingWithoutLostFiles(() -> install(current, catalog, restorePoint, remaining));
            } else {
                if (current.restore.stage() == Restore.Stage.CHECKING && storage == StorageKind.JSON) {
                    Catalog catalog = new Catalog(archive, Catalog.Check.NONE);
                    catalog.retryingWithoutLostFiles(() -> checkRecords(current, catalog, restorePoint, remaining));
                }
                remaining.forEach(partition -> checkEmpty(current, partition));
            }
        } catch (RuntimeException | LinkageError e) {
            current.problem = BackupException.describe(e);
            current.failedNanos = loop.now().monotonicNanos();
        }
        loop.post(_ -> report(current));
    }

    /** Validates all records in a dry run, while the restore can still be rejected. */
    private Stage checkRecords(Stage current, Catalog catalog, RestorePoint restorePoint, List<Integer> partitions) {
        try (Replay replay = new Replay(catalog, restorePoint, partitions, KeyPrefix.ALL, disk.internal("."))) {
            partitions.forEach(
                    partition -> replay.snapshot(partition).forEachRemaining(RestoreRunner::checkFitsJsonStore));
        }
        return current;
    }

    private static void checkFitsJsonStore(KeyRecord each) {
        if (Keyspace.isCollection(each.record().value())) {
            throw new BackupException("the backup has Redis collections or values in chunks, which the JSON store"
                    + " cannot hold: restore into a cluster with STORAGE=rocksdb");
        }
    }

    /** Reads only the first record: client keys come first in a snapshot. */
    private void checkEmpty(Stage current, int partition) {
        snapshots.read(partition, snapshot -> snapshot.source().next(1)).ifPresent(first -> {
            if (current.logNotEmpty.get()
                    || first.filter(chunk -> KeyRecordsV1.read(chunk).next().space() == Space.KEYS)
                            .isPresent()) {
                throw new BackupException(NOT_EMPTY);
            }
            current.done.add(partition);
        });
    }

    private Stage install(Stage current, Catalog catalog, RestorePoint restorePoint, List<Integer> partitions) {
        List<Integer> remaining = partitions.stream()
                .filter(partition -> !current.done.contains(partition))
                .toList();
        try (Replay replay = new Replay(catalog, restorePoint, remaining, KeyPrefix.ALL, disk.internal("."))) {
            for (int partition : remaining) {
                install(current, partition, replay);
                current.done.add(partition);
                current.problem = "";
            }
        }
        return current;
    }

    private void install(Stage current, int partition, Replay replay) {
        ChunkedSnapshotSource chunks = new ChunkedSnapshotSource(replay.snapshot(partition), 0, () -> {});
        LogPosition position = current.restore.position();
        transfer++;
        for (int sequence = 0; stage.equals(Optional.of(current)); sequence++) {
            Optional<Bytes> chunk = chunks.next(CHUNK_BYTES);
            Replication.Reply reply = send(new Replication.SnapshotChunk(
                    partition,
                    position.term(),
                    disk.member(),
                    transfer,
                    position,
                    NO_LOG_TIME,
                    ClockOffset.NONE,
                    0,
                    sequence,
                    chunk.isEmpty(),
                    false,
                    chunk.orElse(Bytes.EMPTY)));
            if (reply instanceof Replication.Appended installed && installed.index() == position.index()) {
                return;
            }
            if (!(reply instanceof Replication.SnapshotAck ack) || ack.sequence() != sequence || chunk.isEmpty()) {
                break;
            }
        }
        throw new BackupException("partition " + partition + " did not accept its snapshot; retrying");
    }

    /** Returns the replica's reply, or null on timeout. */
    private Replication.@Nullable Reply send(Replication.SnapshotChunk chunk) {
        replies.clear();
        loop.post(core ->
                core.received(chunk.leader().worker(), new Message.ReplicationRequests(List.of(chunk)), loop.now()));
        try {
            Replication.Reply reply;
            do {
                reply = replies.poll(REPLY_SECONDS, TimeUnit.SECONDS);
            } while (reply != null && reply.partition() != chunk.partition());
            return reply;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return null;
        }
    }

    /** Receives a local replica's reply to a snapshot chunk. */
    void replied(Replication.Reply reply) {
        replies.offer(reply);
    }

    void close() throws InterruptedException {
        stage = Optional.empty();
        task.close();
    }
}
