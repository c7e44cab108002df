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

/** SET and its shorthand forms. */
final class SetCommands {
    private SetCommands() {}

    private record Options(Condition condition, boolean get, Lifetime lifetime) {}

    static List<CommandSpec> all() {
        return List.of(
                STRING.writes("SET", -3, "Sets the value of a key.", SetCommands::set),
                STRING.writes("SETNX", 3, "Sets the value of a key that does not exist.", SetCommands::setIfAbsent),
                STRING.writes(
                        "SETEX",
                        4,
                        "Sets a value with a TTL in seconds.",
                        (arguments, key, client) -> setFor(arguments, key, client, ExpiryOption.Form.EX)),
                STRING.writes(
                        "PSETEX",
                        4,
                        "Sets a value with a TTL in milliseconds.",
                        (arguments, key, client) -> setFor(arguments, key, client, ExpiryOption.Form.PX)));
    }

    private static KeyOperation set(Arguments arguments, Bytes key, ClientState client) throws CommandException {
        Options options = options(arguments);
        Value value = Values.parse(arguments.at(2), client);
        return options.get() ? setAndGet(key, value, options) : set(key, value, options, Reply.OK, Reply.NULL);
    }

    private static Options options(Arguments arguments) throws CommandException {
        Condition condition = Condition.ALWAYS;
        Optional<Lifetime> lifetime = Optional.empty();
        boolean get = false;
        for (int index = 3; index < arguments.count(); index++) {
            String word = arguments.word(index);
            Optional<ExpiryOption.Form> form = ExpiryOption.Form.named(word);
            if (word.equals("GET")) {
                get = true;
            } else if ((word.equals("NX") || word.equals("XX")) && condition.equals(Condition.ALWAYS)) {
                condition = word.equals("NX") ? new Condition.Absent() : new Condition.Exists();
            } else if (word.equals("KEEPTTL") && lifetime.isEmpty()) {
                lifetime = Optional.of(new Lifetime.Keep());
            } else if (form.isPresent() && lifetime.isEmpty() && index + 1 < arguments.count()) {
                lifetime = Optional.of(ExpiryOption.option("set", form.get(), arguments.integer(index + 1)));
                index++;
            } else {
                throw Errors.syntax();
            }
        }
        return new Options(condition, get, lifetime.orElse(Lifetime.FOREVER));
    }

    private static KeyOperation set(Bytes key, Value value, Options options, Reply done, Reply notDone) {
        Command.Put put = new Command.Put(key, value, options.condition(), options.lifetime());
        KeyOperation.Direct direct = options.condition().equals(Condition.ALWAYS)
                ? KeyOperation.Direct.of(put, _ -> done)
                : KeyOperation.Direct.of(put, _ -> done, notDone);
        return KeyOperation.direct(key, direct, buffer -> {
            if (!holds(options.condition(), buffer.value(key))) {
                return notDone;
            }
            buffer.put(key, value, options.lifetime());
            return done;
        });
    }

    private static KeyOperation setAndGet(Bytes key, Value value, Options options) {
        KeyOperation.Evaluation evaluation = buffer -> {
            Optional<Value> before = buffer.value(key);
            if (holds(options.condition(), before)) {
                buffer.put(key, value, options.lifetime());
            }
            return Values.reply(before);
        };
        if (!options.condition().equals(Condition.ALWAYS)) {
            return KeyOperation.evaluated(key, evaluation);
        }
        Command put = new Command.Put(key, value, Condition.ALWAYS, options.lifetime());
        return KeyOperation.direct(
                key,
                new KeyOperation.Direct(List.of(new Command.Get(key), put), Values::found, Optional.empty()),
                evaluation);
    }

    private static boolean holds(Condition condition, Optional<Value> before) {
        return switch (condition) {
            case Condition.Absent _ -> before.isEmpty();
            case Condition.Exists _ -> before.isPresent();
            case Condition.Always _, Condition.AnyOf _, Condition.NoneOf _ -> true;
        };
    }

    private static KeyOperation setIfAbsent(Arguments arguments, Bytes key, ClientState client)
            throws CommandException {
        Value value = Values.parse(arguments.at(2), client);
        Options absent = new Options(new Condition.Absent(), false, Lifetime.FOREVER);
        return set(key, value, absent, Reply.ONE, Reply.ZERO);
    }

    private static KeyOperation setFor(Arguments arguments, Bytes key, ClientState client, ExpiryOption.Form form)
            throws CommandException {
        Lifetime lifetime = ExpiryOption.option(arguments.name(), form, arguments.integer(2));
        Value value = Values.parse(arguments.at(3), client);
        return set(key, value, new Options(Condition.ALWAYS, false, lifetime), Reply.OK, Reply.OK);
    }
}
