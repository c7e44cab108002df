package io.quorate.transfer.migrate;

import io.quorate.api.Bytes;
import io.quorate.core.key.Database;
import io.quorate.core.key.Key;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.transfer.index.ServerIndexes;
import io.quorate.transfer.migrate.translate.KeyHistory.Fact;
import io.quorate.transfer.migrate.translate.Operation;
import io.quorate.transfer.redis.RespClient;
import java.io.IOException;
import java.util.List;

/** What the earlier generations of a migration have written to the target. */
final class PreviousCopy {
    private PreviousCopy() {}

    /** Deletes its keys and indexes, unless there is a sign that an application uses the target. */
    static void delete(TargetWriter target, List<Database> databases) throws IOException, CommandFailedException {
        forEachKey(target, databases, _ -> {});
        forEachKey(target, databases, key -> target.add(Operation.delete(key)));
        for (target.flush(); target.countStale() > 0; target.flush()) {
            for (TargetWriter.Stale kind : TargetWriter.Stale.values()) {
                for (Key key : target.staleKeys(kind, Progress.MAX_READ_KEYS)) {
                    target.add(Operation.delete(key));
                }
            }
        }
        for (Database database : databases) {
            target.forgetEvictions(database);
            target.client.select(database);
            for (Bytes index :
                    ServerIndexes.read(target.client, _ -> {}).definitions().keySet()) {
                if (target.history.has(Fact.INDEX, new Key(database, index))) {
                    target.client.call("FT.DROPINDEX", index);
                }
            }
        }
    }

    /** Fails at the first key that the migration has not written. */
    private static void forEachKey(TargetWriter target, List<Database> databases, RespClient.Sink<Key> action)
            throws IOException, CommandFailedException {
        for (Database database : databases) {
            target.client.scan(database, names -> {
                for (Bytes name : names) {
                    Key key = new Key(database, name);
                    if (!target.history.has(Fact.WRITTEN, key)) {
                        throw new CommandFailedException(Route.nameOf(target.client, database) + " has the key " + key
                                + ", which the migration did not write, so it is not replaced by the new"
                                + " snapshot. If no application uses it, delete that key and run the"
                                + " command again.");
                    }
                    action.accept(key);
                }
            });
        }
    }
}
