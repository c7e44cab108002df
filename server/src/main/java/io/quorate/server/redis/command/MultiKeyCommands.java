package io.quorate.server.redis.command;

import static io.quorate.server.redis.command.CommandFamily.STRING;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Condition;
import io.quorate.api.Lifetime;
import io.quorate.api.Value;
import io.quorate.api.WriteRequest;
import io.quorate.server.redis.execution.KeyOperation;
import io.quorate.server.redis.protocol.Arguments;
import io.quorate.server.redis.protocol.CommandException;
import io.quorate.server.redis.protocol.Errors;
import io.quorate.server.redis.protocol.Reply;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Commands that read or set the values of several keys. */
final class MultiKeyCommands {
    private MultiKeyCommands() {}

    private record Pair(Bytes key, Value value) {}

    static List<CommandSpec> all() {
        return List.of(
                STRING.readsAll(
                        "MGET", -2, "Returns the values of keys.", (arguments, client) -> values(arguments.from(1))),
                STRING.writesAll(
                        "MSET",
                        -3,
                        2,
                        "Sets the values of keys.",
                        (arguments, client) -> set(pairs(arguments, client))),
                STRING.writesAll(
                        "MSETNX",
                        -3,
                        2,
                        "Sets the values of keys only if none of them exists.",
                        (arguments, client) -> setIfAbsent(pairs(arguments, client))));
    }

    private static List<Pair> pairs(Arguments arguments, ClientState client) throws CommandException {
        if (arguments.count() % 2 == 0) {
            throw Errors.arity(arguments.name());
        }
        List<Pair> pairs = new ArrayList<>();
        for (int index = 1; index < arguments.count(); index += 2) {
            pairs.add(new Pair(arguments.at(index), Values.parse(arguments.at(index + 1), client)));
        }
        return pairs;
    }

    private static KeyOperation values(List<Bytes> keys) {
        return new KeyOperation(
                keys,
                buffer -> new Reply.Array(keys.stream()
                        .map(key -> Values.reply(buffer.value(key)))
                        .toList()),
                Optional.empty(),
                Optional.of(new GetSplit(keys)));
    }

    private record GetSplit(List<Bytes> keys) implements KeyOperation.Split {
        @Override
        public KeyOperation of(List<Integer> indexes) {
            return values(indexes.stream().map(keys::get).toList());
        }

        @Override
        public Reply merge(List<KeyOperation.Part> parts) {
            Reply[] values = new Reply[keys.size()];
            Arrays.fill(values, Reply.NULL);
            for (KeyOperation.Part part : parts) {
                if (part.reply() instanceof Reply.Array(List<Reply> items)) {
                    for (int i = 0; i < items.size(); i++) {
                        values[part.indexes().get(i)] = items.get(i);
                    }
                }
            }
            return new Reply.Array(List.of(values));
        }
    }

    private static KeyOperation set(List<Pair> pairs) {
        Optional<KeyOperation.Direct> direct = pairs.size() > WriteRequest.MAX_COMMANDS
                ? Optional.empty()
                : Optional.of(new KeyOperation.Direct(
                        pairs.stream()
                                .<Command>map(pair -> new Command.Put(pair.key(), pair.value()))
                                .toList(),
                        _ -> Reply.OK,
                        Optional.empty()));
        return new KeyOperation(
                keys(pairs),
                buffer -> {
                    pairs.forEach(pair -> buffer.put(pair.key(), pair.value(), Lifetime.FOREVER));
                    return Reply.OK;
                },
                direct,
                Optional.of(new SetSplit(pairs)));
    }

    private static List<Bytes> keys(List<Pair> pairs) {
        return pairs.stream().map(Pair::key).toList();
    }

    private record SetSplit(List<Pair> pairs) implements KeyOperation.Split {
        @Override
        public KeyOperation of(List<Integer> indexes) {
            return set(indexes.stream().map(pairs::get).toList());
        }

        @Override
        public long bytes(int index) {
            Pair pair = pairs.get(index);
            return (long) pair.key().length() + pair.value().bytes().length();
        }

        @Override
        public Reply merge(List<KeyOperation.Part> parts) {
            return Reply.OK;
        }
    }

    /** Duplicate keys rule out the direct form, because the first put would fail the condition of the second. */
    private static KeyOperation setIfAbsent(List<Pair> pairs) {
        List<Bytes> keys = keys(pairs);
        boolean isDirect = pairs.size() <= WriteRequest.MAX_COMMANDS
                && keys.stream().distinct().count() == keys.size();
        Optional<KeyOperation.Direct> direct = isDirect
                ? Optional.of(new KeyOperation.Direct(
                        pairs.stream()
                                .<Command>map(pair -> new Command.Put(
                                        pair.key(), pair.value(), new Condition.Absent(), Lifetime.FOREVER))
                                .toList(),
                        _ -> Reply.ONE,
                        Optional.of(Reply.ZERO)))
                : Optional.empty();
        return new KeyOperation(
                keys,
                buffer -> {
                    if (keys.stream().anyMatch(key -> buffer.value(key).isPresent())) {
                        return Reply.ZERO;
                    }
                    pairs.forEach(pair -> buffer.put(pair.key(), pair.value(), Lifetime.FOREVER));
                    return Reply.ONE;
                },
                direct,
                Optional.empty());
    }
}
