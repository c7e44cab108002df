package io.quorate.resp.command;

import static io.quorate.redis.command.CommandFamily.CONNECTION;

import io.quorate.api.Bytes;
import io.quorate.core.cluster.SizeLimit;
import io.quorate.core.message.PeerQuery;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Reply;
import io.quorate.redis.command.CommandSpec;
import io.quorate.resp.client.ClientFilter;
import io.quorate.resp.client.ClientRegistry;
import io.quorate.resp.client.ClientState;
import io.quorate.resp.client.Preparation;
import io.quorate.resp.client.Prepared;
import io.quorate.resp.discovery.AddressLists;
import io.quorate.resp.peers.PeerQueries;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** CLIENT: connection metadata and introspection. */
public final class ClientCommands {

    private ClientCommands() {}

    static List<CommandSpec<Preparation>> all() {
        return List.of(CONNECTION.keyless(
                "CLIENT", -2, "Sets or returns information about connections.", ClientCommands::client));
    }

    private static Prepared client(Arguments arguments, ClientState client) throws CommandException {
        boolean hasArity = switch (arguments.keyword(1)) {
            case "GETNAME", "ID", "INFO", "GETREDIR", "TRACKINGINFO" -> arguments.count() == 2;
            case "SETNAME", "REPLY", "CACHING", "NO-EVICT", "NO-TOUCH" -> arguments.count() == 3;
            case "UNBLOCK" -> arguments.count() == 3 || arguments.count() == 4;
            case "SETINFO" -> arguments.count() == 4;
            case "KILL", "TRACKING" -> arguments.count() >= 3;
            default -> true;
        };
        Subcommands.requireArity(arguments, hasArity);
        return switch (arguments.keyword(1)) {
            case "SETNAME" -> {
                Bytes name = ConnectionCommands.checkedName(arguments.at(2));
                yield Prepared.ofAction(() -> client.name = name);
            }
            case "GETNAME" ->
                new Prepared.Immediate(() -> client.name.isEmpty() ? Reply.NULL : new Reply.Bulk(client.name));
            case "ID" -> Prepared.ofReply(new Reply.Int(client.id));
            case "INFO" -> {
                // The pipeline records an immediate command only after its reply is known.
                client.startCommand();
                yield new Prepared.Immediate(() -> new Reply.Verbatim(client.line()));
            }
            case "LIST" -> list(arguments, client);
            case "UNBLOCK" -> unblock(arguments, client);
            case "KILL" -> kill(arguments, client);
            case "REPLY" -> reply(arguments, client);
            case "TRACKING" -> TrackingCommands.tracking(arguments, client);
            case "CACHING" -> TrackingCommands.caching(arguments.keyword(2), client);
            case "GETREDIR" -> Prepared.ofReply(TrackingCommands.redirect(client));
            case "TRACKINGINFO" -> Prepared.ofReply(TrackingCommands.describe(client));
            case "CAPA" -> Prepared.ofReply(Reply.OK);
            case "SETINFO" -> setInfo(arguments, client);
            case "NO-EVICT" -> {
                boolean isOn = isOn(arguments);
                yield Prepared.ofAction(() -> client.memory.isProtected = isOn);
            }
            case "NO-TOUCH" -> noTouch(isOn(arguments), client);
            default -> throw Errors.subcommand("CLIENT", arguments.at(1));
        };
    }

    private static boolean isOn(Arguments arguments) throws CommandException {
        return switch (arguments.keyword(2)) {
            case "ON" -> true;
            case "OFF" -> false;
            default -> throw Errors.syntax();
        };
    }

    /** Only the eviction policies that follow reads record them, and they do so for all clients. */
    private static Prepared noTouch(boolean isOn, ClientState client) throws CommandException {
        SizeLimit limit = client.settings.config().get().limitOf(client.database());
        if (isOn && limit.maxBytes() > 0 && limit.policy().label().matches(".*-(lru|lfu)")) {
            throw new CommandException("ERR CLIENT NO-TOUCH is not supported with the policy "
                    + limit.policy().label() + ", which counts the reads of all clients");
        }
        return Prepared.ofReply(Reply.OK);
    }

    private static Prepared reply(Arguments arguments, ClientState client) throws CommandException {
        client.refuseInTransaction();
        client.silence(
                switch (arguments.keyword(2)) {
                    case "ON" -> 0;
                    case "SKIP" -> 2;
                    case "OFF" -> Long.MAX_VALUE;
                    default -> throw Errors.syntax();
                });
        return Prepared.ofReply(Reply.OK);
    }

    /** Closes connections at all workers. The caller's own is closed after its reply. */
    private static Prepared kill(Arguments arguments, ClientState client) throws CommandException {
        client.require(client.permissions().admin(), "CLIENT KILL");
        client.gateway.requirePartitioning();
        boolean isByAddress = arguments.count() == 3;
        List<Bytes> words = isByAddress ? List.of(Bytes.utf8("ADDR"), arguments.at(2)) : arguments.from(2);
        ClientFilter filter = new ClientFilter(new Arguments(words));
        return new Prepared.Exclusive(callback -> {
            boolean killsItself = (isByAddress || filter.includesCaller) && filter.test(client);
            long own = kill(client.registry, filter.and(other -> other != client)) + (killsItself ? 1 : 0);
            Function<Collection<Reply>, Reply> combine = replies -> {
                long all = own;
                for (Reply reply : replies) {
                    all += reply instanceof Reply.Int(long count) ? count : 0;
                }
                return !isByAddress ? new Reply.Int(all) : all > 0 ? Reply.OK : Errors.failure("ERR No such client");
            };
            client.shared().peers().queryAll(new PeerQuery(PeerQuery.Kind.KILL_CLIENTS, words), combine, reply -> {
                callback.accept(reply);
                if (killsItself) {
                    client.gateway.after(1, client.subscriber.output::abort);
                }
            });
        });
    }

