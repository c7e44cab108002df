package io.quorate.redis.search;

import io.quorate.api.Bytes;
import io.quorate.api.Lifetime;
import io.quorate.api.Limits;
import io.quorate.api.Value;
import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.key.Database;
import io.quorate.core.key.InternalRecord;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Keyspace;
import io.quorate.core.redis.KeyspaceEvents;
import io.quorate.core.redis.LeaderCommand;
import io.quorate.core.redis.Reply;
import io.quorate.core.redis.SpaceUse;
import io.quorate.redis.command.CommandFamily;
import io.quorate.redis.command.CommandSpec;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The commands of search indexes. Those that define them are ordinary writes of the {@link IndexCatalog}. A leader passes
 * the queries to its {@code SearchEngine}, so only those of a transaction or script run here.
 */
public final class IndexCommands {
    /** The module that clients look for, in the version whose commands these are. */
    public static final String MODULE = "search";

    public static final int MODULE_VERSION = 21_020;

    /** Makes FT._LIST reply with the commands that recreate the indexes and aliases, which FT.INFO does not fully describe. */
    public static final String WITH_COMMANDS = "WITHCOMMANDS";

    /** Each index has files and a buffer of its own on every replica. */
    static final int MAX_INDEXES = 1_000;

    private IndexCommands() {}

    public static List<CommandSpec<LeaderCommand>> all() {
        return List.of(
                writes("FT.CREATE", -5, "Creates an index.", IndexCommands::create),
                writes("FT.ALTER", -6, "Adds fields to an index.", IndexCommands::alter),
                writes("FT.DROPINDEX", -2, "Deletes an index.", IndexCommands::drop)
                        .with(SpaceUse.REMOVES),
                writes("FT.DROP", -2, "Deletes an index and its keys.", IndexCommands::drop)
                        .with(SpaceUse.REMOVES),
                writes("FT.ALIASADD", 3, "Gives an index a further name.", IndexCommands::alias),
                writes("FT.ALIASUPDATE", 3, "Moves an alias to an index.", IndexCommands::alias),
                writes("FT.ALIASDEL", 2, "Deletes an alias.", IndexCommands::deleteAlias)
                        .with(SpaceUse.REMOVES),
                reads("FT._LIST", -1, "Lists the indexes.", IndexCommands::list),
                reads("FT.INFO", 2, "Describes an index.", IndexCommands::query),
                reads("FT.SEARCH", -3, "Finds the keys that match a query.", IndexCommands::query),
                reads("FT.AGGREGATE", -3, "Groups, sorts and transforms the results of a query.", IndexCommands::query),
                reads("FT.EXPLAIN", -3, "Shows how a query is read.", IndexCommands::query),
                reads("FT.EXPLAINCLI", -3, "Shows how a query is read, as a list of lines.", IndexCommands::query),
                reads("FT.PROFILE", -5, "Runs a query, and times each of its parts.", IndexCommands::query),
                reads("FT.TAGVALS", 3, "Lists the values of a tag field.", IndexCommands::query),
                // A gateway marks the retry of a request only if it may write, and a repeated read would skip rows.
                reads("FT.CURSOR", -4, "Reads or deletes a cursor of FT.AGGREGATE.", IndexCommands::query)
                        .withFlags(CommandSpec.READONLY, CommandSpec.MAY_REPLICATE));
    }

    private static CommandSpec<LeaderCommand> reads(String name, int arity, String summary, LeaderCommand command) {
        return CommandFamily.SEARCH.reads(name, arity, summary, command).withKeys(0, 0, 0);
    }

    private static CommandSpec<LeaderCommand> writes(String name, int arity, String summary, LeaderCommand command) {
        return reads(name, arity, summary, command).withFlags(CommandSpec.WRITE).with(SpaceUse.ADDS);
    }

