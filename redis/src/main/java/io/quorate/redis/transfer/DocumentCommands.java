package io.quorate.redis.transfer;

import io.quorate.api.Bytes;
import io.quorate.api.Revision;
import io.quorate.api.Value;
import io.quorate.core.collection.StoredCollection;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.AtomicCommand;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Keyspace;
import io.quorate.core.redis.LeaderCommand;
import io.quorate.core.redis.Reply;
import io.quorate.redis.command.CommandFamily;
import io.quorate.redis.command.CommandSpec;
import io.quorate.redis.json.JsonCommands;
import java.util.List;
import java.util.Optional;

/** The {@link TransferCommands} with which HTTP reads and changes a part of a JSON document. */
public final class DocumentCommands {

    /** The code of an error that the request has caused. */
    public static final String BAD_REQUEST = "BADREQUEST";

    static final CommandSpec<LeaderCommand> SELECT =
            CommandFamily.KEY.reads("QUORATE.SELECT", -2, "", onDocument(DocumentCommands::runSelect));

    static final CommandSpec<LeaderCommand> PATCH =
            CommandFamily.KEY.writes("QUORATE.PATCH", 4, "", onDocument(DocumentCommands::runPatch));

    private static final Bytes ANY_REVISION = Bytes.utf8("*");

    private DocumentCommands() {}

    /** Returns an atomic command whose reply is a {@link TransferCommands#record} with what a path selects. */
    public static AtomicCommand select(Bytes key, Bytes path) {
        return TransferCommands.command(SELECT, key, path);
    }

    private static Reply runSelect(Arguments arguments, Keyspace keyspace) throws CommandException {
        Bytes key = arguments.at(1);
        if (!keyspace.exists(key)) {
            return Reply.NULL;
        }
        Bytes selected = arguments.count() > 2 ? JsonCommands.select(keyspace, key, arguments.at(2)) : Bytes.EMPTY;
        return TransferCommands.reply(keyspace, key, Optional.of(Value.raw(selected.compact(), Value.DOCUMENT)));
    }

    /**
     * Returns two atomic commands. The first applies a merge patch, and replies with whether the key has existed, or with
     * {@link TransferCommands#CONDITION_FAILED}. The second replies with a record that has the new revision.
     *
     * @param expected the revision that the key must have; {@link Revision#NONE} if it must not exist
     */
    public static List<AtomicCommand> patch(Bytes key, boolean mustExist, Optional<Revision> expected, Bytes patch) {
        Bytes condition = mustExist
                ? ANY_REVISION
                : Bytes.utf8(expected.map(Revision::toString).orElse(""));
        return List.of(TransferCommands.command(PATCH, key, condition, patch), TransferCommands.command(SELECT, key));
    }

    private static Reply runPatch(Arguments arguments, Keyspace keyspace) throws CommandException {
        Bytes key = arguments.at(1);
        Bytes condition = arguments.at(2);
        boolean existed = keyspace.exists(key);
        boolean holds = condition.equals(ANY_REVISION)
                ? existed
                : condition.isEmpty()
                        || condition.equals(Bytes.utf8(keyspace.revision(key).toString()));
        if (!holds) {
            return TransferCommands.CONDITION_FAILED;
        }
        JsonCommands.patch(keyspace, key, arguments.at(3));
        return Reply.flag(existed);
    }

    private static LeaderCommand onDocument(LeaderCommand command) {
        return (arguments, keyspace) -> {
            if (!keyspace.stored(arguments.at(1))
                    .map(StoredCollection::isDocument)
                    .orElse(true)) {
                throw new CommandException(BAD_REQUEST + " the key does not hold a JSON document, which is created by a"
                        + " merge patch or with the content type " + Value.DOCUMENT);
            }
            try {
                return keyspace.budget().endCommand(command.run(arguments, keyspace));
            } catch (CommandException rejected) {
                String reason = rejected.reply().text();
                throw reason.contains(" bytes")
                        ? rejected
                        : new CommandException(BAD_REQUEST + " " + reason.replaceFirst("^ERR ", ""));
            }
        };
    }
}