    private static long kill(ClientRegistry registry, Predicate<ClientState> filter) {
        List<ClientState> victims = registry.all().stream().filter(filter).toList();
        victims.forEach(victim -> victim.subscriber.output.abort());
        return victims.size();
    }

    /** It finds only this worker's clients, and only those of the same user. */
    private static Prepared unblock(Arguments arguments, ClientState client) throws CommandException {
        long id = arguments.integer(2);
        Reply reply = switch (arguments.count() == 3 ? "TIMEOUT" : arguments.keyword(3)) {
            case "TIMEOUT" -> new Reply.NullArray();
            case "ERROR" -> Errors.failure("UNBLOCKED client unblocked via CLIENT UNBLOCK");
            default -> throw new CommandException("ERR CLIENT UNBLOCK reason should be TIMEOUT or ERROR");
        };
        String user = client.user();
        Function<ClientState, Boolean> unblock = other -> other.user().equals(user) && other.blocking.unblock(reply);
        ClientRegistry registry = client.registry;
        // Only a command that needs no other loop can wait for the EXEC of its transaction.
        return registry.isOnOtherLoop(id)
                ? Prepared.deferredReply(
                        callback -> registry.ask(id, unblock, done -> callback.accept(Reply.flag(done.orElse(false)))))
                : new Prepared.Immediate(
                        () -> Reply.flag(registry.find(id).map(unblock).orElse(false)));
    }

    /** Answers the queries of other workers. */
    public static void serve(PeerQueries peers, ClientRegistry registry) {
        peers.serve(PeerQuery.Kind.CLIENTS, (_, type) -> new Reply.Verbatim(lines(registry, type)));
        peers.serve(PeerQuery.Kind.FUNCTIONS_CHANGED, (_, _) -> registry.functions.invalidate());
        peers.serve(
                PeerQuery.Kind.HAS_CLIENT,
                (_, words) -> Reply.flag(registry.all().stream()
                        .map(ClientState::connection)
                        .anyMatch(AddressLists.Connection.of(words)::isOfSameClient)));
        peers.serve(PeerQuery.Kind.KILL_CLIENTS, (_, words) -> {
            try {
                return new Reply.Int(kill(registry, new ClientFilter(new Arguments(words))));
            } catch (CommandException malformed) {
                return malformed.reply();
            }
        });
    }

    /** Lists the clients that the port reports. IDs select among the clients of this worker's loops. */
    private static Prepared list(Arguments arguments, ClientState client) throws CommandException {
        client.require(client.permissions().monitor(), "CLIENT LIST");
        if (arguments.count() > 3 && arguments.keyword(2).equals("ID")) {
            Set<Long> ids = new TreeSet<>();
            for (Bytes given : arguments.from(3)) {
                ids.add(Arguments.number(given).orElseThrow(() -> new CommandException("ERR Invalid client ID")));
            }
            return Prepared.deferredReply(callback -> list(ids, client.registry, callback));
        }
        List<Bytes> type = type(arguments);
        PeerQueries peers = client.shared().peers();
        Predicate<String> workers = client.subscriber.view.workers();
        Supplier<String> own = () -> workers.test(peers.self) ? lines(client.registry, type) : "";
        return Prepared.deferredReply(callback -> peers.query(
                workers,
                new PeerQuery(PeerQuery.Kind.CLIENTS, type),
                replies -> new Reply.Verbatim(replies.stream()
                        .map(reply -> reply instanceof Reply.Verbatim(String text) ? text : "")
                        .collect(Collectors.joining("", own.get(), ""))),
                callback));
    }

    private static void list(Set<Long> ids, ClientRegistry registry, Consumer<Reply> callback) {
        Map<Long, String> lines = new TreeMap<>();
        for (long id : ids) {
            registry.ask(id, ClientState::line, line -> {
                lines.put(id, line.orElse(""));
                if (lines.size() == ids.size()) {
                    callback.accept(new Reply.Verbatim(String.join("", lines.values())));
                }
            });
        }
    }

    /** Returns the type that is asked for, or nothing for all types. */
    private static List<Bytes> type(Arguments arguments) throws CommandException {
        if (arguments.count() == 2) {
            return List.of();
        }
        if (arguments.count() != 4 || !arguments.keyword(2).equals("TYPE")) {
            throw Errors.syntax();
        }
        ClientFilter.checkType(arguments.at(3));
        return arguments.from(3);
    }

    private static String lines(ClientRegistry registry, List<Bytes> type) {
        return registry.all().stream()
                .filter(client -> type.isEmpty() || ClientFilter.hasType(client, type.getFirst()))
                .map(ClientState::line)
                .collect(Collectors.joining());
    }

    private static Prepared setInfo(Arguments arguments, ClientState client) throws CommandException {
        Bytes value = ConnectionCommands.checkedName(arguments.at(3));
        return switch (arguments.keyword(2)) {
            case "LIB-NAME" -> Prepared.ofAction(() -> client.library = value);
            case "LIB-VER" -> Prepared.ofAction(() -> client.libraryVersion = value);
            default ->
                throw new CommandException("ERR Unrecognized option '" + Errors.abbreviate(arguments.at(2)) + "'");
        };
    }
}
