package io.quorate.redis;

import io.quorate.core.key.Database;
import io.quorate.core.key.InternalRecord;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Keyspace;
import io.quorate.core.redis.LeaderCommand;
import io.quorate.core.redis.Reply;
import io.quorate.redis.command.CommandFamily;
import io.quorate.redis.command.CommandIndex;
import io.quorate.redis.command.CommandSpec;
import io.quorate.redis.key.ListingCalls;
import java.util.List;
import java.util.Optional;

/** The commands that a leader runs only for scripts. A gateway serves their direct calls. */
final class ScriptOnlyCommands {

    private static final CommandIndex<LeaderCommand> INDEX = new CommandIndex<>(List.of(
            CommandFamily.LISTING.keyless("RANDOMKEY", 1, "", (_, keyspace) -> ListingCalls.randomKey(keyspace)),
            flush("FLUSHDB"),
            flush("FLUSHALL"),
            CommandFamily.SERVER.keyless("READONLY", 1, "", (_, _) -> Reply.OK),
            CommandFamily.SERVER.keyless("READWRITE", 1, "", (_, _) -> Reply.OK),
            CommandFamily.SERVER.keyless(
                    "LASTSAVE",
                    1,
                    "",
                    (_, keyspace) ->
                            new Reply.Int(keyspace.context().environment().lastSaveSeconds()))));

    private ScriptOnlyCommands() {}

    static Optional<CommandSpec<LeaderCommand>> find(Arguments command) {
        return INDEX.find(command.at(0));
    }

    private static CommandSpec<LeaderCommand> flush(String name) {
        LeaderCommand flush = ScriptOnlyCommands::flush;
        return CommandFamily.SERVER.keyless(name, -1, "", flush).withFlags(CommandSpec.WRITE);
    }

    /** Deletes the keys one by one, because {@link Keyspace#clear} cannot be combined with other changes. */
    private static Reply flush(Arguments arguments, Keyspace keyspace) throws CommandException {
        if (arguments.count() > 2
                || (arguments.count() == 2 && !List.of("SYNC", "ASYNC").contains(arguments.keyword(1)))) {
            throw Errors.syntax();
        }
        if (!keyspace.context().environment().allowsFlush()) {
            throw new CommandException(Errors.flushIsOff(arguments.keyword(0)));
        }
        Database database = keyspace.context().database();
        if (database.isSharded() || arguments.keyword(0).equals("FLUSHALL")) {
            throw CommandException.limit(
                    "ERR a script cannot flush keys that span all partitions: send the command by itself");
        }
        keyspace.guard().admit(database.prefix(), true);
        for (Reply.Bulk key : ListingCalls.allKeys(keyspace)) {
            keyspace.delete(key.bytes());
        }
        for (InternalRecord each : List.of(InternalRecord.LEASES, InternalRecord.ELEMENTS, InternalRecord.INDEXES)) {
            keyspace.byStoredKey().delete(each.in(database));
        }
        return Reply.OK;
    }
}
