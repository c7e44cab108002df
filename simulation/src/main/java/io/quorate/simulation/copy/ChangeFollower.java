package io.quorate.simulation.copy;

import io.quorate.api.Bytes;
import io.quorate.api.Revision;
import io.quorate.core.key.Database;
import io.quorate.core.key.Key;
import io.quorate.core.log.Change;
import io.quorate.core.log.Entry;
import io.quorate.core.redis.Reply;
import io.quorate.core.wire.CopyCommandsV1;
import io.quorate.simulation.check.ReplicaChecks;
import io.quorate.simulation.cluster.Feature;
import io.quorate.simulation.cluster.SimulatedCluster;
import io.quorate.simulation.cluster.SimulatedWorker;
import io.quorate.simulation.machine.Invariant;
import io.quorate.simulation.queue.DatabaseClient;
import java.util.List;

/** Asks for the changed keys of a database, as a reverse migration does. A leader names them all, or says that it cannot. */
public final class ChangeFollower extends DatabaseClient {
    private static final double SHARE = 0.03;

    private Revision position = Revision.NONE;

    public ChangeFollower(SimulatedCluster cluster, ReplicaChecks invariants) {
        super(cluster, invariants, SHARE, Feature.READ_ONLY_DATABASES);
    }

    @Override
    public void operate(SimulatedWorker worker, boolean faultFree) {
        Database database = time.any(List.of(DATABASE, neighbor));
        Revision from = position;
        long startIndex = log.last();
        String command = CopyCommandsV1.CHANGES + " " + database.prefix() + " " + from;
        send(worker, batch(Database.SHARDED, parse(command), false), outcome -> {
            if (!(replyOf(outcome) instanceof Reply.Array(List<Reply> items))) {
                return;
            }
            position = Revision.parse(((Reply.Bulk) items.getFirst()).bytes().toString())
                    .orElseThrow();
            if (!log.contains(position) || (items.get(1).equals(Reply.ONE) && position.index() < startIndex)) {
                throw violation(
                        Invariant.NO_CHANGED_KEY_IS_MISSED,
                        "the changed keys end at %s, although entry %d was committed".formatted(position, startIndex));
            }
            if (items.getLast() instanceof Reply.Array(List<Reply> names)) {
                for (long index = from.index() + 1; index <= position.index(); index++) {
                    checkNamed(log.entry(index), database, names);
                }
            }
        });
    }

    private void checkNamed(Entry entry, Database database, List<Reply> names) {
        Bytes prefix = database.prefix();
        for (Change change : entry.changes()) {
            boolean isMissed = change instanceof Change.Clear clear
                    ? clear.keys().overlaps(prefix)
                    : change.clientKey()
                            .filter(key -> key.startsWith(prefix) && Key.isKey(key))
                            .filter(key -> !names.contains(new Reply.Bulk(database.name(key))))
                            .isPresent();
            if (isMissed) {
                throw violation(
                        Invariant.NO_CHANGED_KEY_IS_MISSED,
                        "the changed keys up to %s omit %s of entry %d".formatted(position, change, entry.index()));
            }
        }
    }
}
