package io.quorate.core.redis.command;

import static io.quorate.core.redis.CommandFamily.KEY;

import io.quorate.api.Bytes;
import io.quorate.api.Lifetime;
import io.quorate.api.Record;
import io.quorate.api.Value;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.CommandSpec;
import io.quorate.core.redis.CommandSpec.Span;
import io.quorate.core.redis.Databases;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Keyspace;
import io.quorate.core.redis.KeyspaceEvents;
import io.quorate.core.redis.LeaderCommand;
import io.quorate.core.redis.Reply;
import java.util.List;

/** Commands that give a value, with its expiry time and content type, to another key. */
final class CopyCommands {

    private CopyCommands() {}

    static List<CommandSpec<LeaderCommand>> all() {
        return List.of(
                KEY.writes("RENAME", 3, "Renames a key.", CopyCommands::rename).withKeys(1, 2, 1, Span.ATOMIC),
                KEY.writes("RENAMENX", 3, "Renames a key unless the new name exists.", CopyCommands::renameIfAbsent)
                        .withKeys(1, 2, 1, Span.ATOMIC),
                KEY.writes("COPY", -3, "Copies a value to another key.", CopyCommands::copy)
                        .withKeys(1, 2, 1, Span.ATOMIC)
                        .withDestination(2));
    }

    private static Reply rename(Arguments arguments, Keyspace keyspace) throws CommandException {
        Bytes source = arguments.at(1);
        Bytes destination = arguments.at(2);
        if (!keyspace.exists(source)) {
            throw new CommandException("ERR no such key");
        }
        if (!source.equals(destination)) {
            replace(keyspace, source, destination, true);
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

    private static Reply copy(Arguments arguments, Keyspace keyspace) throws CommandException {
        boolean replaces = false;
        long database = keyspace.context().database();
        for (int index = 3; index < arguments.count(); index++) {
            if (arguments.keyword(index).equals("REPLACE")) {
                replaces = true;
            } else if (arguments.keyword(index).equals("DB") && index + 1 < arguments.count()) {
                database = arguments.integer(++index);
                if (database < 0 || database >= Databases.COUNT) {
                    throw new CommandException(Errors.NO_SUCH_DATABASE);
                }
            } else {
                throw Errors.syntax();
            }
        }
        if (database != keyspace.context().database()) {
            throw CommandException.limit("ERR Copying to another database is not allowed: use GET, SELECT and SET");
        }
        Bytes source = arguments.at(1);
        Bytes destination = arguments.at(2);
        if (source.equals(destination)) {
            throw new CommandException("ERR source and destination objects are the same");
        }
        if (!keyspace.exists(source) || (!replaces && keyspace.exists(destination))) {
            return Reply.ZERO;
        }
        replace(keyspace, source, destination, false);
        keyspace.notifyKeyspaceEvent(KeyspaceEvents.GENERIC, "copy_to", destination);
        return Reply.ONE;
    }

    /** The destination is deleted first, because Redis publishes a {@code new} event even if it existed. */
    private static void replace(Keyspace keyspace, Bytes source, Bytes destination, boolean isMoved)
            throws CommandException {
        Value value = keyspace.valueFor(source, destination, isMoved);
        long expires = keyspace.expiresMillis(source);
        keyspace.delete(destination);
        keyspace.put(destination, value, expires == Record.NEVER ? Lifetime.FOREVER : new Lifetime.Until(expires));
    }
}
