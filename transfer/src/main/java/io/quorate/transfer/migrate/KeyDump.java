package io.quorate.transfer.migrate;

import static io.quorate.transfer.redis.Resp.number;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.core.redis.Reply;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.text.Printable;
import io.quorate.redis.rdb.Payload;
import io.quorate.redis.rdb.RdbException;
import io.quorate.transfer.collection.WholeKey;
import io.quorate.transfer.migrate.translate.CommandTranslator;
import io.quorate.transfer.migrate.translate.DatabaseKey;
import io.quorate.transfer.redis.Resp;
import io.quorate.transfer.redis.RespClient;
import io.quorate.transfer.redis.UnavailableException;
import java.io.IOException;
import java.util.Optional;

/**
 * A key as a server has returned it.
 *
 * @param payload the reply to DUMP; empty if the key does not exist
 * @param error why the key could not be read, or an empty string
 */
record KeyDump(Bytes payload, long expiresMillis, String error) {
    /** Sends the two commands whose replies {@link #read} takes. */
    static void request(RespClient server, Bytes key) throws UnavailableException {
        server.send("DUMP", key);
        server.send(ttlCommand(server), key);
    }

    static String ttlCommand(RespClient server) {
        return server.isAtLeast(7, 0, 0) ? "PEXPIRETIME" : "PTTL";
    }

    static KeyDump read(RespClient server, int database, Bytes key) throws IOException, CommandFailedException {
        server.select(database);
        request(server, key);
        return read(server);
    }

    static KeyDump read(RespClient server) throws IOException, CommandFailedException {
        return of(server, server.replyOrError(), server.replyOrError());
    }

    /** Takes the reply to the {@link #ttlCommand}. The payload is empty. */
    static KeyDump readTtl(RespClient server) throws IOException, CommandFailedException {
        return of(server, Reply.NULL, server.replyOrError());
    }

    /** Returns empty if the key does not exist. */
    Optional<WholeKey> decode(DatabaseKey key) throws CommandFailedException {
        try {
            RdbException.require(error.isEmpty(), error);
            return payload.isEmpty()
                    ? Optional.empty()
                    : WholeKey.decode(key.name(), expiresMillis, sink -> Payload.decode(payload, sink));
        } catch (RdbException e) {
            throw CommandTranslator.cannotApply("the key " + key, String.valueOf(e.getMessage()));
        }
    }

    /** Returns how a copy differs; see {@link Fingerprint#difference}. */
    String difference(KeyDump copy) {
        long nowMillis = System.currentTimeMillis();
        return new Fingerprint(this, nowMillis).difference(new Fingerprint(copy, nowMillis));
    }

    private static KeyDump of(RespClient server, Reply dump, Reply expiry)
            throws IOException, CommandFailedException {
        if (Resp.error(dump).matches("(ERR|OOM) .*")) { return new KeyDump(Bytes.EMPTY, Record.NEVER, Printable.of(Resp.error(dump))); }
long millis = number(server.checked(expiry));
        return new KeyDump(
                server.checked(dump) instanceof Reply.Bulk(Bytes payload) && millis >= -1 ? payload : Bytes.EMPTY,
                millis < 0 ? Record.NEVER : millis + (server.isAtLeast(7, 0, 0) ? 0 : System.currentTimeMillis()),
                "");
    }
}
