package io.quorate.redis.key;

import static io.quorate.redis.command.CommandFamily.EXPIRY;

import io.quorate.api.Bytes;
import io.quorate.api.Lifetime;
import io.quorate.api.Record;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Keyspace;
import io.quorate.core.redis.KeyspaceEvents;
import io.quorate.core.redis.LeaderCommand;
import io.quorate.core.redis.Reply;
import io.quorate.redis.command.CommandSpec;
import io.quorate.redis.command.ExpiryOption;
import io.quorate.redis.command.ExpiryOption.Form;
import java.util.List;
import java.util.Optional;

/** Commands that read or change TTLs. */
public final class ExpiryCommands {
    private static final long NO_KEY = -2;

    private ExpiryCommands() {}

    record Conditions(boolean nx, boolean xx, boolean gt, boolean lt) {
        /** Whether the expiry may be changed. A key without a TTL counts as expiring last. */
        boolean hold(long currentMillis, long wantedMillis) {
            boolean expires = currentMillis != Record.NEVER;
            return !(nx && expires)
                    && !(xx && !expires)
                    && !(gt && wantedMillis <= currentMillis)
                    && !(lt && wantedMillis >= currentMillis);
        }
    }

    public static List<CommandSpec<LeaderCommand>> all() {
        return List.of(
                expire("EXPIRE", Form.EX, "Sets the TTL of a key in seconds."),
                expire("PEXPIRE", Form.PX, "Sets the TTL of a key in milliseconds."),
                expire("EXPIREAT", Form.EXAT, "Sets the expiry of a key as a Unix time in seconds."),
                expire("PEXPIREAT", Form.PXAT, "Sets the expiry of a key as a Unix time in milliseconds."),
                ttl("TTL", Form.EX, "Returns the remaining TTL of a key in seconds."),
                ttl("PTTL", Form.PX, "Returns the remaining TTL of a key in milliseconds."),
                ttl("EXPIRETIME", Form.EXAT, "Returns the expiry of a key as a Unix time in seconds."),
                ttl("PEXPIRETIME", Form.PXAT, "Returns the expiry of a key as a Unix time in milliseconds."),
                EXPIRY.discards(
                        "PERSIST",
                        2,
                        "Removes the TTL of a key.",
                        (arguments, keyspace) -> Reply.flag(persist(keyspace, arguments.at(1)))));
    }

    private static CommandSpec<LeaderCommand> expire(String name, Form form, String summary) {
        return EXPIRY.discards(name, -3, summary, (arguments, keyspace) -> {
            Conditions conditions = conditions(arguments, arguments.count());
            long now = keyspace.nowMillis();
            Lifetime lifetime = ExpiryOption.lifetime(arguments, form, arguments.integer(2), now);
            Bytes key = arguments.at(1);
            boolean applies = keyspace.exists(key)
                    && conditions.hold(keyspace.expiresMillis(key), lifetime.expiresMillis(now, Optional.empty()));
            if (applies) {
                expire(keyspace, key, lifetime);
            }
            return Reply.flag(applies);
        });
    }

    static Conditions conditions(Arguments arguments, int end) throws CommandException {
        boolean nx = false;
        boolean xx = false;
        boolean gt = false;
        boolean lt = false;
        for (int index = 3; index < end; index++) {
            switch (arguments.keyword(index)) {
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

    /** Sets the expiry of an existing key, or deletes the key if that time has passed. */
    public static void expire(Keyspace keyspace, Bytes key, Lifetime lifetime) {
        keyspace.put(key, keyspace.stored(key).orElseThrow(), lifetime);
        keyspace.notifyKeyspaceEvent(KeyspaceEvents.GENERIC, keyspace.exists(key) ? "expire" : "del", key);
    }

    private static CommandSpec<LeaderCommand> ttl(String name, Form form, String summary) {
        return EXPIRY.reads(name, 2, summary, (arguments, keyspace) -> {
            Bytes key = arguments.at(1);
            return new Reply.Int(
                    keyspace.exists(key)
                            ? ExpiryOption.ttl(form, keyspace.expiresMillis(key), keyspace.nowMillis())
                            : NO_KEY);
        });
    }

    /** Removes a key's TTL; returns whether it had one. */
    public static boolean persist(Keyspace keyspace, Bytes key) {
        boolean expires = keyspace.exists(key) && keyspace.expiresMillis(key) != Record.NEVER;
        if (expires) {
            keyspace.put(key, keyspace.stored(key).orElseThrow(), Lifetime.FOREVER);
            keyspace.notifyKeyspaceEvent(KeyspaceEvents.GENERIC, "persist", key);
        }
        return expires;
    }
}
