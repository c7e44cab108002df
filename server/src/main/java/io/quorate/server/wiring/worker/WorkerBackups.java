package io.quorate.server.wiring.worker;

import io.quorate.core.message.BackupMessage;
import io.quorate.core.message.Message;
import io.quorate.core.replica.state.Effect;
import io.quorate.core.wire.MessageCodecV1;
import io.quorate.core.worker.BackupDesk;
import io.quorate.server.peer.PeerLinks;
import java.util.IdentityHashMap;
import java.util.TreeMap;

/** Answers what the active controller asks of a worker for a backup or a restore. Used on the worker's event loop. */
final class WorkerBackups {
    final BackupShipping shipping;
    final Restoring restoring;

    private final PeerLinks links;
    private final IdentityHashMap<BackupMessage.Round, BackupMessage.Ends> ends = new IdentityHashMap<>();
    private String controller = "";
    private boolean asked;

    WorkerBackups(WorkerLoop loop, WorkerDisk disk, StoreDesk store, WorkerOptions options, PeerLinks links) {

        this.links = links;
        this.shipping = new BackupShipping(disk.member().worker(), disk.own("spool"), options, store);
        this.restoring = new Restoring(loop, disk, store.loans, options.backupSecrets(), this::reply);
    }

    void received(String from, BackupMessage message, BackupDesk replicas) {
        controller = from;
        switch (message) {
            case BackupMessage.Round round -> {
                reply(shipping.take(round));
                replicas.round(round);
                asked = true;
            }
            case BackupMessage.Stopped stopped -> {
                replicas.stop();
                shipping.stop();
                reply(stopped);
            }
            case BackupMessage.RestoreWanted wanted -> restoring.take(wanted, replicas);
            case BackupMessage.Ends _, BackupMessage.Stored _, BackupMessage.RestoreProgress _ -> {}
        }
    }

    void tell(Effect.TellEnd end) {
        ends.computeIfAbsent(
                        end.round(),
                        round -> new BackupMessage.Ends(round.token(), round.askedNanos(), new TreeMap<>()))
                .ends()
                .put(end.partition(), end.end());
    }

    /** The ends of one turn leave together, and the entries up to them are all gathered by now. */
    void turnEnded() {
        if (!ends.isEmpty()) {
            ends.values().forEach(this::reply);
            ends.clear();
        }
        if (asked) {
            asked = false;
            shipping.flush();
        }
    }

    private void reply(BackupMessage message) {
        links.reply(controller, MessageCodecV1.encode(new Message.Backup(message)));
    }

    /** Called off the event loop, once that takes no more inputs. */
    void close() throws InterruptedException {
        shipping.close();
        restoring.close();
    }
}
