package io.quorate.redis.string;

import static io.quorate.redis.command.CommandFamily.STRING;

import io.quorate.api.Bytes;
import io.quorate.api.Lifetime;
import io.quorate.api.Limits;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Keyspace;
import io.quorate.core.redis.KeyspaceEvents;
import io.quorate.core.redis.LeaderCommand;
import io.quorate.core.redis.Reply;
import io.quorate.redis.command.CommandSpec;
import io.quorate.redis.command.CommandSpec.Span;
import io.quorate.redis.command.StoredString;
import io.quorate.redis.command.ValueCondition;
import io.quorate.redis.command.Values;
import io.quorate.redis.command.WriteOptions;
import io.quorate.redis.key.ExpiryCommands;
import io.quorate.redis.key.KeyCommands;
import java.util.ArrayList;
import java.util.List;

/** Commands that read a value or change part of it. */
public final class StringCommands {

    private StringCommands() {}

    public static List<CommandSpec<LeaderCommand>> all() {
        return List.of(
                STRING.reads(
                        "GET",
                        2,
                        "Returns the value of a key.",
                        (arguments, keyspace) -> Values.reply(keyspace, arguments.at(1))),
                STRING.reads("MGET", -2, "Returns the values of keys.", StringCommands::getAll)
                        .withKeys(1, -1, 1, Span.SPLITTABLE),
                STRING.reads("STRLEN", 2, "Returns the length of a value.", StringCommands::length),
                STRING.discards("GETDEL", 2, "Deletes a key and returns its value.", StringCommands::getDel),
                STRING.discards("GETEX", -2, "Returns a value and changes its TTL.", StringCommands::getEx),
                STRING.discards(
                        "DELIFEQ",
                        3,
                        "Deletes a key if it has a value.",
                        (arguments, keyspace) ->
                                Reply.flag(ValueCondition.IFEQ.holds(keyspace, arguments.at(1), arguments.at(2))
                                        && KeyCommands.delete(keyspace, arguments.at(1)))),
                STRING.discards("DELEX", -2, "Deletes a key if its value meets a condition.", StringCommands::deleteIf),
                STRING.reads("DIGEST", 2, "Returns the hash of a value.", StringCommands::digest),
                STRING.reads("LCS", -3, "Finds the longest common subsequence of two values.", CommonSubsequence::run)
                        .withKeys(1, 2, 1, Span.ATOMIC),
                STRING.writes("APPEND", 3, "Appends to a value.", StringCommands::append),
                STRING.reads("GETRANGE", 4, "Returns a substring of a value.", StringCommands::getRange),
                STRING.reads("SUBSTR", 4, "Returns a substring of a value.", StringCommands::getRange),
                STRING.writes(
                        "SETRANGE", 4, "Overwrites part of a value, starting at an offset.", StringCommands::setRange));
    }

    private static Reply getAll(Arguments arguments, Keyspace keyspace) throws CommandException {
        List<Reply> values = new ArrayList<>(arguments.count());
        for (Bytes key : arguments.from(1)) {
            values.add(Values.reply(
                    keyspace, keyspace.stored(key).filter(Keyspace::isString).orElse(null)));
        }
        return new Reply.Array(values);
    }

    private static Reply length(Arguments arguments, Keyspace keyspace) throws CommandException {
        return new Reply.Int(StoredString.open(keyspace, arguments.at(1)).length());
    }

    private static Reply getDel(Arguments arguments, Keyspace keyspace) throws CommandException {
        Reply before = Values.reply(keyspace, arguments.at(1));
        KeyCommands.delete(keyspace, arguments.at(1));
        return before;
    }

    /** As in Redis, the condition is not checked for a missing key. */
    private static Reply deleteIf(Arguments arguments, Keyspace keyspace) throws CommandException {
        if (arguments.count() != 2 && arguments.count() != 4) {
            throw Errors.arity("delex");
        }
        Bytes key = arguments.at(1);
        if (arguments.count() == 4 && keyspace.exists(key)) {
            if (keyspace.stored(key).filter(Keyspace::isString).isEmpty()) {
                throw new CommandException("ERR Key should be of string type if conditions are specified");
            }
            ValueCondition condition = ValueCondition.named(arguments.keyword(2))
                    .orElseThrow(() -> new CommandException("ERR Invalid condition. Use IFEQ, IFNE, IFDEQ, or IFDNE"));
            if (!condition.holds(keyspace, key, arguments.at(3))) {
                return Reply.ZERO;
            }
        }
        return Reply.flag(KeyCommands.delete(keyspace, key));
    }

    private static Reply digest(Arguments arguments, Keyspace keyspace) throws CommandException {
        return Values.reply(keyspace, arguments.at(1)) instanceof Reply.Bulk(Bytes value)
                ? Reply.bulk(ValueCondition.digest(value))
                : Reply.NULL;
    }

    private static Reply getEx(Arguments arguments, Keyspace keyspace) throws CommandException {
        Bytes key = arguments.at(1);
        WriteOptions options = WriteOptions.of(arguments, 2, arguments.count(), List.of("PERSIST"));
        Lifetime lifetime = options.lifetime(arguments, keyspace);
        Reply value = Values.reply(keyspace, key);
        if (options.has("PERSIST")) {
            ExpiryCommands.persist(keyspace, key);
        } else if (options.form().isPresent() && keyspace.exists(key)) {
            ExpiryCommands.expire(keyspace, key, lifetime);
        }
        return value;
    }

    private static Reply append(Arguments arguments, Keyspace keyspace) throws CommandException {
        StoredString old = StoredString.open(keyspace, arguments.at(1));
        return overwrite(keyspace, arguments.at(1), old.length(), arguments.at(2), "append");
    }

    /** Both indexes are inclusive; negative indexes count from the end. */
    private static Reply getRange(Arguments arguments, Keyspace keyspace) throws CommandException {
        long first = arguments.integer(2);
        long last = arguments.integer(3);
        StoredString string = StoredString.open(keyspace, arguments.at(1));
        int length = string.length();
        long from = Math.max(0, first < 0 ? first + length : first);
        long to = Math.min(length - 1L, Math.max(0, last < 0 ? last + length : last));
        boolean isEmpty = from > to || (first < 0 && last < 0 && first > last);
        long end = isEmpty ? from : to + 1;
        keyspace.hold(end - from);
        return new Reply.Bulk(string.read(from, end));
    }

    private static Reply setRange(Arguments arguments, Keyspace keyspace) throws CommandException {
        long offset = arguments.integerAtLeast(2, 0, Errors.OFFSET_RANGE);
        return arguments.at(3).isEmpty()
                ? length(arguments, keyspace)
                : overwrite(keyspace, arguments.at(1), offset, arguments.at(3), "setrange");
    }

    private static Reply overwrite(Keyspace keyspace, Bytes key, long offset, Bytes part, String event)
            throws CommandException {
        StoredString string = StoredString.open(keyspace, key);
        // Redis refuses a longer string too, so that is an ordinary error, which rolls nothing back.
        if (offset > Limits.MAX_STRING_BYTES - part.length()) {
            throw new CommandException(Errors.TOO_LONG);
        }
        string.extend(offset + part.length());
        string.write(offset, part);
        string.save(key, new Lifetime.Keep());
        keyspace.notifyKeyspaceEvent(KeyspaceEvents.STRING, event, key);
        return new Reply.Int(string.length());
    }
}
