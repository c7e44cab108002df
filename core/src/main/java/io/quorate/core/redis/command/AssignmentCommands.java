package io.quorate.core.redis.command;

import static io.quorate.core.redis.CommandFamily.STRING;

import io.quorate.api.Bytes;
import io.quorate.api.Lifetime;
import io.quorate.api.Value;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.CommandSpec;
import io.quorate.core.redis.CommandSpec.Span;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Keyspace;
import io.quorate.core.redis.KeyspaceEvents;
import io.quorate.core.redis.LeaderCommand;
import io.quorate.core.redis.Reply;
import io.quorate.core.redis.StoredString;
import java.util.List;

/** SET and the other commands that replace a value. */
final class AssignmentCommands {

    private AssignmentCommands() {}

    static List<CommandSpec<LeaderCommand>> all() {
        return List.of(
                STRING.writes("SET", -3, "Sets the value of a key.", AssignmentCommands::set),
                STRING.writes(
                        "SETNX", 3, "Sets the value of a key that does not exist.", AssignmentCommands::setAllIfAbsent),
                STRING.writes("SETEX", 4, "Sets a value with a TTL in seconds.", setFor(ExpiryOption.Form.EX)),
                STRING.writes("PSETEX", 4, "Sets a value with a TTL in milliseconds.", setFor(ExpiryOption.Form.PX)),
                STRING.writes("GETSET", 3, "Sets a value and returns the previous one.", AssignmentCommands::getSet),
                STRING.writes("MSET", -3, "Sets the values of keys.", AssignmentCommands::setAll)
                        .withKeys(1, -1, 2, Span.SPLITTABLE),
                STRING.writes(
                                "MSETNX",
                                -3,
                                "Sets the values of keys only if none of them exists.",
                                AssignmentCommands::setAllIfAbsent)
                        .withKeys(1, -1, 2, Span.ATOMIC));
    }

    /** As in Redis, an option may be repeated, and all syntax is checked before the expiry time. */
    private static Reply set(Arguments arguments, Keyspace keyspace) throws CommandException {
        String condition = "";
        String expiry = "";
        int expiryIndex = 0;
        boolean get = false;
        for (int index = 3; index < arguments.count(); index++) {
            String keyword = arguments.keyword(index);
            boolean hasTime = ExpiryOption.Form.named(keyword).isPresent() && index + 1 < arguments.count();
            if (keyword.equals("GET")) {
                get = true;
            } else if ((keyword.equals("NX") || keyword.equals("XX"))
                    && (condition.isEmpty() || condition.equals(keyword))) {
                condition = keyword;
            } else if ((hasTime || keyword.equals("KEEPTTL")) && (expiry.isEmpty() || expiry.equals(keyword))) {
                expiry = keyword;
                index += hasTime ? 1 : 0;
                expiryIndex = index;
            } else {
                throw Errors.syntax();
            }
        }
        Lifetime lifetime = switch (expiry) {
            case "" -> Lifetime.FOREVER;
            case "KEEPTTL" -> new Lifetime.Keep();
            default -> ExpiryOption.option(arguments, ExpiryOption.Form.valueOf(expiry), expiryIndex, keyspace);
        };
        Bytes key = arguments.at(1);
        Value value = Values.parse(arguments.at(2), keyspace);
        Reply before = get ? Values.reply(keyspace, key) : Reply.NULL;
        if (!condition.isEmpty() && keyspace.exists(key) != condition.equals("XX")) {
            return before;
        }
        put(keyspace, key, value, lifetime);
        return get ? before : Reply.OK;
    }

    private static void put(Keyspace keyspace, Bytes key, Value value, Lifetime lifetime) {
        StoredString.put(keyspace, key, value, lifetime);
        keyspace.notifyKeyspaceEvent(KeyspaceEvents.STRING, "set", key);
        if (lifetime instanceof Lifetime.For || lifetime instanceof Lifetime.Until) {
            keyspace.notifyKeyspaceEvent(KeyspaceEvents.GENERIC, "expire", key);
        }
    }

    private static LeaderCommand setFor(ExpiryOption.Form form) {
        return (arguments, keyspace) -> {
            Lifetime lifetime = ExpiryOption.option(arguments, form, 2, keyspace);
            put(keyspace, arguments.at(1), Values.parse(arguments.at(3), keyspace), lifetime);
            return Reply.OK;
        };
    }

    private static Reply getSet(Arguments arguments, Keyspace keyspace) throws CommandException {
        Reply before = Values.reply(keyspace, arguments.at(1));
        setAll(arguments, keyspace);
        return before;
    }

    private static Reply setAll(Arguments arguments, Keyspace keyspace) throws CommandException {
        Values.checkPairs(arguments, keyspace.context().maxValueBytes());
        for (int index = 1; index < arguments.count(); index += 2) {
            put(keyspace, arguments.at(index), Values.parse(arguments.at(index + 1), keyspace), Lifetime.FOREVER);
        }
        return Reply.OK;
    }

    private static Reply setAllIfAbsent(Arguments arguments, Keyspace keyspace) throws CommandException {
        Values.checkPairs(arguments, keyspace.context().maxValueBytes());
        for (int index = 1; index < arguments.count(); index += 2) {
            if (keyspace.exists(arguments.at(index))) {
                return Reply.ZERO;
            }
        }
        setAll(arguments, keyspace);
        return Reply.ONE;
    }
}