    private static IndexCatalog load(Keyspace keyspace) throws CommandException {
        if (keyspace.context().database().isSharded()) {
            throw CommandException.limit(
                    "ERR an index needs a database in one partition, but this one spans all:"
                            + " SELECT another database on the Redis port. With REDIS_PROFILE=yes, database 0 is in one partition");
        }
        Optional<Value> stored = keyspace.byStoredKey().stored(catalogKey(keyspace));
        return stored.isEmpty()
                ? IndexCatalog.empty()
                : IndexCatalog.decode(stored.get())
                        .orElseThrow(() -> CommandException.limit(
                                "ERR the definitions of the indexes are unreadable: flush the database"));
    }

    private static Bytes catalogKey(Keyspace keyspace) {
        return InternalRecord.INDEXES.in(keyspace.context().database());
    }

    private static Reply save(IndexCatalog catalog, Keyspace keyspace) throws CommandException {
        Value encoded = catalog.encode();
        if (catalog.definitions().size() > MAX_INDEXES || encoded.bytes().length() > Limits.MAX_VALUE_BYTES) {
            throw CommandException.limit("ERR a database has at most " + MAX_INDEXES
                    + " indexes, whose definitions have at most " + Limits.MAX_VALUE_BYTES + " bytes together");
        }
        if (catalog.definitions().isEmpty()) {
            keyspace.byStoredKey().delete(catalogKey(keyspace));
        } else {
            keyspace.byStoredKey().put(catalogKey(keyspace), encoded, Lifetime.FOREVER);
        }
        return Reply.OK;
    }

    /** Whoever may write all keys of an index may define it. */
    private static IndexDefinition permitted(IndexDefinition index, Keyspace keyspace) throws CommandException {
        Database database = keyspace.context().database();
        for (Bytes prefix : index.prefixes()) {
            if (!database.canHold(prefix)) {
                throw CommandException.limit("ERR the prefix is longer than any key");
            }
            keyspace.guard().admit(database.storedPrefix(prefix), true);
        }
        return index;
    }

    private static IndexDefinition find(IndexCatalog catalog, Bytes name, String unknown, Keyspace keyspace)
            throws CommandException {
        Bytes resolved = catalog.resolve(name).orElseThrow(() -> new CommandException(unknown));
        return permitted(
                IndexDefinition.parse(
                        Objects.requireNonNull(catalog.definitions().get(resolved))),
                keyspace);
    }

    private static Reply create(Arguments arguments, Keyspace keyspace) throws CommandException {
        IndexCatalog catalog = load(keyspace);
        if (catalog.resolve(arguments.at(1)).isPresent()) {
            throw new CommandException("Index already exists");
        }
        IndexDefinition index = permitted(IndexDefinition.parse(arguments), keyspace);
        if (index.language() == Language.CHINESE && keyspace.partition().level() < FeatureLevel.V0_7) {
            throw CommandException.limit("ERR LANGUAGE chinese cannot be used until every node runs release 0.7.0");
        }
        catalog.definitions().put(index.name(), index.toCommand());
        return save(catalog, keyspace);
    }

    private static Reply alter(Arguments arguments, Keyspace keyspace) throws CommandException {
        IndexCatalog catalog = load(keyspace);
        IndexDefinition index =
                find(catalog, arguments.at(1), IndexCatalog.UNKNOWN, keyspace).alter(arguments);
        catalog.definitions().put(index.name(), index.toCommand());
        return save(catalog, keyspace);
    }

    private static Reply drop(Arguments arguments, Keyspace keyspace) throws CommandException {
        boolean isLegacy = arguments.keyword(0).equals("FT.DROP");
        String option = arguments.count() > 2 ? arguments.keyword(2) : "";
        if (arguments.count() > 3 || !(option.isEmpty() || option.equals(isLegacy ? "KEEPDOCS" : "DD"))) {
            throw new CommandException(
                    "Unknown argument `" + Errors.abbreviate(arguments.argv().getLast()) + "`");
        }
        IndexCatalog catalog = load(keyspace);
        IndexDefinition index = find(catalog, arguments.at(1), "Unknown Index name", keyspace);
        if (isLegacy == option.isEmpty()) {
            deleteKeys(index, keyspace);
        }
        catalog.definitions().remove(index.name());
        catalog.aliases().values().removeIf(index.name()::equals);
        return save(catalog, keyspace);
    }

