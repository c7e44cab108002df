package io.quorate.resp.command;

import io.quorate.api.Bytes;
import io.quorate.api.Problem;
import io.quorate.core.access.Caller;
import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.message.PeerQuery;
import io.quorate.core.port.AccessService;
import io.quorate.core.redis.AclUser;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Reply;
import io.quorate.redis.collection.Scores;
import io.quorate.redis.command.CommandSpec;
import io.quorate.resp.client.ClientState;
import io.quorate.resp.client.Preparation;
import io.quorate.resp.client.Prepared;
import io.quorate.resp.execution.SharedState;
import io.quorate.resp.execution.UserChanges;
import io.quorate.resp.peers.PeerQueries;
import io.quorate.resp.stats.RefusalLog;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** ACL: the cluster's users, and what they were denied. */
public final class AclCommands {
    /** Each user's line repeats the grants of its roles. */
    private static final int MAX_LIST_CHARS = 4 << 20;

    private static final int PASSWORD_BITS = 256;
    private static final int MAX_PASSWORD_BITS = 4_096;
    private static final int MAX_RULES = 2_048;
    private static final int DEFAULT_LOG_COUNT = 10;
    private static final SecureRandom RANDOM = new SecureRandom();

    private AclCommands() {}

    private static String text(Bytes given) {
        return AuthCommands.text(given);
    }

    static Prepared acl(Arguments arguments, ClientState client) throws CommandException {
        String subcommand = arguments.keyword(1);
        boolean hasArity = switch (subcommand) {
            case "WHOAMI", "USERS", "LIST", "LOAD", "SAVE" -> arguments.count() == 2;
            case "SETUSER", "DELUSER" -> arguments.count() >= 3;
            case "CAT", "GENPASS", "LOG" -> arguments.count() <= 3;
            case "GETUSER" -> arguments.count() == 3;
            case "DRYRUN" -> arguments.count() > 3;
            default -> true;
        };
        Subcommands.requireArity(arguments, hasArity);
        boolean needsAdmin = switch (subcommand) {
            case "USERS", "LIST", "LOG", "SETUSER", "DELUSER", "LOAD", "SAVE" -> true;
            case "GETUSER", "DRYRUN" -> !text(arguments.at(2)).equals(client.user());
            default -> false;
        };
        client.require(!needsAdmin || client.permissions().admin(), "ACL " + subcommand);
        return switch (subcommand) {
            case "SETUSER", "DELUSER", "LOAD", "SAVE" -> change(arguments, client);
            case "LOG" -> log(arguments, client);
            default -> describe(arguments, client);
        };
    }

    private static Prepared change(Arguments arguments, ClientState client) throws CommandException {
        String subcommand = arguments.keyword(1);
        if (arguments.count() > MAX_RULES) {
            throw new CommandException("ERR ACL " + subcommand + " takes at most " + MAX_RULES + " arguments");
        }
        List<String> words = new ArrayList<>();
        for (Bytes word : arguments.from(2)) {
            words.add(
                    word.asUtf8().orElseThrow(() -> new CommandException("ERR Quorate takes ACL rules only in UTF-8")));
        }
        if (subcommand.equals("DELUSER") && words.contains(AclUser.DEFAULT)) {
            throw new CommandException("ERR The 'default' user cannot be removed");
        }
        String names = String.join(" ", subcommand.equals("SETUSER") ? words.subList(0, 1) : words);
        UserChanges users = client.settings.server().users();
        return new Prepared.Exclusive(callback -> {
            Caller caller = client.caller();
            Consumer<Reply> audited = reply -> {
                String outcome = reply instanceof Reply.ErrorReply(String error)
                        ? error.startsWith(Problem.DEADLINE.redisError()) ? "unknown" : "refused"
                        : "applied";
                client.settings.access().audit("changed", caller, ("ACL " + subcommand + " " + names).strip(), outcome);
                callback.accept(reply);
            };
            switch (subcommand) {
                case "SETUSER" -> users.set(words.getFirst(), words.subList(1, words.size()), audited);
                case "DELUSER" -> users.delete(words, audited);
                case "LOAD" -> users.load(audited);
                default -> users.save(audited);
            }
        });
    }

