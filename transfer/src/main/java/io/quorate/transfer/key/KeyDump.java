package io.quorate.transfer.key;

import static io.quorate.transfer.redis.Resp.command;
import static io.quorate.transfer.redis.Resp.number;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.core.key.Database;
import io.quorate.core.redis.Reply;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.text.Printable;
import io.quorate.redis.rdb.Payload;
import io.quorate.redis.rdb.RdbException;
import io.quorate.redis.rdb.RdbFormat;
import io.quorate.transfer.redis.Resp;
import io.quorate.transfer.redis.RespClient;
import io.quorate.transfer.redis.UnavailableException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * A key as a server has returned it.
 *
 * @param payload the reply to DUMP; empty if the key does not exist
 * @param error why the key could not be read, or an empty string
 */
public record KeyDump(Bytes payload, long expiresMillis, String error) {
    /** The {@link #difference} of a copy that does not exist. */
    public static final String MISSING = "missing";

    /** All servers encode the RDB types up to this one alike. */
    private static final int LAST_COMMON_TYPE = 5;

    /** Sends the two commands whose replies {@link #read} takes. */
    public static void request(RespClient server, Bytes key) throws UnavailableException {
        server.send("DUMP", key);
        server.send(ttlCommand(server), key);
    }

    public static String ttlCommand(RespClient server) {
        return server.isAtLeast(7, 0, 0) ? "PEXPIRETIME" : "PTTL";
    }

    public static KeyDump read(RespClient server, Database database, Bytes key)
            throws IOException, CommandFailedException {
        server.select(database);
        request(server, key);
        return read(server);
    }

    public static KeyDump read(RespClient server) throws IOException, CommandFailedException {
        return of(server, server.replyOrError(), server.replyOrError());
    }

    /** Takes the reply to the {@link #ttlCommand}. The payload is empty. */
    public static KeyDump readTtl(RespClient server) throws IOException, CommandFailedException {
        return of(server, Reply.NULL, server.replyOrError());
    }

    /**
     * Returns empty if the key does not exist.
     *
     * @param elements an empty spool, which the result takes over
     * @throws RdbException if the key could not be read, or cannot be decoded
     */
    public Optional<WholeKey> decode(Bytes key, ElementSpool elements) {
        RdbException.require(error.isEmpty(), error);
        return payload.isEmpty()
                ? Optional.empty()
                : WholeKey.decode(key, expiresMillis, elements, sink -> Payload.decode(payload, sink));
    }

    /** Returns the command that makes a key of Redis or Valkey equal to this one. It throws as {@link #decode} does. */
    public List<Bytes> replacement(RespClient server, Bytes key) {
        if (!payload.isEmpty() && payload.at(0) <= LAST_COMMON_TYPE) {
            return WholeKey.restore(key, payload, expiresMillis, true);
        }
        try (WholeKey whole = decode(key, new ElementSpool()).orElse(null)) {
            return whole == null ? command("UNLINK", key) : whole.restore(format(server, whole), true);
        }
    }

    private static RdbFormat format(RespClient server, WholeKey whole) {
        String valkey = server.info("valkey_version");
        boolean isStream = whole.elements()
                .filter(all -> all.summary().type().equals("stream"))
                .isPresent();
        boolean isLikeValkey =
                isStream ? !valkey.matches("|([78]|9\\.0)\\..*") || server.isAtLeast(8, 8, 0) : !valkey.isEmpty();
        return isLikeValkey ? RdbFormat.VALKEY_9 : server.isAtLeast(7, 0, 0) ? RdbFormat.REDIS_7_4 : RdbFormat.REDIS_5;
    }

    /** Returns how a copy differs, in a word such as {@code value}; an empty string if it does not. */
    public String difference(KeyDump copy) {
        long nowMillis = System.currentTimeMillis();
        return new Fingerprint(this, nowMillis).difference(new Fingerprint(copy, nowMillis));
    }

    private static KeyDump of(RespClient server, Reply dump, Reply expiry) throws IOException, CommandFailedException {
        if (Resp.error(dump).matches("(ERR|OOM) .*")) {
            return new KeyDump(Bytes.EMPTY, Record.NEVER, Printable.of(Resp.error(dump)));
        }
        long millis = number(server.checked(expiry));
        return new KeyDump(
                server.checked(dump) instanceof Reply.Bulk(Bytes payload) && millis >= -1 ? payload : Bytes.EMPTY,
                millis < 0 ? Record.NEVER : millis + (server.isAtLeast(7, 0, 0) ? 0 : System.currentTimeMillis()),
                "");
    }
}
