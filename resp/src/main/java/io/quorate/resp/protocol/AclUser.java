package io.quorate.resp.protocol;

import io.quorate.api.Bytes;
import io.quorate.core.access.AccessRules;
import io.quorate.core.access.Caller;
import io.quorate.core.access.Grant;
import io.quorate.core.access.Permissions;
import io.quorate.core.access.Security;
import io.quorate.core.key.Database;
import io.quorate.core.key.InternalRecord;
import io.quorate.core.port.AccessService;
import io.quorate.core.redis.Reply;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A user in the notation of Redis's ACL rules. It has no password hashes.
 *
 * @param flags {@code on}, and {@code nopass} for a user that needs no password
 */
public record AclUser(
        String name, List<String> flags, List<String> roles, List<Grant> grants, Permissions permissions) {
    /** Unless authentication is required, this name stands for the connections that have not authenticated. */
    public static final String DEFAULT = "default";

    private static final Pattern SEPARATOR = Pattern.compile("[\\x00-\\x20\\x7f]");

    public static SortedSet<String> names(AccessRules rules) {
        SortedSet<String> names = new TreeSet<>(rules.users().keySet());
        if (rules.security() != Security.REQUIRED) {
            names.add(DEFAULT);
        }
        return names;
    }

    public static Optional<AclUser> find(AccessService access, String name) {
        AccessRules rules = access.rules();
        if (name.equals(DEFAULT) && rules.security() != Security.REQUIRED) {
            return Optional.of(
                    new AclUser(name, List.of("on", "nopass"), List.of(), AccessRules.ALL_GRANTS, Permissions.ALL));
        }
        return Optional.ofNullable(rules.users().get(name))
                .map(user -> new AclUser(
                        name,
                        user.acceptsAnyPassword() ? List.of("on", "nopass") : List.of("on"),
                        user.roles(),
                        rules.grants(user),
                        access.of(Caller.delegated(name, ""))));
    }

    /** Returns the line of ACL LIST. */
    public String line() {
        return Stream.of(
                        "user",
                        name,
                        String.join(" ", flags),
                        keys(),
                        "resetchannels",
                        channels(),
                        commands(),
                        String.join(
                                " ",
                                selectors().stream()
                                        .skip(1)
                                        .map(rules -> "(" + words(rules, "[~%&+-]") + ")")
                                        .toList()))
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(" "));
    }

    /** Returns the reply of ACL GETUSER. Some clients read Redis's fields by position, so the roles are last. */
    public Reply details() {
        return Reply.map(
                "flags passwords commands keys channels selectors roles",
                new Reply.SetReply(flags.stream().map(Reply::bulk).toList()),
                Reply.array(),
                Reply.bulk(commands()),
                Reply.bulk(keys()),
                Reply.bulk(channels()),
                Reply.array(
                        selectors().stream().skip(1).toList(),
                        rules -> Reply.map(
                                "commands keys channels",
                                Reply.bulk(words(rules, "[+-]")),
                                Reply.bulk(words(rules, "[~%]")),
                                Reply.bulk(words(rules, "&")))),
                Reply.array(roles, Reply::bulk));
    }

    private String keys() {
        return selectors().isEmpty() ? patterns("%R~", "~") : words(selectors().getFirst(), "[~%]");
    }

    /** Returns the Redis grants that name their own keys. The first stands for the user's main rules. */
    private List<String> selectors() {
        return grants.stream()
                .filter(grant -> grant.kind() == Grant.Kind.REDIS)
                .map(Grant::prefix)
                .filter(rules -> !words(rules, "alldbs|db=").isEmpty())
                .toList();
    }

    private static String words(String rules, String start) {
        return Stream.of(rules.split(" ", -1))
                .filter(word -> word.matches("(" + start + ").*"))
                .collect(Collectors.joining(" "));
    }

    /** The notation cannot say that a channel may only be read. */
    private String channels() {
        return permissions.isRedisOnly() ? redisRules(true) : patterns("&", "&");
    }

    private String redisRules(boolean forChannels) {
        if (!selectors().isEmpty()) {
            return words(selectors().getFirst(), forChannels ? "&" : "[+-]");
        }
        return grants.stream()
                .filter(grant -> grant.kind() == Grant.Kind.REDIS)
                .flatMap(grant -> Stream.of(grant.prefix().split(" ", -1)))
                .filter(rule -> rule.startsWith("&") == forChannels)
                .collect(Collectors.joining(" "));
    }

    private String patterns(String read, String write) {
        return grants.stream()
                .filter(grant -> grant.kind() == Grant.Kind.READ || grant.kind() == Grant.Kind.WRITE)
                .map(grant -> (grant.kind() == Grant.Kind.READ ? read : write) + escaped(grant.prefix()) + "*")
                .distinct()
                .collect(Collectors.joining(" "));
    }

    /** Escapes the special characters of patterns, and those that would end a rule. */
    private static String escaped(String prefix) {
        return SEPARATOR
                .matcher(prefix.replaceAll("[*?\\[\\]\\\\]", "\\\\$0"))
                .replaceAll(found -> Matcher.quoteReplacement(
                        "\\x%02x".formatted((int) found.group().charAt(0))));
    }

    /** The exceptions are the commands that need more than access to their keys. FLUSHDB is that of database 0. */
    private String commands() {
        if (!permissions.allowsAnything()) {
            return "-@all";
        }
        if (permissions.isRedisOnly()) {
            return redisRules(false);
        }
        return "+@all"
                + unless(
                        permissions.admin(),
                        "-acl|list -acl|users -client|kill -config|resetstat -config|rewrite -config|set -flushall -flushdb -script|flush -shutdown")
                + unless(permissions.monitor(), "-client|list -commandlog -latency -slowlog")
                + unless(permissions.monitor() && permissions.canRead(Bytes.EMPTY), "-monitor")
                + unless(permissions.canRead(InternalRecord.FUNCTIONS.in(Database.SHARDED)), "-function|dump")
                + unless(
                        permissions.canWrite(InternalRecord.FUNCTIONS.in(Database.SHARDED)),
                        "-function|delete -function|flush -function|load -function|restore");
    }

    private static String unless(boolean isAllowed, String exceptions) {
        return isAllowed ? "" : " " + exceptions;
    }
}