    /** Answers the queries of other workers. */
    public static void serve(SharedState shared) {
        shared.peers().serve(PeerQuery.Kind.ACL_LOG, (_, reset) -> ownLog(shared.refusals(), !reset.isEmpty()));
    }

    /** Covers the workers that respond, because it is most needed when one does not. */
    private static Prepared log(Arguments arguments, ClientState client) throws CommandException {
        boolean resets = arguments.count() == 3 && arguments.keyword(2).equals("RESET");
        long count = resets || arguments.count() == 2 ? DEFAULT_LOG_COUNT : Math.max(0, arguments.integer(2));
        PeerQueries peers = client.shared().peers();
        var query = new PeerQuery(PeerQuery.Kind.ACL_LOG, resets ? arguments.from(2) : List.of());
        return Prepared.deferredReply(callback ->
                peers.queryConnected(_ -> peers.level() >= FeatureLevel.V0_7, query, others -> {
                    Reply own = ownLog(client.shared().refusals(), resets);
                    List<Reply> latest = Stream.concat(Stream.of(own), others.values().stream())
                            .flatMap(log ->
                                    log instanceof Reply.Array(List<Reply> entries) ? entries.stream() : Stream.empty())
                            .sorted(Comparator.comparingLong(AclCommands::lastUpdate)
                                    .reversed())
                            .limit(count)
                            .toList();
                    callback.accept(resets ? Reply.OK : new Reply.Array(latest));
                }));
    }

    private static long lastUpdate(Reply entry) {
        return entry instanceof Reply.MapReply(List<Map.Entry<Reply, Reply>> fields)
                        && fields.getLast().getValue() instanceof Reply.Int(long millis)
                ? millis
                : 0;
    }

    private static Reply ownLog(RefusalLog log, boolean resets) {
        if (resets) {
            log.clear(true);
        }
        long now = System.currentTimeMillis();
        return Reply.array(
                log.entries(true),
                entry -> Reply.map(
                        "count reason context object username age-seconds client-info entry-id timestamp-created timestamp-last-updated",
                        new Reply.Int(entry.count()),
                        Reply.bulk(entry.subject().reason().label()),
                        Reply.bulk(entry.subject().context()),
                        Reply.bulk(entry.subject().detail()),
                        Reply.bulk(entry.subject().user()),
                        new Reply.DoubleReply(Scores.format(Math.max(0, now - entry.lastMillis()) / 1e3)),
                        Reply.bulk(entry.clientInfo()),
                        new Reply.Int(entry.id()),
                        new Reply.Int(entry.firstMillis()),
                        new Reply.Int(entry.lastMillis())));
    }

    private static Prepared describe(Arguments arguments, ClientState client) throws CommandException {
        AccessService access = client.settings.access();
        return Prepared.ofReply(
                switch (arguments.keyword(1)) {
                    case "WHOAMI" -> Reply.bulk(client.user());
                    case "USERS" -> Reply.array(AclUser.names(access.rules()), Reply::bulk);
                    case "LIST" -> list(client);
                    case "GETUSER" ->
                        find(client, text(arguments.at(2)))
                                .map(user -> user.details(client.permissions().admin()))
                                .orElse(Reply.NULL);
                    case "DRYRUN" -> dryRun(arguments, client);
                    case "CAT" -> CatalogCommands.aclCategories(arguments);
                    case "GENPASS" -> password(arguments.count() == 2 ? PASSWORD_BITS : arguments.integer(2));
                    default -> throw Errors.subcommand("ACL", arguments.at(1));
                });
    }

    private static Optional<AclUser> find(ClientState client, String name) {
        return AclUser.find(
                client.settings.access().rules(), client.gateway.service().numbering(), name);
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
        Bytes name =
                spec.deniedKey(command, client.database(), user.permissions()).orElse(command.at(1));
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
