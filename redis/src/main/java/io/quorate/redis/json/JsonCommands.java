package io.quorate.redis.json;

import io.quorate.api.Bytes;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Keyspace;
import io.quorate.core.redis.LeaderCommand;
import io.quorate.core.redis.Reply;
import io.quorate.core.redis.SpaceUse;
import io.quorate.redis.command.CommandFamily;
import io.quorate.redis.command.CommandSpec;
import io.quorate.redis.command.CommandSpec.Span;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The table of the JSON commands, and what HTTP does with a document. */
public final class JsonCommands {
    /** What TYPE returns for a document, and the name of its module type in RDB. */
    public static final String TYPE = "ReJSON-RL";

    /** The module and the release of Redis whose commands these are, as MODULE LIST names them. */
    public static final String MODULE = "ReJSON";

    public static final int MODULE_VERSION = 80_800;

    /** {@code QUORATE.JSON key dialect command argument...} replays a logged command. It exists only while a node loads. */
    public static final CommandSpec<LeaderCommand> REPLAY =
            CommandFamily.JSON.writes("QUORATE.JSON", -4, "", JsonCommands::replay);

    /** The commands of {@link #REPLAY}: all that write, except two that run as a client's do. */
    private static final Map<String, CommandSpec<LeaderCommand>> REPLAYED = all().stream()
            .filter(spec ->
                    spec.mayWrite() && !List.of("JSON.MSET", "JSON.NUMPOWBY").contains(spec.name()))
            .collect(Collectors.toUnmodifiableMap(CommandSpec::name, spec -> spec));

    private JsonCommands() {}

    /** Returns the commands that have the effect which a logged command of any type had in the module of its server. */
    public static List<Arguments> replayed(Arguments logged, Dialect dialect) {
        if (logged.keyword(0).equals("JSON.MSET") && dialect.mayBeValkey()) {
            return IntStream.iterate(1, at -> at < logged.count(), at -> at + 3)
                    .mapToObj(at -> replay(
                            dialect, Bytes.utf8("JSON.SET"), logged.argv().subList(at, at + 3)))
                    .toList();
        }
        return List.of(
                REPLAYED.containsKey(logged.keyword(0)) ? replay(dialect, logged.at(0), logged.from(1)) : logged);
    }

    private static Arguments replay(Dialect dialect, Bytes name, List<Bytes> arguments) {
        List<Bytes> words =
                new ArrayList<>(List.of(Bytes.utf8(REPLAY.name()), arguments.get(0), Bytes.utf8(dialect.name()), name));
        words.addAll(arguments.subList(1, arguments.size()));
        return new Arguments(words);
    }

    /** Returns the logged command of a {@link #REPLAY}, and any other command as it is. */
    public static Arguments logged(Arguments command) {
        if (!command.keyword(0).equals(REPLAY.name())) {
            return command;
        }
        List<Bytes> words = new ArrayList<>(List.of(command.at(3), command.at(1)));
        words.addAll(command.from(4));
        return new Arguments(words);
    }

    private static Reply replay(Arguments arguments, Keyspace keyspace) throws CommandException {
        Arguments logged = logged(arguments);
        CommandSpec<LeaderCommand> spec = REPLAYED.get(logged.keyword(0));
        if (spec == null || !keyspace.context().environment().isLoading()) {
            throw Errors.unknownCommand(arguments);
        }
        if (!spec.acceptsArity(logged.count())) {
            throw Errors.arity(logged.name());
        }
        Call call = new Call(logged, keyspace, new Meter(keyspace.budget()), Dialect.valueOf(arguments.keyword(2)));
        return ((Call.Command) spec.handler()).run(call);
    }

