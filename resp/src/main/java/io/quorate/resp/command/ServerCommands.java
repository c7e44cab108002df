package io.quorate.resp.command;

import static io.quorate.redis.command.CommandFamily.SERVER;

import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Reply;
import io.quorate.platform.heap.ClientMemory;
import io.quorate.redis.command.CommandSpec;
import io.quorate.redis.json.JsonCommands;
import io.quorate.redis.search.IndexCommands;
import io.quorate.resp.client.ClientState;
import io.quorate.resp.client.Preparation;
import io.quorate.resp.client.Prepared;
import io.quorate.resp.discovery.Discovery;
import io.quorate.resp.discovery.Replication;
import io.quorate.resp.pubsub.Monitors;
import io.quorate.resp.pubsub.Subscriptions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Server management commands. */
final class ServerCommands {

    private static final Logger LOG = LoggerFactory.getLogger(ServerCommands.class);

    /** Only SAVE, NOSAVE and FORCE make a difference: a shutdown is always graceful. */
    private static final Set<String> SHUTDOWN_OPTIONS = Set.of("NOSAVE", "SAVE", "NOW", "FORCE", "SAFE");

    /** The modules of Redis whose commands are built in, with their versions. */
    static final List<Map.Entry<String, Integer>> BUILT_IN = List.of(
            Map.entry(JsonCommands.MODULE, JsonCommands.MODULE_VERSION),
            Map.entry(IndexCommands.MODULE, IndexCommands.MODULE_VERSION));

    static final Reply MODULES = Reply.array(
            BUILT_IN,
            module -> Reply.map(
                    "name ver path args",
                    Reply.bulk(module.getKey()),
                    new Reply.Int(module.getValue()),
                    Reply.bulk(""),
                    Reply.array()));

    private ServerCommands() {}

    static List<CommandSpec<Preparation>> all() {
        return List.of(
                SERVER.keyless("INFO", -1, "Returns information about this worker.", InfoCommand::of),
                SERVER.keyless("CONFIG", -2, "Returns or sets configuration parameters.", ConfigCommand::of),
                SERVER.keyless("MODULE", -2, "Lists the modules whose commands are built in.", ServerCommands::module),
                SERVER.keyless("MONITOR", 1, "Streams the commands that all workers receive.", ServerCommands::monitor),
                answer("READONLY", 1, "Has no effect: leaders serve all reads.", _ -> Reply.OK),
                answer("READWRITE", 1, "Has no effect.", _ -> Reply.OK),
                SERVER.keyless("SHUTDOWN", -1, "Shuts down a node of 'quorate serve'.", ServerCommands::shutdown),
                SERVER.keyless(
                        "ROLE", 1, "Returns the role of this port. Every port accepts writes.", ServerCommands::role),
                answer(
                        "LOLWUT",
                        -1,
                        "Returns the version.",
                        client -> new Reply.Verbatim("Quorate ver. "
                                + client.gateway.service().status().software().version() + "\n")),
                SERVER.keyless("SWAPDB", 3, "Is refused.", (_, _) -> {
                    throw CommandException.limit(
                            "ERR SWAPDB is not supported: databases are in different partitions, so it would"
                                    + " have to copy all their keys atomically. Point the clients to the other database instead");
                }));
    }

    static CommandSpec<Preparation> answer(String name, int arity, String summary, Function<ClientState, Reply> reply) {
        return SERVER.keyless(name, arity, summary, (_, client) -> Prepared.ofReply(reply.apply(client)));
    }

    private static Prepared role(Arguments arguments, ClientState client) {
        Discovery discovery = client.settings.discovery();
        return Prepared.deferredReply(callback -> client.replicaOf(
                "ROLE",
                master -> discovery.offsets.refresh(
                        () -> callback.accept(new Replication(discovery, client.settings.mode(), master).role()))));
    }

    /** Returns empty for a subcommand of MEMORY that is not a report. */
    static Optional<Prepared> memoryReport(Arguments arguments, ClientState client) throws CommandException {
        String subcommand = arguments.keyword(1);
        if (!List.of("STATS", "DOCTOR", "MALLOC-STATS").contains(subcommand)) {
            return Optional.empty();
        }
        Subcommands.requireArity(arguments, arguments.count() == 2);
        ClientMemory memory = client.settings.memory();
        return Optional.of(
                switch (subcommand) {
                    case "STATS" ->
                        new Prepared.Immediate(
                                () -> client.registry.usage.stats(memory.usage().bytes()));
                    case "DOCTOR" ->
                        Prepared.ofReply(new Reply.Verbatim(
                                "Keys are stored on disk, and memory holds only caches and requests. See INFO"
                                        + " memory.\n"));
                    default -> Prepared.ofReply(new Reply.Verbatim("Stats not supported for the current allocator"));
                });
    }

    private static Prepared module(Arguments arguments, ClientState client) throws CommandException {
        return switch (arguments.keyword(1)) {
            case "LIST" -> {
                Subcommands.requireArity(arguments, arguments.count() == 2);
                yield Prepared.ofReply(MODULES);
            }
            case "LOAD", "LOADEX", "UNLOAD" ->
                throw new CommandException(
                        "ERR modules cannot be loaded or unloaded; use FUNCTION LOAD for code in Lua");
            default -> throw Errors.subcommand("MODULE", arguments.at(1));
        };
    }

    private static Prepared monitor(Arguments arguments, ClientState client) throws CommandException {
        client.require(client.permissions().monitor(), "MONITOR");
        client.requireKeys(Monitors.isAllowed(client.permissions()), "MONITOR");
        client.gateway.requirePartitioning();
        return new Prepared.Exclusive(callback -> client.shared().monitors().add(client.subscriber, () -> {
            client.subscriber.push(Reply.OK);
            callback.accept(Subscriptions.CONFIRMED);
        }));
    }

    /** As in Redis, the client gets no reply: its connection closes with the port. */
    private static Prepared shutdown(Arguments arguments, ClientState client) throws CommandException {
        client.require(client.permissions().admin(), "SHUTDOWN");
        if (arguments.count() == 2 && arguments.keyword(1).equals("ABORT")) {
            throw new CommandException("ERR No shutdown in progress.");
        }
        List<String> options =
                arguments.from(1).stream().map(Arguments::keyword).toList();
        if (!SHUTDOWN_OPTIONS.containsAll(options) || options.containsAll(List.of("SAVE", "NOSAVE"))) {
            throw Errors.syntax();
        }
        client.refuseInTransaction();
        Runnable stop = client.settings
                .server()
                .shutdown()
                .orElseThrow(() -> new CommandException(
                        "ERR SHUTDOWN stops only a node of 'quorate serve'. Send SIGTERM to this process instead"));
        return new Prepared.Deferred(callback -> SnapshotCommands.beforeShutdown(client, options, callback, () -> {
            client.settings.access().audit("changed", client.caller(), "SHUTDOWN", "applied");
            LOG.info("The Redis client at {} has sent SHUTDOWN", client.remote);
            stop.run();
        }));
    }
}
