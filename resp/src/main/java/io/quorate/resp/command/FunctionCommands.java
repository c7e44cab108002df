package io.quorate.resp.command;

import io.quorate.api.Bytes;
import io.quorate.core.key.Database;
import io.quorate.core.key.InternalRecord;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Glob;
import io.quorate.core.redis.Reply;
import io.quorate.core.redis.ScriptEngine;
import io.quorate.core.redis.ScriptEngine.Program;
import io.quorate.redis.ScriptCalls;
import io.quorate.redis.command.CommandFamily;
import io.quorate.redis.command.CommandSpec;
import io.quorate.resp.client.ClientState;
import io.quorate.resp.client.Preparation;
import io.quorate.resp.client.Prepared;
import io.quorate.resp.client.Transaction;
import io.quorate.resp.discovery.ServerMode;
import io.quorate.resp.function.FunctionDump;
import io.quorate.resp.function.FunctionStore;
import io.quorate.resp.function.Libraries;
import io.quorate.resp.peers.SharedScripts.Running;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** FUNCTION and FCALL. A leader runs a function as a script: its library, with its name as the first argument. */
final class FunctionCommands {
    private interface Use {
        Prepared of(Libraries libraries) throws CommandException;
    }

    private FunctionCommands() {}

    static List<CommandSpec<Preparation>> all() {
        return List.of(
                ScriptCommands.like("EVALSHA", "FCALL", "Calls a function.", FunctionCommands::call),
                ScriptCommands.like(
                        "EVALSHA_RO", "FCALL_RO", "Calls a function that only reads.", FunctionCommands::call),
                CommandFamily.SCRIPT.keyless(
                        "FUNCTION", -2, "Manages the libraries of functions.", FunctionCommands::function));
    }

    private static Prepared withLibraries(ClientState client, Use use) throws CommandException {
        FunctionStore store = client.registry.functions;
        Optional<Libraries> cached = store.cached(client.gateway);
        return cached.isPresent()
                ? use.of(cached.get())
                : new Prepared.Deferred(callback -> store.read(
                        client.gateway,
                        libraries -> {
                            try {
                                callback.accept(use.of(libraries));
                            } catch (CommandException refused) {
                                callback.accept(Prepared.ofReply(refused.reply()));
                            }
                        },
                        error -> {
                            client.transaction().ifPresent(Transaction::abort);
                            callback.accept(Prepared.ofReply(error));
                        }));
    }

    private static Prepared call(Arguments arguments, ClientState client) throws CommandException {
        client.gateway.requirePartitioning();
        return withLibraries(client, libraries -> {
            Libraries.Callable found =
                    libraries.find(arguments.at(1)).orElseThrow(() -> new CommandException("ERR Function not found"));
            if (Arguments.number(arguments.at(2)).isEmpty()) {
                throw new CommandException("ERR Bad number of keys provided");
            }
            List<Bytes> words = new ArrayList<>(arguments.argv());
            words.add(
                    3 + ScriptCalls.keyCount(arguments),
                    Bytes.utf8(found.function().name()));
            boolean onlyReads = found.function().flags().contains("no-writes");
            if (!onlyReads && arguments.keyword(0).equals("FCALL_RO")) {
                throw new CommandException("ERR Can not execute a script with write flag using *_ro command.");
            }
            return ScriptCommands.call(
                    ScriptCommands.atLeader(onlyReads ? "EVALSHA_RO" : "EVALSHA"),
                    new Arguments(words),
                    found.program(),
                    client);
        });
    }

    private static Prepared function(Arguments arguments, ClientState client) throws CommandException {
        client.gateway.requirePartitioning();
        String subcommand = arguments.keyword(1);
        boolean hasArity = switch (subcommand) {
            case "LOAD" -> arguments.count() >= 3;
            case "RESTORE" -> arguments.count() == 3 || arguments.count() == 4;
            case "DELETE" -> arguments.count() == 3;
            case "FLUSH" -> arguments.count() <= 3;
            case "DUMP", "STATS", "KILL" -> arguments.count() == 2;
            default -> true;
        };
        Subcommands.requireArity(arguments, hasArity);
        if (List.of("LOAD", "RESTORE", "DELETE", "FLUSH").contains(subcommand)) {
            client.requireKeys(
                    client.permissions().canWrite(InternalRecord.FUNCTIONS.in(Database.SHARDED)),
                    "FUNCTION " + subcommand);
        }
        return switch (subcommand) {
            case "LOAD" -> load(arguments, client);
            case "RESTORE" -> restore(arguments, client);
            case "DELETE" ->
                change(
                        client,
                        libraries -> mayBeRepeated(client) && !libraries.has(arguments.at(2))
                                ? libraries
                                : libraries.without(arguments.at(2)),
                        Reply.OK);
            case "FLUSH" -> {
                if (arguments.count() == 3 && !List.of("SYNC", "ASYNC").contains(arguments.keyword(2))) {
                    throw new CommandException("ERR FUNCTION FLUSH only supports SYNC|ASYNC option");
                }
                yield change(client, _ -> Libraries.NONE, Reply.OK);
            }
            case "LIST" -> list(arguments, client);
            case "DUMP" -> {
                client.requireKeys(
                        client.permissions().canRead(InternalRecord.FUNCTIONS.in(Database.SHARDED)), "FUNCTION DUMP");
                yield withLibraries(client, libraries -> Prepared.ofReply(new Reply.Bulk(libraries.dump())));
            }
            case "STATS" -> statistics(client);
            case "KILL" -> ScriptCommands.kill("FUNCTION", client);
            default -> throw Errors.subcommand("FUNCTION", arguments.at(1));
        };
    }

