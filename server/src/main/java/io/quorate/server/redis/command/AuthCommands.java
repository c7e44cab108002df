package io.quorate.server.redis.command;

import static io.quorate.core.redis.CommandFamily.CONNECTION;

import io.quorate.api.Bytes;
import io.quorate.core.access.Caller;
import io.quorate.core.access.Credentials;
import io.quorate.core.access.Denial;
import io.quorate.core.port.AccessService;
import io.quorate.core.port.AccessService.AuthResult;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.CommandSpec;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Reply;
import io.quorate.server.redis.discovery.ServerMode;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Supplier;

/** AUTH and ACL WHOAMI. */
final class AuthCommands {
    private static final Reply.ErrorReply WRONG =
            Errors.failure("WRONGPASS invalid username-password pair or user is disabled.");
    private static final Reply.ErrorReply NO_PASSWORD = Errors.failure(
            "ERR AUTH <password> called without any password configured for the default user. Are you sure"
                    + " your configuration is correct?");
    private static final Reply.ErrorReply BUSY = Errors.failure("TRYAGAIN too many clients sign in at the same time");

    private static final Reply.ErrorReply NOT_READY = Errors.of(Denial.NO_RULES);

    private static final Bytes DEFAULT_USER = Bytes.utf8("default");

    private AuthCommands() {}

    static List<CommandSpec<Preparation>> all() {
        return List.of(
                CONNECTION.keyless("AUTH", -2, "Authenticates with a password or a token.", AuthCommands::auth),
                CONNECTION.keyless("ACL", -2, "Returns the authenticated user (ACL WHOAMI).", AuthCommands::acl));
    }

    private static Prepared auth(Arguments arguments, ClientState client) throws CommandException {
        Supplier<Reply> ok = () -> Reply.OK;
        return switch (arguments.count()) {
            case 2 ->
                authenticate(
                        client,
                        client.protocol(),
                        credentials(client, DEFAULT_USER, arguments.at(1)),
                        ok,
                        () -> NO_PASSWORD);
            case 3 -> authenticate(client, client.protocol(), arguments.from(1), ok);
            default -> throw Errors.syntax();
        };
    }

    /**
     * @param protocol the RESP version of the reply
     * @param credentials the user name and the secret
     */
    static Prepared authenticate(ClientState client, int protocol, List<Bytes> credentials, Supplier<Reply> onSuccess) {
        boolean isDefault = credentials.getFirst().equals(DEFAULT_USER);
        return authenticate(
                client,
                protocol,
                credentials(client, credentials.getFirst(), credentials.get(1)),
                onSuccess,
                isDefault ? onSuccess : () -> WRONG);
    }

    /** @param onAnonymous supplies the reply if the credentials were not needed */
    private static Prepared authenticate(
            ClientState client,
            int protocol,
            Credentials credentials,
            Supplier<Reply> onSuccess,
            Supplier<Reply> onAnonymous) {
        AccessService access = client.settings().access();
        return new Prepared.Authentication(
                protocol,
                callback -> client.cluster()
                        .<AuthResult>retrying(
                                client.settings().commandTimeoutMillis(),
                                (_, done) -> access.authenticate(credentials, client.address(), done),
                                AuthResult.Busy.class::isInstance,
                                result -> callback.accept(
                                        switch (result) {
                                            case AuthResult.Authenticated(Caller caller) -> {
                                                client.caller(caller);
                                                yield (caller.isAnonymous() ? onAnonymous : onSuccess).get();
                                            }
                                            case AuthResult.InvalidCredentials _ -> WRONG;
                                            case AuthResult.Busy _ -> BUSY;
                                            case AuthResult.NotReady _ -> NOT_READY;
                                        })));
    }

    private static Credentials credentials(ClientState client, Bytes user, Bytes secret) {
        boolean isSentinelUser = client.settings().mode() == ServerMode.SENTINEL && user.equals(DEFAULT_USER);
        return new Credentials(
                isSentinelUser ? client.settings().discovery().settings().sentinelUser() : text(user), text(secret));
    }

    private static String text(Bytes given) {
        return new String(given.toArray(), StandardCharsets.UTF_8);
    }

    private static Prepared acl(Arguments arguments, ClientState client) throws CommandException {
        if (!arguments.keyword(1).equals("WHOAMI")) {
            throw Errors.subcommand("ACL", arguments.at(1));
        }
        return new Prepared.Immediate(() -> Reply.bulk(client.user()));
    }
}
