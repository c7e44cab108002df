package io.quorate.resp.command;

import static io.quorate.redis.command.CommandFamily.SERVER;

import io.quorate.api.Bytes;
import io.quorate.core.access.RedisRules;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Glob;
import io.quorate.core.redis.Reply;
import io.quorate.redis.command.AclCategories;
import io.quorate.redis.command.CommandFamily;
import io.quorate.redis.command.CommandSpec;
import io.quorate.redis.json.JsonCommands;
import io.quorate.redis.search.IndexCommands;
import io.quorate.resp.client.Preparation;
import io.quorate.resp.client.Prepared;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** COMMAND: introspection of the command table. */
public final class CatalogCommands {
    /** The replies of COMMAND INFO by command or subcommand. Cluster clients ask for all of them when they connect. */
    private static final Map<String, Reply> INFOS = new ConcurrentHashMap<>();

    private CatalogCommands() {}

    static List<CommandSpec<Preparation>> all() {
        Preparation command = (arguments, _) -> Prepared.ofReply(reply(arguments));
        return List.of(SERVER.keyless("COMMAND", -1, "Returns information about commands.", command));
    }

    public static Reply reply(Arguments arguments) throws CommandException {
        return switch (arguments.count() == 1 ? "INFO" : arguments.keyword(1)) {
            case "COUNT" -> new Reply.Int(CommandTable.all().size());
            case "LIST" ->
                new Reply.Array(CommandTable.all().stream()
                        .filter(listed(arguments))
                        .map(spec -> Reply.bulk(lower(spec)))
                        .toList());
            case "GETKEYS", "GETKEYSANDFLAGS" -> keys(arguments);
            case "DOCS" -> docs(named(arguments.from(2)));
            case "INFO" -> infos(arguments);
            default -> throw Errors.subcommand("COMMAND", arguments.at(1));
        };
    }

    private static Reply keys(Arguments arguments) throws CommandException {
        Subcommands.requireArity(arguments, arguments.count() >= 3);
        Arguments command = new Arguments(arguments.from(2));
        CommandSpec<Preparation> spec = CommandTable.find(command.at(0))
                .orElseThrow(() -> new CommandException("ERR Invalid command specified"));
        if (!spec.hasKeys()) {
            throw new CommandException("ERR The command has no key arguments");
        }
        if (!spec.acceptsArity(command.count())) {
            throw new CommandException("ERR Invalid number of arguments specified for command");
        }
        List<Reply> keys = new ArrayList<>();
        for (Bytes key : spec.keys(command)) {
            boolean mayChange = spec.destination() == 0 ? spec.mayWrite() : key.equals(command.at(spec.destination()));
            keys.add(
                    arguments.keyword(1).equals("GETKEYS")
                            ? new Reply.Bulk(key)
                            : Reply.array(new Reply.Bulk(key), keyFlags(mayChange)));
        }
        return new Reply.Array(keys);
    }

    private static Reply keyFlags(boolean mayChange) {
        Stream<String> flags = mayChange ? Stream.of("RW", "access", "update") : Stream.of("RO", "access");
        return new Reply.SetReply(flags.<Reply>map(Reply.Simple::new).toList());
    }

    private static Predicate<CommandSpec<Preparation>> listed(Arguments arguments) throws CommandException {
        if (arguments.count() == 2) {
            return _ -> true;
        }
        if (arguments.count() != 5 || !arguments.keyword(2).equals("FILTERBY")) {
            throw Errors.syntax();
        }
        String wanted = arguments.keyword(4).toLowerCase(Locale.ROOT);
        Glob pattern = new Glob(Bytes.utf8(wanted));
        return switch (arguments.keyword(3)) {
            case "PATTERN" -> spec -> pattern.matches(Bytes.utf8(lower(spec)));
            case "ACLCAT" -> spec -> categories(spec).contains(wanted);
            case "MODULE" ->
                spec -> (spec.family() == CommandFamily.JSON && wanted.equalsIgnoreCase(JsonCommands.MODULE))
                        || (spec.family() == CommandFamily.SEARCH && wanted.equalsIgnoreCase(IndexCommands.MODULE));
            default -> throw Errors.syntax();
        };
    }

    /** ACL CAT: the categories, or the commands in one. */
    static Reply aclCategories(Arguments arguments) throws CommandException {
        Stream<CommandSpec<Preparation>> all = CommandTable.all().stream();
        if (arguments.count() == 2) {
            return new Reply.Array(all.flatMap(spec -> categories(spec).stream())
                    .distinct()
                    .sorted()
                    .map(Reply::bulk)
                    .toList());
        }
        String wanted = arguments.keyword(2).toLowerCase(Locale.ROOT);
        List<Reply> names = all.filter(spec -> categories(spec).contains(wanted))
                .map(spec -> Reply.bulk(lower(spec)))
                .toList();
        if (names.isEmpty()) {
            throw new CommandException("ERR Unknown category '" + Errors.abbreviate(arguments.at(2)) + "'");
        }
        return new Reply.Array(names);
    }

    /** Returns the Redis ACL categories of a command. */
    private static List<String> categories(CommandSpec<Preparation> spec) {
        return RedisRules.CATEGORIES.stream()
                .filter(category -> AclCategories.contains(category, spec, ""))
                .toList();
    }

