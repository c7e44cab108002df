package io.quorate.server.redis.command;

import static io.quorate.server.redis.command.CommandFamily.KEY;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.ItemResult;
import io.quorate.api.WriteRequest;
import io.quorate.server.redis.execution.KeyOperation;
import io.quorate.server.redis.protocol.Arguments;
import io.quorate.server.redis.protocol.Reply;
import java.util.List;
import java.util.Optional;

/** Generic key commands. */
final class KeyCommands {
    private KeyCommands() {}

    static List<CommandSpec> all() {
        return List.of(
                KEY.writesAll("DEL", -2, 1, "Deletes keys.", KeyCommands::delete),
                KEY.writesAll("UNLINK", -2, 1, "Deletes keys.", KeyCommands::delete),
                KEY.readsAll("EXISTS", -2, "Counts the keys that exist.", KeyCommands::count),
                KEY.readsAll("TOUCH", -2, "Counts the keys that exist.", KeyCommands::count),
                KEY.reads("TYPE", 2, "Returns the type of a value.", (arguments, key, client) -> type(key)));
    }

    private static KeyOperation type(Bytes key) {
        return KeyOperation.evaluated(
                key, buffer -> new Reply.Simple(buffer.value(key).isPresent() ? "string" : "none"));
    }

    private static KeyOperation delete(Arguments arguments, ClientState client) {
        return deletion(arguments.from(1));
    }

    /** Deletes keys and replies with the number that existed. */
    private static KeyOperation deletion(List<Bytes> keys) {
        Optional<KeyOperation.Direct> direct = keys.size() > WriteRequest.MAX_COMMANDS
                ? Optional.empty()
                : Optional.of(new KeyOperation.Direct(
                        keys.stream().<Command>map(Command.Delete::new).toList(),
                        results -> new Reply.Int(
                                results.stream().filter(ItemResult::existed).count()),
                        Optional.empty()));
        return new KeyOperation(
                keys,
                buffer -> {
                    long deleted = 0;
                    for (Bytes key : keys) {
                        deleted += buffer.value(key).isPresent() ? 1 : 0;
                        buffer.delete(key);
                    }
                    return new Reply.Int(deleted);
                },
                direct,
                Optional.of(new Sum(keys, KeyCommands::deletion)));
    }

    private static KeyOperation count(Arguments arguments, ClientState client) {
        return counting(arguments.from(1));
    }

    private static KeyOperation counting(List<Bytes> keys) {
        return new KeyOperation(
                keys,
                buffer -> new Reply.Int(keys.stream()
                        .filter(key -> buffer.value(key).isPresent())
                        .count()),
                Optional.empty(),
                Optional.of(new Sum(keys, KeyCommands::counting)));
    }

    private interface OfKeys {
        KeyOperation of(List<Bytes> keys);
    }

    /** Splits a command whose reply is the sum of its parts' replies. */
    private record Sum(List<Bytes> keys, OfKeys kind) implements KeyOperation.Split {
        @Override
        public KeyOperation of(List<Integer> indexes) {
            return kind.of(indexes.stream().map(keys::get).toList());
        }

        @Override
        public Reply merge(List<KeyOperation.Part> parts) {
            return new Reply.Int(parts.stream()
                    .mapToLong(part -> part.reply() instanceof Reply.Int(long number) ? number : 0)
                    .sum());
        }
    }
}
