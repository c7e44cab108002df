package io.quorate.transfer.load;

import static io.quorate.transfer.redis.Resp.arguments;
import static io.quorate.transfer.redis.Resp.number;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.core.key.Key;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.Reply;
import io.quorate.redis.rdb.Payload;
import io.quorate.redis.rdb.RdbException;
import io.quorate.transfer.key.ElementSpool;
import io.quorate.transfer.key.KeyCommands;
import io.quorate.transfer.key.WholeKey;
import io.quorate.transfer.migrate.translate.CommandEffect;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Writes whole keys with commands: those of RESTORE, MOVE and COPY, and those that a {@link BulkLoad} lacks. */
record KeyLoader(CommandPipeline pipeline, PostponedExpiry expiry, Path spoolDirectory) {
    /** Writes a key with the times that the files have, and closes it. */
    void load(int database, WholeKey given) throws IOException {
        try (WholeKey whole = timed(given).orElse(null)) {
            if (whole != null) {
                write(database, whole, whole.record().expiresMillis());
            }
        }
    }

    /** Replaces a key of the files by one with the times that are stored. Returns empty if it has expired for good. */
    Optional<WholeKey> timed(WholeKey whole) {
        long millis = whole.record().expiresMillis();
        if (!expiry.postpones(whole.key())) {
            if (millis == Record.NEVER || millis > System.currentTimeMillis()) {
                return Optional.of(whole);
            }
            whole.close();
            return Optional.empty();
        }
        WholeKey postponed =
                new WholeKey(whole.key(), whole.record().withTimes(0, expiry.ofKey(millis)), whole.elements());
        if (!whole.hasExpiringField()) {
            return Optional.of(postponed);
        }
        try (whole) {
            return Optional.of(postponed.withFieldTimes(expiry::ofField, new ElementSpool(spoolDirectory)));
        }
    }

    private void write(int database, WholeKey whole, long expiresMillis) throws IOException {
        for (List<Bytes> command : new KeyCommands(whole, expiresMillis)) {
            pipeline.add(database, new Arguments(command));
        }
    }

    /** The payload may have the times of fields, and may be larger than one request. */
    void restore(Path file, int database, Arguments command) throws IOException {
        long ttl = number(command.at(2));
        boolean isAbsolute = CommandEffect.indexOf(command, "ABSTTL", 4) > 0;
        long expiresMillis =
                ttl == 0 ? Record.NEVER : isAbsolute ? ttl : Math.addExact(System.currentTimeMillis(), ttl);
        Optional<WholeKey> whole = decode(file, command.at(1), expiresMillis, command.at(3));
        if (whole.isPresent()) {
            load(database, whole.get());
        }
    }

    /** Unlike MOVE and COPY, this is not limited to the size of a transaction. The times are postponed already. */
    void copy(Path file, int database, Bytes key, int toDatabase, Bytes toKey) throws IOException {
        List<Reply> replies = pipeline.call(database, List.of("DUMP", "PEXPIRETIME"), name -> arguments(name, key));
        if (replies.getFirst() instanceof Reply.Bulk(Bytes payload)
                && replies.getLast() instanceof Reply.Int(long millis)) {
            try (WholeKey whole = decode(file, toKey, Record.NEVER, payload).orElseThrow()) {
                write(toDatabase, whole, millis < 0 ? Record.NEVER : millis);
            }
        }
    }

    private Optional<WholeKey> decode(Path file, Bytes key, long expiresMillis, Bytes payload) throws LoadException {
        try {
            return WholeKey.decode(
                    key, expiresMillis, new ElementSpool(spoolDirectory), sink -> Payload.decode(payload, sink));
        } catch (RdbException rejected) {
            throw unsupported(file, "'" + Key.printable(key) + "'", String.valueOf(rejected.getMessage()));
        }
    }

    static LoadException unsupported(Path file, String key, String reason) {
        return new LoadException(file, "the key " + key + " cannot be stored: " + reason, LoadException.REMOVE);
    }
}