    private static Collection<CommandSpec<Preparation>> named(List<Bytes> names) {
        if (names.isEmpty()) {
            return CommandTable.all();
        }
        return names.stream()
                .map(CatalogCommands::find)
                .flatMap(Optional::stream)
                .distinct()
                .toList();
    }

    /** Also finds a subcommand, such as {@code config|get}. It has the flags and the least arity of its command. */
    private static Optional<CommandSpec<Preparation>> find(Bytes name) {
        String[] words = Arguments.keyword(name).split("\\|", 2);
        if (words.length == 1) {
            return CommandTable.find(name);
        }
        return Subcommands.usage(words[0], words[1])
                .flatMap(usage -> CommandTable.find(Bytes.utf8(words[0])).map(spec -> {
                    int key = usage.contains("<key>") ? spec.firstKey() : 0;
                    return spec.family().row(words[0] + "|" + words[1], -2, spec.flags(), key, usage, spec.handler());
                }));
    }

    private static Reply docs(Collection<CommandSpec<Preparation>> specs) {
        List<Map.Entry<Reply, Reply>> docs = new ArrayList<>();
        for (CommandSpec<Preparation> spec : specs) {
            CommandFamily family = spec.family();
            Reply group = Reply.bulk(family == CommandFamily.ZSET ? "sorted-set" : family.label());
            docs.add(Map.entry(Reply.bulk(lower(spec)), Reply.map("summary group", Reply.bulk(spec.summary()), group)));
        }
        return new Reply.MapReply(docs);
    }

    private static Reply infos(Arguments arguments) {
        if (arguments.count() <= 2) {
            return Reply.array(CommandTable.all(), CatalogCommands::info);
        }
        return Reply.array(
                arguments.from(2), name -> find(name).map(CatalogCommands::info).orElse(Reply.NULL));
    }

    private static Reply info(CommandSpec<Preparation> command) {
        return INFOS.computeIfAbsent(command.name(), _ -> describe(command));
    }

    private static Reply describe(CommandSpec<Preparation> command) {
        // Cluster clients route a shard channel like a key.
        CommandSpec<Preparation> spec = switch (command.name()) {
            case "SPUBLISH" -> command.withKeys(1, 1, 1);
            case "SSUBSCRIBE", "SUNSUBSCRIBE" -> command.withKeys(1, -1, 1);
            default -> command;
        };
        Reply none = Reply.array();
        return Reply.array(
                Reply.bulk(lower(spec)),
                new Reply.Int(spec.arity()),
                Reply.array(spec.flags(), Reply.Simple::new),
                new Reply.Int(spec.firstKey()),
                new Reply.Int(spec.lastKey()),
                new Reply.Int(spec.step()),
                Reply.array(categories(spec), category -> new Reply.Simple("@" + category)),
                none,
                new Reply.Array(keySpecifications(spec)),
                none);
    }

    private static List<Reply> keySpecifications(CommandSpec<?> spec) {
        List<Reply> all = new ArrayList<>();
        int first = spec.firstKey();
        if (spec.destination() > 0 && first != spec.lastKey()) {
            all.add(specification(spec.destination() == first, from(first), range(0, 1, 0)));
            first++;
        }
        boolean writesAll = spec.mayWrite() && spec.destination() == 0;
        if (first > 0) {
            all.add(specification(
                    writesAll || spec.destination() == first,
                    from(first),
                    range(spec.lastKey() < 0 ? spec.lastKey() : spec.lastKey() - first, spec.step(), 0)));
        }
        spec.movableKeys().ifPresent(finder -> {
            if (finder instanceof CommandSpec.CountedKeys(int index, int step)) {
                all.add(specification(
                        writesAll,
                        from(index),
                        search("keynum", "keynumidx firstkey keystep", Reply.ZERO, Reply.ONE, new Reply.Int(step))));
            } else if (spec.family() == CommandFamily.STREAM) {
                all.add(specification(writesAll, after("STREAMS", -spec.arity() - 3), range(-1, 1, 2)));
            } else if (spec.family() == CommandFamily.GEO) {
                List.of("STORE", "STOREDIST")
                        .forEach(word -> all.add(specification(true, after(word, -spec.arity()), range(0, 1, 0))));
            } else {
                all.add(specification(writesAll, search("unknown", ""), search("unknown", "")));
            }
        });
        return all;
    }

    private static Reply specification(boolean mayChange, Reply start, Reply extent) {
        return Reply.map("flags begin_search find_keys", keyFlags(mayChange), start, extent);
    }

    private static Reply from(int index) {
        return search("index", "index", new Reply.Int(index));
    }

    private static Reply after(String keyword, int start) {
        return search("keyword", "keyword startfrom", Reply.bulk(keyword), new Reply.Int(start));
    }

    private static Reply range(int last, int step, int limit) {
        return search("range", "lastkey keystep limit", new Reply.Int(last), new Reply.Int(step), new Reply.Int(limit));
    }

    private static Reply search(String type, String names, Reply... values) {
        return Reply.map("type spec", Reply.bulk(type), Reply.map(names, values));
    }

    private static String lower(CommandSpec<Preparation> spec) {
        return spec.name().toLowerCase(Locale.ROOT);
    }
}