    private static void deleteKeys(IndexDefinition index, Keyspace keyspace) throws CommandException {
        // As a query, the command returns the keys of the index.
        Reply members =
                keyspace.partition().search(new Arguments(List.of(Bytes.utf8("FT.DROPINDEX"), index.name())), keyspace);
        if (members instanceof Reply.ErrorReply(String text)) {
            throw CommandException.limit(text);
        }
        // Any other reply has stopped the budget.
        for (Reply member : members instanceof Reply.Array(List<Reply> keys) ? keys : List.<Reply>of()) {
            Bytes key = ((Reply.Bulk) member).bytes();
            keyspace.delete(key);
            keyspace.notifyKeyspaceEvent(KeyspaceEvents.GENERIC, "del", key);
        }
    }

    private static Reply alias(Arguments arguments, Keyspace keyspace) throws CommandException {
        IndexCatalog catalog = load(keyspace);
        Bytes alias = arguments.at(1);
        String unknown = "Unknown index name (or name is an alias itself)";
        if (!catalog.definitions().containsKey(arguments.at(2))) {
            throw new CommandException(unknown);
        }
        if (catalog.definitions().containsKey(alias)
                || (catalog.aliases().containsKey(alias) && arguments.keyword(0).equals("FT.ALIASADD"))) {
            throw new CommandException("Alias already exists");
        }
        if (catalog.aliases().containsKey(alias)) {
            find(catalog, alias, unknown, keyspace);
        }
        catalog.aliases()
                .put(alias, find(catalog, arguments.at(2), unknown, keyspace).name());
        return save(catalog, keyspace);
    }

    private static Reply deleteAlias(Arguments arguments, Keyspace keyspace) throws CommandException {
        IndexCatalog catalog = load(keyspace);
        String unknown = "Alias does not exist";
        find(catalog, arguments.at(1), unknown, keyspace);
        if (catalog.aliases().remove(arguments.at(1)) == null) {
            throw new CommandException(unknown);
        }
        return save(catalog, keyspace);
    }

    private static Reply list(Arguments arguments, Keyspace keyspace) throws CommandException {
        IndexCatalog catalog = keyspace.context().database().isSharded() ? IndexCatalog.empty() : load(keyspace);
        if (arguments.count() == 2 && arguments.keyword(1).equals(WITH_COMMANDS)) {
            return Reply.array(catalog.commands(), command -> Reply.array(command.argv(), Reply.Bulk::new));
        }
        Collection<Bytes> names = catalog.definitions().keySet();
        return new Reply.SetReply(names.stream().<Reply>map(Reply.Bulk::new).toList());
    }

    private static Reply query(Arguments arguments, Keyspace keyspace) throws CommandException {
        if (load(keyspace)
                .resolve(arguments.at(arguments.keyword(0).equals("FT.CURSOR") ? 2 : 1))
                .isEmpty()) {
            throw IndexCatalog.missing(arguments);
        }
        if (arguments.keyword(0).equals("FT.CURSOR")) {
            // The request may run several times, and each run would take further rows.
            throw CommandException.limit(
                    "ERR FT.CURSOR cannot run in a script, or in a transaction with other kinds of commands");
        }
        Reply reply = keyspace.partition().search(arguments, keyspace);
        if (reply instanceof Reply.ErrorReply(String text)
                && (text.startsWith("TRYAGAIN ") || text.startsWith("OOM "))) {
            throw CommandException.limit(text);
        }
        return reply;
    }
}
