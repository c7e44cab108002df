package io.quorate.resp.command;

import static io.quorate.redis.command.CommandFamily.CONNECTION;

import io.quorate.api.Bytes;
import io.quorate.api.Limits;
import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.key.Numbering;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Reply;
import io.quorate.redis.KeylessCommands;
import io.quorate.redis.LeaderCommands;
import io.quorate.redis.command.CommandSpec;
import io.quorate.redis.key.CopyCommands;
import io.quorate.resp.client.ClientState;
import io.quorate.resp.client.Preparation;
import io.quorate.resp.client.Prepared;
import io.quorate.resp.discovery.ServerMode;
import io.quorate.resp.protocol.ReplyWriter;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Connection management commands. */
final class ConnectionCommands {
    private static final Reply NOT_AUTHENTICATED = Errors.failure(
            "NOAUTH HELLO must be called with the client already authenticated, otherwise the HELLO <proto>"
                    + " AUTH <user> <pass> option can be used to authenticate the client and select the RESP protocol"
                    + " version at the same time");

    private ConnectionCommands() {}

    static List<CommandSpec<Preparation>> all() {
        return List.of(
                CONNECTION.keyless("HELLO", -1, "Negotiates the protocol version.", ConnectionCommands::hello),
                CONNECTION.keyless("SELECT", 2, "Selects a database.", ConnectionCommands::select),
                CONNECTION.keyless("QUIT", -1, "Closes the connection.", (_, _) -> Prepared.Control.QUIT),
                CONNECTION.keyless("RESET", 1, "Resets the connection state.", (_, _) -> Prepared.Control.RESET));
    }

    /** Records a failed SELECT, because a client that ignored the error would go on to modify the wrong database. */
    private static Prepared select(Arguments arguments, ClientState client) throws CommandException {
        long database = arguments.integer(1);
        if (database == client.selected()) {
            client.select((int) database);
            return Prepared.ofReply(Reply.OK);
        }
        boolean isQueued = client.transaction().isPresent();
        Optional<String> refusal = selectRefusal(database, client);
        if (refusal.isPresent() && isQueued) {
            throw CommandException.limit(refusal.get());
        }
        if (refusal.isPresent()) {
            client.hasInvalidDatabase = true;
            throw new CommandException(refusal.get());
        }
        client.select((int) database);
        return isQueued
                ? new Prepared.Keyed(
                        LeaderCommands.find(arguments).orElseThrow(),
                        CopyCommands.withCodes(arguments, client.settings.numbering()),
                        Optional.empty())
                : Prepared.ofReply(Reply.OK);
    }

    private static Optional<String> selectRefusal(long database, ClientState client) {
        if (client.settings.mode() == ServerMode.CLUSTER) {
            return Optional.of("ERR SELECT is not allowed in cluster mode");
        }
        if (client.transaction().isPresent() && client.gateway.service().level() < FeatureLevel.V0_7) {
            return Optional.of("ERR a transaction cannot change the database until every node runs release 0.7.0");
        }
        return Optional.of(Errors.NO_SUCH_DATABASE).filter(_ -> !Numbering.isValid(database));
    }

    private static Prepared hello(Arguments arguments, ClientState client) throws CommandException {
        int version = client.protocol;
        Bytes name = client.name;
        List<Bytes> credentials = List.of();
        if (arguments.count() > 1) {
            version = version(arguments.at(1));
        }
        for (int index = 2; index < arguments.count(); index++) {
            String option = arguments.keyword(index);
            if (option.equals("SETNAME") && index + 1 < arguments.count()) {
                name = checkedName(arguments.at(index + 1));
                index++;
            } else if (option.equals("AUTH") && index + 2 < arguments.count()) {
                credentials = arguments.from(index + 1).subList(0, 2);
                index += 2;
            } else {
                throw new CommandException(
                        "ERR Syntax error in HELLO option '" + Errors.abbreviate(arguments.at(index)) + "'");
            }
        }
        int chosen = version;
        Bytes wanted = name;
        Supplier<Reply> reply = () -> {
            if (!client.isAdmitted()) {
                client.deny("HELLO");
                return NOT_AUTHENTICATED;
            }
            client.protocol = chosen;
            client.name = wanted;
            return about(client);
        };
        return credentials.isEmpty()
                ? new Prepared.Immediate(reply)
                : AuthCommands.authenticate(client, chosen, credentials, reply);
    }

    private static int version(Bytes given) throws CommandException {
        long version = Arguments.number(given)
                .orElseThrow(() -> new CommandException("ERR Protocol version is not an integer or out of range"));
        if (version != ReplyWriter.RESP2 && version != ReplyWriter.RESP3) {
            throw new CommandException("NOPROTO unsupported protocol version");
        }
        return (int) version;
    }

    private static Reply about(ClientState client) {
        ServerMode mode = client.settings.mode();
        return Reply.map(
                "server version proto id mode role modules",
                Reply.bulk("redis"),
                Reply.bulk(KeylessCommands.REDIS_VERSION),
                new Reply.Int(client.protocol),
                new Reply.Int(client.id),
                Reply.bulk(mode.label()),
                Reply.bulk(client.settings.discovery().replicaOf(mode).isPresent() ? "replica" : "master"),
                ServerCommands.MODULES);
    }

    /** Validates a client name, which appears in the space-separated output of CLIENT LIST. */
    static Bytes checkedName(Bytes given) throws CommandException {
        boolean plain = given.length() <= Limits.MAX_CONTENT_TYPE_BYTES;
        for (int at = 0; plain && at < given.length(); at++) {
            plain = given.at(at) > ' ' && given.at(at) < 0x7F;
        }
        if (!plain) {
            throw new CommandException(
                    "ERR Client names cannot contain spaces, newlines or special characters, and have at most "
                            + Limits.MAX_CONTENT_TYPE_BYTES + " bytes.");
        }
        return given;
    }
}
