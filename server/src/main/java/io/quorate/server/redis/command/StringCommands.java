package io.quorate.server.redis.command;

import static io.quorate.server.redis.command.CommandFamily.STRING;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Condition;
import io.quorate.api.Lifetime;
import io.quorate.api.Value;
import io.quorate.server.redis.execution.KeyOperation;
import io.quorate.server.redis.protocol.Arguments;
import io.quorate.server.redis.protocol.CommandException;
import io.quorate.server.redis.protocol.Errors;
import io.quorate.server.redis.protocol.Reply;
import java.util.List;
import java.util.Optional;

/** String commands on a single key, except for those in {@link SetCommands}. */
final class StringCommands {
    private StringCommands() {}

    static List<CommandSpec> all() {
        return List.of(
                STRING.reads("GET", 2, "Returns the value of a key.", StringCommands::get),
                STRING.reads("STRLEN", 2, "Returns the length of a value.", StringCommands::length),
                STRING.writes("GETSET", 3, "Sets a value and returns the previous one.", StringCommands::getSet),
                STRING.writes("GETDEL", 2, "Deletes a key and returns its value.", StringCommands::getDel),
                STRING.writes("GETEX", -2, "Returns a value and changes its TTL.", StringCommands::getEx),
                STRING.writes("APPEND", 3, "Appends to a value.", StringCommands::append),
                STRING.reads("GETRANGE", 4, "Returns a substring of a value.", StringCommands::getRange),
                STRING.writes(
                        "SETRANGE", 4, "Overwrites part of a value, starting at an offset.", StringCommands::setRange));
    }

    private static KeyOperation get(Arguments arguments, Bytes key, ClientState client) {
        return KeyOperation.evaluated(key, buffer -> Values.reply(buffer.value(key)));
    }

    private static KeyOperation length(Arguments arguments, Bytes key, ClientState client) {
        return KeyOperation.evaluated(
                key,
                buffer -> new Reply.Int(
                        buffer.value(key).map(value -> value.bytes().length()).orElse(0)));
    }

    private static KeyOperation getSet(Arguments arguments, Bytes key, ClientState client) throws CommandException {
        Value value = Values.parse(arguments.at(2), client);
        return KeyOperation.direct(
                key,
                new KeyOperation.Direct(
                        List.of(new Command.Get(key), new Command.Put(key, value)), Values::found, Optional.empty()),
                buffer -> {
                    Reply before = Values.reply(buffer.value(key));
                    buffer.put(key, value, Lifetime.FOREVER);
                    return before;
                });
    }

    private static KeyOperation getDel(Arguments arguments, Bytes key, ClientState client) {
        return KeyOperation.direct(
                key,
                new KeyOperation.Direct(
                        List.of(new Command.Get(key), new Command.Delete(key)), Values::found, Optional.empty()),
                buffer -> {
                    Reply before = Values.reply(buffer.value(key));
                    buffer.delete(key);
                    return before;
                });
    }

    private static KeyOperation getEx(Arguments arguments, Bytes key, ClientState client) throws CommandException {
        if (arguments.count() == 2) {
            return get(arguments, key, client);
        }
        String word = arguments.word(2);
        if (arguments.count() == 3 && word.equals("PERSIST")) {
            return getAndExpire(key, Lifetime.FOREVER);
        }
        Optional<ExpiryOption.Form> form = ExpiryOption.Form.named(word);
        if (arguments.count() != 4 || form.isEmpty()) {
            throw Errors.syntax();
        }
        try {
            return getAndExpire(key, ExpiryOption.option("getex", form.get(), arguments.integer(3)));
        } catch (CommandException refused) {
            // Like Redis, validate the expiry time only if the key exists.
            return KeyOperation.evaluated(
                    key,
                    buffer -> buffer.value(key).<Reply>map(_ -> refused.reply()).orElse(Reply.NULL));
        }
    }

    private static KeyOperation getAndExpire(Bytes key, Lifetime wanted) {
        return KeyOperation.direct(
                key,
                new KeyOperation.Direct(
                        List.of(new Command.Get(key), new Command.Retime(key, wanted, Condition.ALWAYS)),
                        Values::found,
                        Optional.of(Reply.NULL)),
                buffer -> {
                    Optional<Value> found = buffer.value(key);
                    found.ifPresent(_ -> buffer.expire(key, wanted));
                    return Values.reply(found);
                });
    }

    private static KeyOperation append(Arguments arguments, Bytes key, ClientState client) {
        Bytes more = arguments.at(2);
        int max = client.settings().maxValueBytes();
        return KeyOperation.evaluated(key, buffer -> {
            Optional<Value> before = buffer.value(key);
            Bytes old = before.map(Value::bytes).orElse(Bytes.EMPTY);
            if ((long) old.length() + more.length() > max) {
                return Errors.failure(Errors.TOO_LONG);
            }
            byte[] joined = new byte[old.length() + more.length()];
            old.copyTo(joined, 0);
            more.copyTo(joined, old.length());
            buffer.put(key, Values.changed(before, Bytes.wrap(joined)), new Lifetime.Keep());
            return new Reply.Int(joined.length);
        });
    }

    private static KeyOperation getRange(Arguments arguments, Bytes key, ClientState client) throws CommandException {
        long first = arguments.integer(2);
        long last = arguments.integer(3);
        return KeyOperation.evaluated(
                key,
                buffer -> new Reply.Bulk(
                        getRange(buffer.value(key).map(Value::bytes).orElse(Bytes.EMPTY), first, last)));
    }

    /** Both indexes are inclusive; negative indexes count from the end. */
    private static Bytes getRange(Bytes bytes, long first, long last) {
        int length = bytes.length();
        if (first < 0 && last < 0 && first > last) {
            return Bytes.EMPTY;
        }
        long from = Math.max(0, first < 0 ? first + length : first);
        long to = Math.min(length - 1L, Math.max(0, last < 0 ? last + length : last));
        return length == 0 || from > to ? Bytes.EMPTY : bytes.slice((int) from, (int) to + 1);
    }

    private static KeyOperation setRange(Arguments arguments, Bytes key, ClientState client) throws CommandException {
        long offset = arguments.integer(2);
        Bytes part = arguments.at(3);
        if (offset < 0) {
            throw new CommandException(Errors.OFFSET_RANGE);
        }
        if (!part.isEmpty()
                && (offset > Integer.MAX_VALUE
                        || offset + part.length() > client.settings().maxValueBytes())) {
            throw new CommandException(Errors.TOO_LONG);
        }
        return KeyOperation.evaluated(key, buffer -> {
            Optional<Value> before = buffer.value(key);
            Bytes old = before.map(Value::bytes).orElse(Bytes.EMPTY);
            if (part.isEmpty()) {
                return new Reply.Int(old.length());
            }
            byte[] joined = new byte[Math.max(old.length(), (int) offset + part.length())];
            old.copyTo(joined, 0);
            part.copyTo(joined, (int) offset);
            buffer.put(key, Values.changed(before, Bytes.wrap(joined)), new Lifetime.Keep());
            return new Reply.Int(joined.length);
        });
    }
}
