package io.quorate.server.redis.command;

import static io.quorate.core.redis.command.CommandFamily.CONNECTION;

import io.quorate.api.Bytes;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Reply;
import io.quorate.core.redis.command.CommandSpec;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** CLIENT: connection metadata and introspection. */
final class ClientCommands {
    /** The only client type in Quorate. */
    private static final String NORMAL = "NORMAL";

    private static final Set<String> TYPES = Set.of(NORMAL, "MASTER", "REPLICA", "SLAVE", "PUBSUB");

    private ClientCommands() {}

    static List<CommandSpec<Preparation>> all() {
        return List.of(CONNECTION.keyless(
                "CLIENT", -2, "Sets or returns information about connections.", ClientCommands::client));
    }

    private static Prepared client(Arguments arguments, ClientState client) throws CommandException {
        return switch (arguments.word(1)) {
            case "SETNAME" -> setName(arguments, client);
            case "GETNAME" -> {
                requireWords(arguments, 2);
                yield new Prepared.Immediate(
                        () -> client.name().isEmpty() ? Reply.NULL : new Reply.Bulk(client.name()));
            }
            case "ID" -> {
                requireWords(arguments, 2);
                yield Prepared.known(new Reply.Int(client.id()));
            }
            case "INFO" -> {
                requireWords(arguments, 2);
                yield new Prepared.Immediate(() -> new Reply.Verbatim(client.line()));
            }
            case "LIST" -> list(arguments, client);
            case "SETINFO" -> setInfo(arguments, client);
            case "NO-EVICT", "NO-TOUCH" -> {
                requireWords(arguments, 3);
                String wanted = arguments.word(2);
                if (!wanted.equals("ON") && !wanted.equals("OFF")) {
                    throw Errors.syntax();
                }
                yield Prepared.known(Reply.OK);
            }
            default -> throw Errors.subcommand("CLIENT", arguments.at(1));
        };
    }

    private static void requireWords(Arguments arguments, int count) throws CommandException {
        if (arguments.count() != count) {
            throw Errors.arity("client|" + arguments.word(1));
        }
    }

    private static Prepared setName(Arguments arguments, ClientState client) throws CommandException {
        requireWords(arguments, 3);
        Bytes name = ConnectionCommands.checkedName(arguments.at(2));
        return new Prepared.Immediate(() -> {
            client.name(name);
            return Reply.OK;
        });
    }

    /** Lists the clients of this worker only. */
    private static Prepared list(Arguments arguments, ClientState client) throws CommandException {
        if (!client.rights().monitor()) {
            client.auditDenial("CLIENT LIST");
            throw Errors.notAllowed("client|list");
        }
        Predicate<ClientState> wanted = listed(arguments);
        return new Prepared.Immediate(() -> new Reply.Verbatim(client.registry().all().stream()
                .filter(wanted)
                .map(ClientState::line)
                .collect(Collectors.joining())));
    }

    private static Predicate<ClientState> listed(Arguments arguments) throws CommandException {
        if (arguments.count() == 2) {
            return _ -> true;
        }
        String filter = arguments.word(2);
        if (filter.equals("TYPE") && arguments.count() == 4) {
            String type = arguments.word(3);
            if (!TYPES.contains(type)) {
                throw new CommandException("ERR Unknown client type '" + Errors.abbreviate(arguments.at(3)) + "'");
            }
            return _ -> type.equals(NORMAL);
        }
        if (!filter.equals("ID") || arguments.count() == 3) {
            throw Errors.syntax();
        }
        Set<Long> ids = new HashSet<>();
        for (Bytes given : arguments.from(3)) {
            ids.add(Arguments.number(given).orElseThrow(() -> new CommandException("ERR Invalid client ID")));
        }
        return each -> ids.contains(each.id());
    }

    private static Prepared setInfo(Arguments arguments, ClientState client) throws CommandException {
        requireWords(arguments, 4);
        Bytes value = ConnectionCommands.checkedName(arguments.at(3));
        return switch (arguments.word(2)) {
            case "LIB-NAME" ->
                new Prepared.Immediate(() -> {
                    client.library(value);
                    return Reply.OK;
                });
            case "LIB-VER" ->
                new Prepared.Immediate(() -> {
                    client.libraryVersion(value);
                    return Reply.OK;
                });
            default ->
                throw new CommandException("ERR Unrecognized option '" + Errors.abbreviate(arguments.at(2)) + "'");
        };
    }
}
