package io.quorate.node.wiring.worker;

import io.quorate.core.message.BackupMessage;
import io.quorate.core.message.Message;
import io.quorate.core.replica.context.Effect;
import io.quorate.core.wire.MessageCodecV1;
import io.quorate.core.worker.ReplicaBackupService;
import io.quorate.node.peer.PeerLinks;
import io.quorate.node.wiring.store.StoreExecutor;
import java.util.IdentityHashMap;
import java.util.TreeMap;

/** Handles the active controller's backup and restore messages. Used on the event loop. */
final class WorkerBackups {
    final BackupUploader uploader;
    final RestoreRunner restorer;

    private final PeerLinks links;
    private final IdentityHashMap<BackupMessage.Round, BackupMessage.CommitPositions> positions =
            new IdentityHashMap<>();
    private String controller = "";
    private boolean roundReceived;

    WorkerBackups(WorkerLoop loop, WorkerDisk disk, StoreExecutor store, WorkerOptions options, PeerLinks links) {

        this.links = links;
        this.uploader = new BackupUploader(disk.member().worker(), disk.internal("spool"), options, store);
        this.restorer = new RestoreRunner(loop, disk, store.snapshots, options, this::reply);
    }

    void received(String from, BackupMessage message, ReplicaBackupService replicas) {
        controller = from;
        switch (message) {
            case BackupMessage.Round round -> {
                reply(uploader.handleRound(round));
                replicas.round(round);
                roundReceived = true;
            }
            case BackupMessage.Stopped stopped -> {
                replicas.stop();
                uploader.stop();
                reply(stopped);
            }
            case BackupMessage.RestoreRequest request -> restorer.handleRequest(request, replicas);
            case BackupMessage.CommitPositions _, BackupMessage.Stored _, BackupMessage.RestoreProgress _ -> {}
        }
    }

    void reportCommitPosition(Effect.ReportCommitPosition report) {
        positions
                .computeIfAbsent(
                        report.round(),
                        round -> new BackupMessage.CommitPositions(
                                round.token(), round.id().nanos(), new TreeMap<>()))
                .positions()
                .put(report.partition(), report.position());
    }

    /** Sends this iteration's commit positions in one batch. All entries up to them have been spooled by now. */
    void iterationEnded() {
        if (!positions.isEmpty()) {
            positions.values().forEach(this::reply);
            positions.clear();
        }
        if (roundReceived) {
            roundReceived = false;
            uploader.flush();
        }
    }

    private void reply(BackupMessage message) {
        links.reply(controller, MessageCodecV1.encode(new Message.Backup(message)));
    }

    /** Called off the event loop, after it has stopped accepting inputs. */
    void close() throws InterruptedException {
        uploader.close();
        restorer.close();
    }
}