    /** A cluster client sends each change to all masters, which share their libraries here. */
    private static boolean mayBeRepeated(ClientState client) {
        return client.settings.mode() == ServerMode.CLUSTER;
    }

    private static Libraries add(ClientState client, Libraries libraries, List<Bytes> sources, boolean replaces)
            throws CommandException {
        boolean isRepeated = mayBeRepeated(client)
                && libraries.programs().stream().map(Program::source).toList().containsAll(sources);
        return libraries.with(sources, replaces || isRepeated, client.shared().scripts().engine);
    }

    private static Prepared change(ClientState client, FunctionStore.Edit edit, Reply success) {
        FunctionStore store = client.registry.functions;
        return new Prepared.Exclusive(callback ->
                store.change(client.gateway, edit, reply -> callback.accept(reply.equals(Reply.OK) ? success : reply)));
    }

    private static Prepared load(Arguments arguments, ClientState client) throws CommandException {
        for (int index = 2; index < arguments.count() - 1; index++) {
            if (!arguments.keyword(index).equals("REPLACE")) {
                throw new CommandException("ERR Unknown option given: " + Errors.abbreviate(arguments.at(index)));
            }
        }
        ScriptEngine engine = client.shared().scripts().engine;
        Program program = Libraries.compile(arguments.argv().getLast(), engine);
        return change(
                client,
                libraries -> add(client, libraries, List.of(program.source()), arguments.count() > 3),
                Reply.bulk(program.library().orElseThrow().name()));
    }

    private static Prepared restore(Arguments arguments, ClientState client) throws CommandException {
        String policy = arguments.count() == 4 ? arguments.keyword(3) : "APPEND";
        if (!List.of("APPEND", "REPLACE", "FLUSH").contains(policy)) {
            throw new CommandException(
                    "ERR Wrong restore policy given, value should be either FLUSH, APPEND or REPLACE.");
        }
        List<Bytes> sources = FunctionDump.decode(arguments.at(2));
        return change(
                client,
                libraries -> add(
                        client, policy.equals("FLUSH") ? Libraries.NONE : libraries, sources, policy.equals("REPLACE")),
                Reply.OK);
    }

    /** As in Redis, a transaction finds no function running. The arguments of one are not shown. */
    private static Prepared statistics(ClientState client) throws CommandException {
        if (client.transaction().isPresent()) {
            return withLibraries(client, libraries -> Prepared.ofReply(statistics(libraries, Optional.empty())));
        }
        FunctionStore store = client.registry.functions;
        return Prepared.deferredReply(callback -> client.shared()
                .scripts()
                .running(
                        ScriptCommands.owner(client),
                        running -> store.read(
                                client.gateway,
                                libraries -> callback.accept(statistics(libraries, running)),
                                callback)));
    }

    private static Reply statistics(Libraries libraries, Optional<Running> running) {
        Reply counts = Reply.map(
                "libraries_count functions_count",
                new Reply.Int(libraries.programs().size()),
                new Reply.Int(libraries.countFunctions()));
        return Reply.map(
                "running_script engines",
                running.map(FunctionCommands::describe).orElse(Reply.NULL),
                Reply.map("LUA", counts));
    }

    private static Reply describe(Running function) {
        Reply name = new Reply.Bulk(function.name());
        return Reply.map(
                "name command duration_ms",
                name,
                Reply.array(Reply.bulk("fcall"), name),
                new Reply.Int(function.millis()));
    }

    private static Prepared list(Arguments arguments, ClientState client) throws CommandException {
        Map<String, String> options = new HashMap<>();
        for (int index = 2; index < arguments.count(); index++) {
            String option = arguments.keyword(index);
            if (options.containsKey(option)
                    || !List.of("WITHCODE", "LIBRARYNAME").contains(option)) {
                throw new CommandException("ERR Unknown argument " + Errors.abbreviate(arguments.at(index)));
            }
            if (option.equals("LIBRARYNAME") && ++index == arguments.count()) {
                throw new CommandException("ERR library name argument was not given");
            }
            options.put(option, arguments.keyword(index));
        }
        boolean withCode = options.containsKey("WITHCODE");
        client.requireKeys(
                !withCode || client.permissions().canRead(InternalRecord.FUNCTIONS.in(Database.SHARDED)),
                "FUNCTION LIST");
        Glob pattern = new Glob(Bytes.utf8(options.getOrDefault("LIBRARYNAME", "*")));
        return withLibraries(
                client,
                libraries -> Prepared.ofReply(new Reply.Array(libraries.programs().stream()
                        .filter(program -> pattern.matches(Bytes.utf8(
                                program.library().orElseThrow().name().toUpperCase(Locale.ROOT))))
                        .map(program -> describe(program, withCode))
                        .toList())));
    }

    private static Reply describe(Program program, boolean withCode) {
        ScriptEngine.Library library = program.library().orElseThrow();
        List<Reply> functions = library.functions().stream()
                .map(function -> Reply.map(
                        "name description flags",
                        Reply.bulk(function.name()),
                        function.description().<Reply>map(Reply.Bulk::new).orElse(Reply.NULL),
                        new Reply.SetReply(function.flags().stream()
                                .<Reply>map(Reply.Simple::new)
                                .toList())))
                .toList();
        Reply[] values = {
            Reply.bulk(library.name()), Reply.bulk("LUA"), new Reply.Array(functions), new Reply.Bulk(program.source())
        };
        return Reply.map("library_name engine functions library_code", Arrays.copyOf(values, withCode ? 4 : 3));
    }
}
