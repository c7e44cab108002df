package io.quorate.resp.command;

import static io.quorate.redis.command.CommandFamily.CONNECTION;

import io.quorate.api.Bytes;
import io.quorate.core.access.Caller;
import io.quorate.core.access.Credentials;
import io.quorate.core.access.Denial;
import io.quorate.core.port.AccessService;
import io.quorate.core.port.AccessService.AuthResult;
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
import io.quorate.resp.protocol.AclUser;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** AUTH, and the subcommands of ACL that change nothing. */
final class AuthCommands {
    private static final Reply.ErrorReply WRONG =
            Errors.failure("WRONGPASS invalid username-password pair or user is disabled.");
    private static final Reply.ErrorReply NO_PASSWORD = Errors.failure(
            "ERR AUTH <password> called without any password configured for the default user. Are you sure"
                    + " your configuration is correct?");
    private static final Reply.ErrorReply BUSY = Errors.failure("TRYAGAIN too many clients sign in at the same time");

    private static final Reply.ErrorReply NOT_READY = Errors.of(Denial.NO_RULES);

    private static final Bytes DEFAULT_USER = Bytes.utf8(AclUser.DEFAULT);

    /** Each user's line repeats the grants of its roles. */
    private static final int MAX_LIST_CHARS = 4 << 20;

    private static final int PASSWORD_BITS = 256;
    private static final int MAX_PASSWORD_BITS = 4_096;
    private static final SecureRandom RANDOM = new SecureRandom();

    private AuthCommands() {}

    static List<CommandSpec<Preparation>> all() {
        return List.of(
                CONNECTION.keyless("AUTH", -2, "Authenticates with a password or a token.", AuthCommands::auth),
                CONNECTION.keyless("ACL", -2, "Describes users and their permissions.", AuthCommands::acl));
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
            case AuthResult.InvalidCredentials _ -> WRONG;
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

    private static String text(Bytes given) {
        return new String(given.toArray(), StandardCharsets.UTF_8);
    }

    private static Prepared acl(Arguments arguments, ClientState client) throws CommandException {
        AccessService access = client.settings.access();
        String subcommand = arguments.keyword(1);
        boolean hasArity = switch (subcommand) {
            case "WHOAMI", "USERS", "LIST" -> arguments.count() == 2;
            case "CAT", "GENPASS" -> arguments.count() <= 3;
            case "GETUSER" -> arguments.count() == 3;
            case "DRYRUN" -> arguments.count() > 3;
            default -> true;
        };
        Subcommands.requireArity(arguments, hasArity);
        boolean showsOthers = switch (subcommand) {
            case "USERS", "LIST" -> true;
            case "GETUSER", "DRYRUN" -> !text(arguments.at(2)).equals(client.user());
            default -> false;
        };
        client.require(!showsOthers || client.permissions().admin(), "ACL " + subcommand);
        return Prepared.ofReply(
                switch (subcommand) {
                    case "WHOAMI" -> Reply.bulk(client.user());
                    case "USERS" -> Reply.array(AclUser.names(access.rules()), Reply::bulk);
                    case "LIST" -> list(client);
                    case "GETUSER" ->
                        find(client, text(arguments.at(2)))
                                .map(AclUser::details)
                                .orElse(Reply.NULL);
                    case "DRYRUN" -> dryRun(arguments, client);
                    case "CAT" -> CatalogCommands.aclCategories(arguments);
                    case "GENPASS" -> password(arguments.count() == 2 ? PASSWORD_BITS : arguments.integer(2));
                    case "LOG" -> throw new CommandException("ERR denied commands are in the audit log of each node");
                    case "SETUSER", "DELUSER", "LOAD", "SAVE" ->
                        throw new CommandException(
                                "ERR the controllers store users and roles. Change them with 'quorate user' and 'quorate role'");
                    default -> throw Errors.subcommand("ACL", arguments.at(1));
                });
    }

    private static Optional<AclUser> find(ClientState client, String name) {
        return AclUser.find(client.settings.access(), client.gateway.service().numbering(), name);
    }

    private static Reply list(ClientState client) throws CommandException {
        List<Reply> lines = new ArrayList<>();
        long chars = 0;
        for (String name : AclUser.names(client.settings.access().rules())) {
            String line = find(client, name).orElseThrow().line();
            chars += line.length();
            if (chars > MAX_LIST_CHARS) {
                throw new CommandException(
                        "ERR the list exceeds " + MAX_LIST_CHARS + " characters. Use ACL USERS and ACL GETUSER");
            }
            lines.add(Reply.bulk(line));
        }
        return new Reply.Array(lines);
    }

    /** Other commands check permissions only as they run, and MOVE and COPY do so for their destination. */
    private static Reply dryRun(Arguments arguments, ClientState client) throws CommandException {
        AclUser user = find(client, text(arguments.at(2)))
                .orElseThrow(
                        () -> new CommandException("ERR User '" + Errors.abbreviate(arguments.at(2)) + "' not found"));
        Arguments command = new Arguments(arguments.from(3));
        CommandSpec<Preparation> spec = CommandTable.find(command.at(0))
                .orElseThrow(
                        () -> new CommandException("ERR Command '" + Errors.abbreviate(command.at(0)) + "' not found"));
        if (!spec.acceptsArity(command.count())) {
            throw Errors.arity(command.name());
        }
        if (spec.hasKeys()
                ? List.of("MOVE", "COPY").contains(spec.name())
                : !spec.name().endsWith("PUBLISH")) {
            throw new CommandException("ERR ACL DRYRUN cannot check " + spec.name() + ". Use ACL GETUSER");
        }
        for (Bytes key : spec.keys(command)) {
            client.checkName(key);
        }
        String denial = "User " + user.name() + " has no permissions to ";
        if (!user.permissions().allowsAnything() || !spec.isPermitted(command, client.database(), user.permissions())) {
            return Reply.bulk(denial + "run the '" + spec.name().toLowerCase(Locale.ROOT) + "' command");
        }
        if (spec.isAllowed(command, client.database(), user.permissions())) {
            return Reply.OK;
        }
        Bytes name = spec.keys(command).stream()
                .filter(key -> !user.permissions().canRead(client.database().stored(key)))
                .findFirst()
                .or(() -> spec.keys(command).stream()
                        .filter(key ->
                                !user.permissions().canWrite(client.database().stored(key)))
                        .findFirst())
                .orElse(command.at(1));
        return Reply.bulk(denial + "access the '" + Errors.abbreviate(name) + (spec.hasKeys() ? "' key" : "' channel"));
    }

    private static Reply password(long bits) throws CommandException {
        if (bits < 1 || bits > MAX_PASSWORD_BITS) {
            throw new CommandException("ERR ACL GENPASS argument must be the number of bits for the output password,"
                    + " a positive number up to " + MAX_PASSWORD_BITS);
        }
        byte[] random = new byte[Math.ceilDiv((int) bits, Byte.SIZE)];
        RANDOM.nextBytes(random);
        return Reply.bulk(HexFormat.of().formatHex(random).substring(0, Math.ceilDiv((int) bits, 4)));
    }
}
