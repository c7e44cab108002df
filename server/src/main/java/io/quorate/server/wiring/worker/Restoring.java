package io.quorate.server.wiring.worker;

import io.quorate.api.Bytes;
import io.quorate.api.KeyedRecord;
import io.quorate.api.Limits;
import io.quorate.core.backup.Mark;
import io.quorate.core.backup.Restore;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.log.ClockOffset;
import io.quorate.core.log.Space;
import io.quorate.core.message.BackupMessage.RestoreProgress;
import io.quorate.core.message.BackupMessage.RestoreWanted;
import io.quorate.core.message.Message;
import io.quorate.core.message.Replication;
import io.quorate.core.wire.KeyRecordsV1;
import io.quorate.core.worker.BackupDesk;
import io.quorate.server.backup.Archive;
import io.quorate.server.backup.BackupException;
import io.quorate.server.backup.BackupSecrets;
import io.quorate.server.backup.Catalog;
import io.quorate.server.backup.Replay;
import io.quorate.server.store.PieceSource;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A worker's share of a restore. In the restore's term nobody leads, so the worker stands in for a leader: it sends its
 * own replicas the backup's state as a snapshot, and they install it like any other. Thread-safe.
 */
final class Restoring {
    private static final int PIECE_BYTES = 512 << 10;
    /** A restored partition starts from its first leader's clock, so that keys keep their absolute expiry times. */
    private static final long NO_LOG_TIME = 0;

    private static final long REPLY_SECONDS = 60;

    /** A restore that cannot read its backup reads it again after so long. */
    private static final long RETRY_MILLIS = 10_000;

    private static final String NOT_NEW =
            "this cluster is in use: restore into a new one, or put keys back into this one with --prefix";

    /** One stage of one restore. */
    private static final class Stage {
        final Restore restore;
        final Set<Integer> done = ConcurrentHashMap.newKeySet();
        volatile List<Integer> ready = List.of();
        final AtomicBoolean logInTheWay = new AtomicBoolean();
        volatile String problem = "";
        long failedNanos;

        Stage(Restore restore) {
            this.restore = restore;
        }
    }

    private final WorkerLoop loop;
    private final WorkerDisk disk;
    private final SnapshotLoans loans;
    private final BackupSecrets secrets;
    private final Consumer<RestoreProgress> controller;
    private final Chore chore;
    private final BlockingQueue<Replication.Reply> replies = new LinkedBlockingQueue<>(Limits.MAX_PARTITIONS);
    private volatile Optional<Stage> stage = Optional.empty();
    private long transfer;

    /** @param controller called on the event loop */
    Restoring(
            WorkerLoop loop,
            WorkerDisk disk,
            SnapshotLoans loans,
            BackupSecrets secrets,
            Consumer<RestoreProgress> controller) {
        this.loop = loop;
        this.disk = disk;
        this.loans = loans;
        this.secrets = secrets;
        this.controller = controller;
        this.chore = new Chore(disk.member().worker(), "restore", () -> stage.ifPresent(this::work));
    }

    /** Called on the event loop. */
    void take(RestoreWanted wanted, BackupDesk replicas) {
        Restore restore = wanted.restore();
        Stage present = stage.filter(last -> last.restore.equals(restore)).orElseGet(() -> new Stage(restore));
        if (wanted.partitions().stream().anyMatch(partition -> replicas.logIsInTheWayOf(restore, partition))) {
            present.logInTheWay.set(true);
        }
        present.ready = wanted.partitions().stream()
                .filter(partition -> replicas.isReadyFor(restore, partition))
                .toList();
        stage = Optional.of(present);
        report(present);
        chore.wake();
    }

    private void report(Stage of) {
        controller.accept(new RestoreProgress(of.restore, disk.member().disk(), List.copyOf(of.done), of.problem));
    }

    private void work(Stage on) {
        List<Integer> left = on.ready.stream()
                .filter(partition -> !on.done.contains(partition))
                .toList();
        if (left.isEmpty() || !(on.problem.isEmpty() || loop.now().isPast(on.failedNanos, RETRY_MILLIS))) {
            return;
        }
        try {
            Archive archive = Archive.at(on.restore.target(), secrets);
            Mark mark = archive.mark(on.restore.mark());
            if (on.restore.stage() == Restore.Stage.INSTALLING) {
                Catalog catalog = new Catalog(archive, Catalog.Check.NONE);
                catalog.aroundLostFiles(() -> install(on, catalog, mark, left));
            } else {
                left.forEach(partition -> checkEmpty(on, partition));
            }
        } catch (RuntimeException | LinkageError e) {
            on.problem = BackupException.line(e);
            on.failedNanos = loop.now().monotonicNanos();
        }
        loop.act(_ -> report(on));
    }

    /** A snapshot begins with the clients' keys, if there are any. */
    private void checkEmpty(Stage on, int partition) {
        loans.read(partition, loan -> loan.source().next(1)).ifPresent(first -> {
            if (on.logInTheWay.get()
                    || first.filter(piece -> KeyRecordsV1.read(piece).next().space() == Space.KEYS)
                            .isPresent()) {
                throw new BackupException(NOT_NEW);
            }
            on.done.add(partition);
        });
    }

    private Stage install(Stage on, Catalog catalog, Mark mark, List<Integer> partitions) {
        List<Integer> left = partitions.stream()
                .filter(partition -> !on.done.contains(partition))
                .toList();
        try (Replay replay = new Replay(catalog, mark, left, Bytes.EMPTY, disk.own("."))) {
            for (int partition : left) {
                install(on, partition, replay);
                on.done.add(partition);
                on.problem = "";
            }
        }
        return on;
    }

    private void install(Stage on, int partition, Replay replay) {
        Iterator<KeyedRecord> records = replay.records(partition);
        PieceSource pieces = new PieceSource(
                Stream.generate(() -> records)
                        .takeWhile(Iterator::hasNext)
                        .map(Iterator::next)
                        .map(each -> new KeyRecordsV1.KeyRecord(Space.KEYS, each.key(), each.record()))
                        .iterator(),
                0,
                () -> {});
        LogPosition position = on.restore.position();
        transfer++;
        for (int sequence = 0; stage.equals(Optional.of(on)); sequence++) {
            Optional<Bytes> piece = pieces.next(PIECE_BYTES);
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
                    piece.isEmpty(),
                    false,
                    piece.orElse(Bytes.EMPTY)));
            if (reply instanceof Replication.Appended installed && installed.index() == position.index()) {
                return;
            }
            if (!(reply instanceof Replication.SnapshotTaken taken)
                    || taken.sequence() != sequence
                    || piece.isEmpty()) {
                break;
            }
        }
        throw new BackupException("partition " + partition + " did not take its snapshot; it is tried again");
    }

    /** The replica's reply; null if there is none in time. */
    private Replication.@Nullable Reply send(Replication.SnapshotChunk chunk) {
        replies.clear();
        loop.act(core ->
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

    /** Takes what a replica of this worker answers to this worker. */
    void replied(Replication.Reply reply) {
        replies.offer(reply);
    }

    void close() throws InterruptedException {
        stage = Optional.empty();
        chore.close();
    }
}
