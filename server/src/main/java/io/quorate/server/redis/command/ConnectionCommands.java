package io.quorate.server.redis.command;

import static io.quorate.server.redis.command.CommandFamily.CONNECTION;

import io.quorate.api.Bytes;
import io.quorate.api.Limits;
import io.quorate.server.redis.protocol.Arguments;
import io.quorate.server.redis.protocol.Errors;
import io.quorate.server.redis.protocol.RefusedException;
import io.quorate.server.redis.protocol.Reply;
import io.quorate.server.redis.protocol.ReplyWriter;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Commands about the connection itself. */
final class ConnectionCommands {
    private static final Reply NOT_SIGNED_IN = Errors.failure(
            "NOAUTH HELLO must be called with the client already authenticated, otherwise the HELLO <proto>"
                    + " AUTH <user> <pass> option can be used to authenticate the client and select the RESP protocol"
                    + " version at the same time");

    private ConnectionCommands() {}

    static List<CommandSpec> all() {
        return List.of(
                CONNECTION.plain("PING", -1, "Answers PONG, or its argument.", ConnectionCommands::ping),
                CONNECTION.plain(
                        "ECHO",
                        2,
                        "Answers its argument.",
                        (arguments, client) -> Prepared.known(new Reply.Bulk(arguments.at(1)))),
                CONNECTION.plain("HELLO", -1, "Chooses a version of the protocol.", ConnectionCommands::hello),
                CONNECTION.plain("SELECT", 2, "Chooses database 0, the only one.", ConnectionCommands::select),
                CONNECTION.plain(
                        "QUIT",
                        -1,
                        "Closes the connection.",
                        (arguments, client) -> new Prepared.Control(Prepared.Verb.QUIT)),
                CONNECTION.plain(
                        "RESET",
                        1,
                        "Makes the connection as it was when it was opened.",
                        (arguments, client) -> new Prepared.Control(Prepared.Verb.RESET)));
    }

    private static Prepared ping(Arguments arguments, ClientState client) throws RefusedException {
        if (arguments.count() > 2) {
            throw Errors.arity("ping");
        }
        return Prepared.known(arguments.count() == 1 ? new Reply.Simple("PONG") : new Reply.Bulk(arguments.at(1)));
    }

    /**
     * Notes that another database was asked for: a client that ignores the refusal would change the keys of database 0.
     */
    private static Prepared select(Arguments arguments, ClientState client) throws RefusedException {
        boolean isThere = arguments.whole(1) == 0;
        client.astray(!isThere);
        if (!isThere) {
            throw new RefusedException("ERR DB index is out of range");
        }
        return Prepared.known(Reply.OK);
    }

    private static Prepared hello(Arguments arguments, ClientState client) throws RefusedException {
        int version = client.protocol();
        Bytes name = client.name();
        List<Bytes> credentials = List.of();
        if (arguments.count() > 1) {
            version = version(arguments.at(1));
        }
        for (int place = 2; place < arguments.count(); place++) {
            String option = arguments.word(place);
            if (option.equals("SETNAME") && place + 1 < arguments.count()) {
                name = checkedName(arguments.at(place + 1));
                place++;
            } else if (option.equals("AUTH") && place + 2 < arguments.count()) {
                credentials = arguments.from(place + 1).subList(0, 2);
                place += 2;
            } else {
                throw new RefusedException(
                        "ERR Syntax error in HELLO option '" + Errors.shown(arguments.at(place)) + "'");
            }
        }
        int chosen = version;
        Bytes wanted = name;
        Supplier<Reply> reply = () -> {
            if (!client.rights().any()) {
                client.noteRefusal("HELLO");
                return NOT_SIGNED_IN;
            }
            client.protocol(chosen);
            client.name(wanted);
            return about(client);
        };
        return credentials.isEmpty()
                ? new Prepared.Immediate(reply)
                : SignInCommands.signIn(client, chosen, credentials, reply);
    }

    private static int version(Bytes given) throws RefusedException {
        long version = Arguments.number(given)
                .orElseThrow(() -> new RefusedException("ERR Protocol version is not an integer or out of range"));
        if (version != ReplyWriter.RESP2 && version != ReplyWriter.RESP3) {
            throw new RefusedException("NOPROTO unsupported protocol version");
        }
        return (int) version;
    }

    private static Reply about(ClientState client) {
        return new Reply.Pairs(List.of(
                pair("server", Reply.bulk("redis")),
                pair("version", Reply.bulk(ServerCommands.REDIS_VERSION)),
                pair("proto", new Reply.Whole(client.protocol())),
                pair("id", new Reply.Whole(client.id())),
                pair("mode", Reply.bulk("standalone")),
                pair("role", Reply.bulk("master")),
                pair("modules", new Reply.Many(List.of()))));
    }

    static Map.Entry<Reply, Reply> pair(String name, Reply value) {
        return Map.entry(Reply.bulk(name), value);
    }

    /** Checks a name, which has to stand in lists with spaces between their members. */
    static Bytes checkedName(Bytes given) throws RefusedException {
        boolean plain = given.length() <= Limits.MAX_CONTENT_TYPE_BYTES;
        for (int at = 0; plain && at < given.length(); at++) {
            plain = given.at(at) > ' ' && given.at(at) < 0x7F;
        }
        if (!plain) {
            throw new RefusedException(
                    "ERR Client names cannot contain spaces, newlines or special characters, and have at most "
                            + Limits.MAX_CONTENT_TYPE_BYTES + " bytes.");
        }
        return given;
    }
}
