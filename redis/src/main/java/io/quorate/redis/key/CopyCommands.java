package io.quorate.redis.key;

import static io.quorate.redis.command.CommandFamily.KEY;

import io.quorate.api.Bytes;
import io.quorate.api.Lifetime;
import io.quorate.api.Record;
import io.quorate.api.Value;
import io.quorate.core.key.Database;
import io.quorate.core.key.Numbering;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Keyspace;
import io.quorate.core.redis.KeyspaceEvents;
import io.quorate.core.redis.LeaderCommand;
import io.quorate.core.redis.Reply;
import io.quorate.redis.command.CommandSpec;
import io.quorate.redis.command.CommandSpec.Span;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Commands that give a value, with its expiry time and content type, to another key. */
public final class CopyCommands {

    private CopyCommands() {}

    public static List<CommandSpec<LeaderCommand>> all() {
        return List.of(
                KEY.rearranges("RENAME", 3, "Renames a key.", CopyCommands::rename)
                        .withKeys(1, 2, 1, Span.ATOMIC),
                KEY.rearranges("RENAMENX", 3, "Renames a key unless the new name exists.", CopyCommands::renameIfAbsent)
                        .withKeys(1, 2, 1, Span.ATOMIC),
                KEY.writes("COPY", -3, "Copies a value to another key.", CopyCommands::transfer)
                        .withKeys(1, 2, 1, Span.ATOMIC)
                        .withDestination(2),
                KEY.writes("MOVE", 3, "Moves a key to another database.", CopyCommands::transfer));
    }

    private record Target(Database database, Bytes key, boolean replaces) {
        static Target of(Arguments arguments, Database selected) throws CommandException {
            if (arguments.keyword(0).equals("MOVE")) {
                return new Target(parseDatabase(arguments, 2), arguments.at(1), false);
            }
            boolean replaces = false;
            Database database = selected;
            for (int index = 3; index < arguments.count(); index++) {
                if (arguments.keyword(index).equals("REPLACE")) {
                    replaces = true;
                } else if (arguments.keyword(index).equals("DB") && index + 1 < arguments.count()) {
                    database = parseDatabase(arguments, ++index);
                } else {
                    throw Errors.syntax();
                }
            }
            return new Target(database, arguments.at(2), replaces);
        }

        Bytes storedKey() {
            return database.stored(key);
        }
    }

    private static Database parseDatabase(Arguments arguments, int index) throws CommandException {
        return new Database((int) arguments.integerBetween(index, 0, Database.COUNT - 1, Errors.NO_SUCH_DATABASE));
    }

    public static boolean namesDatabase(CommandSpec<?> spec) {
        return spec.name().equals("SELECT")
                || spec.name().equals("MOVE")
                || spec.name().equals("COPY");
    }

    /** Replaces the valid database numbers in such a command with codes. They follow its keys, and its options have no other numbers. */
    public static Arguments withCodes(Arguments arguments, Numbering numbering) {
        List<Bytes> argv = new ArrayList<>(arguments.argv());
        argv.subList(arguments.keyword(0).equals("COPY") ? 3 : argv.size() - 1, argv.size())
                .replaceAll(word -> Arguments.number(word)
                        .filter(Numbering::isValid)
                        .map(number -> Bytes.utf8(Integer.toString(
                                numbering.database(number.intValue()).code())))
                        .orElse(word));
        return new Arguments(argv);
    }

    /** Returns the stored key that a valid MOVE or COPY writes in another database. */
    public static Optional<Bytes> foreignKey(CommandSpec<?> spec, Arguments arguments, Database database) {
        if (!spec.name().equals("MOVE") && !spec.name().equals("COPY")) {
            return Optional.empty();
        }
        try {
            Target target = Target.of(arguments, database);
            return target.database().equals(database) || !target.database().canHold(target.key())
                    ? Optional.empty()
                    : Optional.of(target.storedKey());
        } catch (CommandException invalid) {
            return Optional.empty();
        }
    }

    private static Reply rename(Arguments arguments, Keyspace keyspace) throws CommandException {
        Bytes source = arguments.at(1);
        Bytes destination = arguments.at(2);
        if (!keyspace.exists(source)) {
            throw new CommandException("ERR no such key");
        }
        if (!source.equals(destination)) {
            replace(keyspace, arguments, new Target(keyspace.context().database(), destination, true), true);
            keyspace.delete(source);
            keyspace.notifyKeyspaceEvent(KeyspaceEvents.GENERIC, "rename_from", source);
            keyspace.notifyKeyspaceEvent(KeyspaceEvents.GENERIC, "rename_to", destination);
        }
        return Reply.OK;
    }

    private static Reply renameIfAbsent(Arguments arguments, Keyspace keyspace) throws CommandException {
        if (keyspace.exists(arguments.at(1)) && keyspace.exists(arguments.at(2))) {
            return Reply.ZERO;
        }
        rename(arguments, keyspace);
        return Reply.ONE;
    }

    private static Reply transfer(Arguments arguments, Keyspace keyspace) throws CommandException {
        Bytes source = arguments.at(1);
        Target target = Target.of(arguments, keyspace.context().database());
        if (target.database().equals(keyspace.context().database())
                && target.key().equals(source)) {
            throw new CommandException("ERR source and destination objects are the same");
        }
        if (target.database().canHold(target.key())) {
            keyspace.guard().admit(target.storedKey(), true);
        }
        boolean isMoved = arguments.keyword(0).equals("MOVE");
        if (!keyspace.exists(source)
                || replace(keyspace, arguments, target, isMoved).equals(Reply.ZERO)) {
            return Reply.ZERO;
        }
        if (isMoved) {
            keyspace.delete(source);
            keyspace.notifyKeyspaceEvent(KeyspaceEvents.GENERIC, "move_from", source);
        }
        return keyspace.inDatabase(target.database(), arguments, (_, other) -> {
            other.notifyKeyspaceEvent(KeyspaceEvents.GENERIC, isMoved ? "move_to" : "copy_to", target.key());
            return Reply.ONE;
        });
    }

    /** The target is deleted first, because Redis publishes a {@code new} event even if it existed. */
    private static Reply replace(Keyspace keyspace, Arguments arguments, Target target, boolean isMoved)
            throws CommandException {
        Value value = keyspace.stored(arguments.at(1)).orElseThrow();
        long expires = keyspace.expiresMillis(arguments.at(1));
        Bytes movedFrom = isMoved ? keyspace.storedKey(arguments.at(1)) : null;
        return keyspace.inDatabase(target.database(), arguments, (_, other) -> {
            if (!target.replaces() && other.exists(target.key())) {
                return Reply.ZERO;
            }
            Value copy = other.valueFor(target.key(), value, movedFrom);
            other.delete(target.key());
            other.put(target.key(), copy, expires == Record.NEVER ? Lifetime.FOREVER : new Lifetime.Until(expires));
            return Reply.ONE;
        });
    }
}
