package io.quorate.resp.command;

import static io.quorate.redis.command.CommandFamily.CONNECTION;

import io.quorate.api.Bytes;
import io.quorate.core.access.Caller;
import io.quorate.core.access.Credentials;
import io.quorate.core.access.Denial;
import io.quorate.core.port.AccessService.AuthResult;
import io.quorate.core.redis.AclUser;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Reply;
import io.quorate.redis.command.CommandSpec;
import io.quorate.resp.client.ClientState;
import io.quorate.resp.client.Preparation;
import io.quorate.resp.client.Prepared;
import io.quorate.resp.discovery.ServerMode;
import io.quorate.resp.execution.RedisSettings;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/** AUTH. */
final class AuthCommands {
    private static final Reply.ErrorReply WRONG =
            Errors.failure("WRONGPASS invalid username-password pair or user is disabled.");
    private static final Reply.ErrorReply NO_PASSWORD = Errors.failure(
            "ERR AUTH <password> called without any password configured for the default user. Are you sure"
                    + " your configuration is correct?");
    private static final Reply.ErrorReply BUSY = Errors.failure("TRYAGAIN too many clients sign in at the same time");

    private static final Reply.ErrorReply NOT_READY = Errors.of(Denial.NO_RULES);

    private static final Bytes DEFAULT_USER = Bytes.utf8(AclUser.DEFAULT);

    private AuthCommands() {}

    static List<CommandSpec<Preparation>> all() {
        return List.of(
                CONNECTION.keyless("AUTH", -2, "Authenticates with a password or a token.", AuthCommands::auth),
                CONNECTION.keyless("ACL", -2, "Describes and changes users and their permissions.", AclCommands::acl));
    }

    private static Prepared auth(Arguments arguments, ClientState client) throws CommandException {
        return switch (arguments.count()) {
            case 2, 3 -> authenticate(client, client.protocol, arguments.from(1), () -> Reply.OK);
            default -> throw Errors.syntax();
        };
    }

    /**
     * @param protocol the RESP version of the reply
     * @param given the user name, if there is one, and the secret
     */
    static Prepared authenticate(ClientState client, int protocol, List<Bytes> given, Supplier<Reply> onSuccess) {
        RedisSettings settings = client.settings;
        boolean isDefault = given.size() == 1 || given.getFirst().equals(DEFAULT_USER);
        String defaultUser = settings.mode() == ServerMode.SENTINEL
                ? settings.discovery().settings.sentinelUser()
                : AclUser.DEFAULT;
        var credentials = new Credentials(isDefault ? defaultUser : text(given.getFirst()), text(given.getLast()));
        // The reply if the credentials were not needed.
        Supplier<Reply> onAnonymous = given.size() == 1 ? () -> NO_PASSWORD : isDefault ? onSuccess : () -> WRONG;
        Function<AuthResult, Reply> reply = result -> switch (result) {
            case AuthResult.Authenticated(Caller caller) -> {
                client.caller(caller);
                yield (caller.isAnonymous() ? onAnonymous : onSuccess).get();
            }
            case AuthResult.InvalidCredentials _ -> {
                client.failedToAuthenticate(credentials.user());
                yield WRONG;
            }
            case AuthResult.Busy _ -> BUSY;
            case AuthResult.NotReady _ -> NOT_READY;
        };
        return new Prepared.Authentication(
                protocol,
                callback -> client.gateway.<AuthResult>retrying(
                        (_, done) -> settings.access().authenticate(credentials, client.address(), done),
                        AuthResult.Busy.class::isInstance,
                        result -> callback.accept(reply.apply(result))));
    }

    static String text(Bytes given) {
        return new String(given.toArray(), StandardCharsets.UTF_8);
    }
}
