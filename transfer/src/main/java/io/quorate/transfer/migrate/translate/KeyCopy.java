package io.quorate.transfer.migrate.translate;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.core.key.Key;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.transfer.key.KeyCommands;
import io.quorate.transfer.key.WholeKey;
import io.quorate.transfer.migrate.translate.KeyHistory.Fact;
import io.quorate.transfer.migrate.translate.Operation.Mode;
import io.quorate.transfer.redis.RespClient;
import java.io.IOException;
import java.util.Iterator;
import java.util.List;

/**
 * Turns a whole key into operations. A large key takes several, and is stale until the last. Only one of them creates it, so
 * it ends up whole or absent. The positions within a snapshot count them, so their number must never change.
 */
public record KeyCopy(Key key, KeyHistory history, RespClient.Sink<Operation> sink) {
    public void write(WholeKey whole) throws IOException, CommandFailedException {
        long expiresMillis = whole.record().expiresMillis();
        boolean hasExpiringField = whole.hasExpiringField();
        if (hasExpiringField || expiresMillis != Record.NEVER) {
            history.add(Fact.MAY_EXPIRE, key);
        }
        if (hasExpiringField) {
            history.add(Fact.FIELDS_MAY_EXPIRE, key);
        }
        Iterator<List<Bytes>> commands = new KeyCommands(whole, expiresMillis).iterator();
        for (long index = 0; commands.hasNext(); index++) {
            List<Bytes> command = commands.next();
            Mode mode = !commands.hasNext() ? Mode.REPLACE : index < 2 ? Mode.BUILD : Mode.EXTEND;
            if (index == 0 && mode == Mode.BUILD) {
                sink.accept(Operation.of(Mode.INVALIDATE, key));
            }
            sink.accept(Operation.of(mode, key, command));
        }
    }

    /** Copies only the TTL. If the key has one but is missing in the target, it becomes stale. */
    public void ttl(long expiresMillis) throws IOException, CommandFailedException {
        List<Bytes> required = List.of();
        if (expiresMillis != Record.NEVER) {
            history.add(Fact.MAY_EXPIRE, key);
            required = List.of(key.name());
        }
        sink.accept(new Operation(
                Mode.REPLACE_TTL, List.of(key), required, List.of(), KeyCommands.ttl(key.name(), expiresMillis)));
    }
}
