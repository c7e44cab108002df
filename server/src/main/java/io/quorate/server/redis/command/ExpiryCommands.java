package io.quorate.server.redis.command;

import static io.quorate.server.redis.command.CommandFamily.EXPIRY;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Condition;
import io.quorate.api.Lifetime;
import io.quorate.api.Record;
import io.quorate.server.redis.execution.KeyOperation;
import io.quorate.server.redis.execution.WriteBuffer;
import io.quorate.server.redis.protocol.Arguments;
import io.quorate.server.redis.protocol.CommandException;
import io.quorate.server.redis.protocol.Errors;
import io.quorate.server.redis.protocol.Reply;
import java.util.List;

/** Commands that read or change TTLs. */
final class ExpiryCommands {
    private static final long MILLIS = 1_000;
    private static final long NO_KEY = -2;
    private static final long NO_EXPIRY = -1;

    private ExpiryCommands() {}

    private record Conditions(boolean nx, boolean xx, boolean gt, boolean lt) {
        boolean any() {
            return nx || xx || gt || lt;
        }

        /** Whether the expiry may be changed. A key without a TTL counts as expiring last. */
        boolean hold(long currentMillis, long wantedMillis) {
            boolean expires = currentMillis != Record.NEVER;
            return !(nx && expires)
                    && !(xx && !expires)
                    && !(gt && wantedMillis <= currentMillis)
                    && !(lt && wantedMillis >= currentMillis);
        }
    }

    static List<CommandSpec> all() {
        return List.of(
                expire("EXPIRE", ExpiryOption.Form.EX, "Sets the TTL of a key in seconds."),
                expire("PEXPIRE", ExpiryOption.Form.PX, "Sets the TTL of a key in milliseconds."),
                expire("EXPIREAT", ExpiryOption.Form.EXAT, "Sets the expiry of a key as a Unix time in seconds."),
                expire("PEXPIREAT", ExpiryOption.Form.PXAT, "Sets the expiry of a key as a Unix time in milliseconds."),
                ttl("TTL", MILLIS, false, "Returns the remaining TTL of a key in seconds."),
                ttl("PTTL", 1, false, "Returns the remaining TTL of a key in milliseconds."),
                ttl("EXPIRETIME", MILLIS, true, "Returns the expiry of a key as a Unix time in seconds."),
                ttl("PEXPIRETIME", 1, true, "Returns the expiry of a key as a Unix time in milliseconds."),
                EXPIRY.writes(
                        "PERSIST",
                        2,
                        "Removes the TTL of a key.",
                        (arguments, key, client) -> KeyOperation.evaluated(key, buffer -> persist(buffer, key))));
    }

    private static CommandSpec expire(String name, ExpiryOption.Form form, String summary) {
        return EXPIRY.writes(name, -3, summary, (arguments, key, client) -> expire(arguments, key, form));
    }

    private static KeyOperation expire(Arguments arguments, Bytes key, ExpiryOption.Form form) throws CommandException {
        Conditions conditions = conditions(arguments);
        long millis = ExpiryOption.millis(arguments.name(), form, arguments.integer(2));
        KeyOperation.Evaluation evaluation = buffer -> expire(buffer, key, form, millis, conditions);
        if (conditions.any()) {
            return KeyOperation.evaluated(key, evaluation);
        }
        if (millis <= 0) {
            return KeyOperation.direct(
                    key, KeyOperation.Direct.of(new Command.Delete(key), Values::existed), evaluation);
        }
        Command command = new Command.Retime(key, ExpiryOption.lifetime(form, millis), Condition.ALWAYS);
        return KeyOperation.direct(key, KeyOperation.Direct.of(command, _ -> Reply.ONE, Reply.ZERO), evaluation);
    }

    private static Conditions conditions(Arguments arguments) throws CommandException {
        boolean nx = false;
        boolean xx = false;
        boolean gt = false;
        boolean lt = false;
        for (int index = 3; index < arguments.count(); index++) {
            switch (arguments.word(index)) {
                case "NX" -> nx = true;
                case "XX" -> xx = true;
                case "GT" -> gt = true;
                case "LT" -> lt = true;
                default ->
                    throw new CommandException("ERR Unsupported option " + Errors.abbreviate(arguments.at(index)));
            }
        }
        if (nx && (xx || gt || lt)) {
            throw new CommandException("ERR NX and XX, GT or LT options at the same time are not compatible");
        }
        if (gt && lt) {
            throw new CommandException("ERR GT and LT options at the same time are not compatible");
        }
        return new Conditions(nx, xx, gt, lt);
    }

    private static Reply expire(
            WriteBuffer buffer, Bytes key, ExpiryOption.Form form, long millis, Conditions conditions) {
        long wanted = Math.min(form.isAbsolute() ? millis : buffer.nowMillis() + millis, ExpiryOption.MAX_TIMESTAMP);
        if (buffer.value(key).isEmpty() || !conditions.hold(buffer.expiresMillis(key), wanted)) {
            return Reply.ZERO;
        }
        if (wanted <= buffer.nowMillis()) {
            buffer.delete(key);
        } else {
            buffer.expire(key, ExpiryOption.lifetime(form, millis));
        }
        return Reply.ONE;
    }

    private static CommandSpec ttl(String name, long unitMillis, boolean isAbsolute, String summary) {
        return EXPIRY.reads(
                name,
                2,
                summary,
                (arguments, key, client) ->
                        KeyOperation.evaluated(key, buffer -> new Reply.Int(ttl(buffer, key, unitMillis, isAbsolute))));
    }

    private static long ttl(WriteBuffer buffer, Bytes key, long unitMillis, boolean isAbsolute) {
        if (buffer.value(key).isEmpty()) {
            return NO_KEY;
        }
        long expires = buffer.expiresMillis(key);
        if (expires == Record.NEVER) {
            return NO_EXPIRY;
        }
        if (isAbsolute && unitMillis == 1 && expires == ExpiryOption.MAX_TIMESTAMP) {
            return Long.MAX_VALUE;
        }
        long millis = isAbsolute ? expires : Math.max(0, expires - buffer.nowMillis());
        return millis / unitMillis + millis % unitMillis * 2 / unitMillis;
    }

    private static Reply persist(WriteBuffer buffer, Bytes key) {
        boolean expires = buffer.value(key).isPresent() && buffer.expiresMillis(key) != Record.NEVER;
        if (expires) {
            buffer.expire(key, Lifetime.FOREVER);
        }
        return Reply.flag(expires);
    }
}