    public static List<CommandSpec<LeaderCommand>> all() {
        return List.of(
                writes("SET", -4, "Sets the values at a path.", Assignments::set),
                writes("MSET", -4, "Sets values in several documents.", Assignments::setAll)
                        .withKeys(1, -1, 3, Span.ATOMIC),
                writes("MERGE", -4, "Applies a merge patch at a path.", Assignments::merge),
                removes("DEL", -2, "Removes the values at a path.", Assignments::delete),
                removes("FORGET", -2, "The same as JSON.DEL.", Assignments::delete),
                removes("CLEAR", -2, "Empties arrays and objects, and sets numbers to 0.", Assignments::clear),
                reads("GET", -2, "Returns the values at paths.", Queries::get),
                reads("MGET", -3, "Returns the values at a path in several documents.", Queries::getAll)
                        .withKeys(1, -2, 1, Span.SPLITTABLE),
                reads("TYPE", -2, "Returns the types of values.", Queries::type),
                reads("RESP", -2, "Returns values as nested arrays.", Queries::resp),
                reads("DEBUG", -2, "Returns the sizes of values.", Queries::debug)
                        .withKeys(2, 2, 1),
                reads("OBJKEYS", -2, "Returns the names of the members of objects.", Queries::names),
                reads("OBJLEN", -2, "Counts the members of objects.", Queries::members),
                changes("NUMINCRBY", 4, "Adds to numbers.", ScalarCommands.ADD),
                changes("NUMMULTBY", 4, "Multiplies numbers.", ScalarCommands.MULTIPLY),
                changes("NUMPOWBY", 4, "Raises numbers to a power.", ScalarCommands.POWER),
                changes("TOGGLE", 3, "Negates Booleans.", ScalarCommands::toggle),
                writes("STRAPPEND", -3, "Appends to strings.", ScalarCommands::append),
                reads("STRLEN", -2, "Returns the lengths of strings in bytes.", ScalarCommands::length),
                writes("ARRAPPEND", -4, "Appends values to arrays.", ArrayCommands::append),
                writes("ARRINSERT", -5, "Inserts values into arrays.", ArrayCommands::insert),
                removes("ARRPOP", -2, "Removes and returns an element of arrays.", ArrayCommands::pop),
                removes("ARRTRIM", 5, "Trims arrays to a range.", ArrayCommands::trim),
                reads("ARRINDEX", -4, "Finds a value in arrays.", ArrayCommands::index),
                reads("ARRLEN", -2, "Returns the lengths of arrays.", ArrayCommands::length));
    }

    private static CommandSpec<LeaderCommand> reads(String name, int arity, String summary, Call.Command command) {
        return CommandFamily.JSON.reads("JSON." + name, arity, summary, command);
    }

    private static CommandSpec<LeaderCommand> writes(String name, int arity, String summary, Call.Command command) {
        return CommandFamily.JSON.writes("JSON." + name, arity, summary, command);
    }

    /** As in Redis, such a command also runs in a database at its size limit. */
    private static CommandSpec<LeaderCommand> changes(String name, int arity, String summary, Call.Command command) {
        return writes(name, arity, summary, command).with(SpaceUse.REARRANGES);
    }

    private static CommandSpec<LeaderCommand> removes(String name, int arity, String summary, Call.Command command) {
        return writes(name, arity, summary, command).with(SpaceUse.REMOVES);
    }

    /** Returns what JSON.GET does for a path in a document that exists. */
    public static Bytes select(Keyspace keyspace, Bytes key, Bytes path) throws CommandException {
        Meter meter = new Meter(keyspace.budget());
        Path parsed = PathParser.parse(path, meter);
        return Queries.text(new Document(keyspace, key, meter, Dialect.OWN), parsed, parsed.isLegacy());
    }

    /** Applies a merge patch to a document, or to nothing if the key does not exist. */
    public static void patch(Keyspace keyspace, Bytes key, Bytes patch) throws CommandException {
        Meter meter = new Meter(keyspace.budget());
        Document document = new Document(keyspace, key, meter, Dialect.OWN);
        Node target = document.exists() ? document.root() : Node.of(Bytes.EMPTY, meter);
        document.replace(Assignments.merged(target, Node.of(Parser.canonical(patch, meter), meter)));
        document.save();
    }
}
