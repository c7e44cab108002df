package io.quorate.core.redis;

import io.quorate.core.access.AccessRules;
import io.quorate.core.access.Declarations;
import io.quorate.core.access.Grant;
import io.quorate.core.access.GrantSyntax;
import io.quorate.core.access.Permissions;
import io.quorate.core.access.Security;
import io.quorate.core.key.Database;
import io.quorate.core.key.InternalRecord;
import io.quorate.core.key.KeyPrefix;
import io.quorate.core.key.Numbering;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A user in the notation of Redis's ACL rules. Databases are in Valkey's rule {@code db=}, and
 * those with other key patterns than the first are selectors.
 *
 * @param flags {@code on} or {@code off}, and {@code nopass} for a user that needs no password
 * @param digests of the passwords that {@code ACL SETUSER} has set. The others have no such form.
 * @param selectors as {@code ACL SETUSER} has left them; without any, the rules are derived from the grants
 */
public record AclUser(
        String name,
        List<String> flags,
        List<String> digests,
        List<String> roles,
        List<String> selectors,
        List<Grant> grants,
        Permissions permissions,
        Numbering numbering) {
    /** Unless authentication is required, this name stands for the connections that have not authenticated. */
    public static final String DEFAULT = "default";

    private static final String ALL_DATABASES = "alldbs";
    private static final int EVERY_NUMBER = -1;
    private static final Pattern SEPARATOR = Pattern.compile("[\\x00-\\x20\\x7f]");

    /** The rules of each kind, separated by spaces. */
    private record Rules(String keys, String databases, String channels, String commands) {}

    public static SortedSet<String> names(AccessRules rules) {
        SortedSet<String> names = new TreeSet<>(rules.users().keySet());
        if (rules.security() != Security.REQUIRED) {
            names.add(DEFAULT);
        }
        return names;
    }

    public static Optional<AclUser> find(AccessRules rules, Numbering numbering, String name) {
        if (name.equals(DEFAULT) && rules.security() != Security.REQUIRED) {
            return Optional.of(new AclUser(
                    name,
                    List.of("on", "nopass"),
                    List.of(),
                    List.of(),
                    List.of(),
                    AccessRules.ALL_GRANTS,
                    Permissions.ALL,
                    numbering));
        }
        return rules.users().containsKey(name) ? Optional.of(of(rules, numbering, name)) : Optional.empty();
    }

    /** Describes a user that exists. A configuration declares a disabled one without any grants. */
    public static AclUser of(AccessRules rules, Numbering numbering, String name) {
        AccessRules.User user = Objects.requireNonNull(rules.users().get(name));
        boolean isOff = user.disabled()
                || (Declarations.isDeclared(rules, name) && rules.grants(user).isEmpty());
        String state = isOff ? "off" : "on";
        return new AclUser(
                name,
                user.hashes().contains(AccessRules.User.ANY_PASSWORD) ? List.of(state, "nopass") : List.of(state),
                user.hashes().stream()
                        .filter(hash -> hash.startsWith(AccessRules.User.DIGEST))
                        .map(hash -> hash.substring(AccessRules.User.DIGEST.length()))
                        .toList(),
                user.roles(),
                Declarations.selectors(rules, name),
                rules.grants(user),
                rules.permissions(user),
                numbering);
    }

    /** Returns the line of ACL LIST. */
    public String line() {
        return joined(Stream.of(
                        Stream.of("user", name),
                        flags.stream(),
                        digests.stream().map(digest -> "#" + digest),
                        rules().stream())
                .flatMap(words -> words));
    }

    /** Returns the rules for keys, channels and commands, with each further selector in parentheses. */
    public List<String> rules() {
        List<Rules> all = parts();
        return Stream.concat(
                        Stream.of(text(all.getFirst(), "resetchannels").split(" ")),
                        all.stream().skip(1).map(selector -> "(" + text(selector, "") + ")"))
                .toList();
    }

    /** Omits {@code alldbs}, which is the default. */
    private static String text(Rules rules, String reset) {
        return joined(Stream.of(
                rules.keys(),
                rules.databases().replace(ALL_DATABASES, "").replaceAll("db=$", "resetdbs"),
                reset,
                rules.channels(),
                rules.commands()));
    }

    /** Returns the reply of ACL GETUSER. Some clients read Redis's fields by position, so the others are last. */
    public Reply details(boolean withDigests) {
        List<Rules> all = parts();
        return Reply.map(
                "flags passwords commands keys channels selectors roles databases",
                new Reply.SetReply(flags.stream().map(Reply::bulk).toList()),
                Reply.array(withDigests ? digests : List.of(), Reply::bulk),
                Reply.bulk(all.getFirst().commands()),
                Reply.bulk(all.getFirst().keys()),
                Reply.bulk(all.getFirst().channels()),
                Reply.array(all.subList(1, all.size()), AclUser::details),
                Reply.array(roles, Reply::bulk),
                Reply.bulk(all.getFirst().databases()));
    }

    private static Reply details(Rules selector) {
        Reply commands = Reply.bulk(selector.commands());
        Reply keys = Reply.bulk(selector.keys());
        Reply channels = Reply.bulk(selector.channels());
        return selector.databases().equals(ALL_DATABASES)
                ? Reply.map("commands keys channels", commands, keys, channels)
                : Reply.map(
                        "commands keys channels databases", commands, keys, channels, Reply.bulk(selector.databases()));
    }

    private static Rules parse(String rules) {
        return new Rules(words(rules, "[~%]"), words(rules, "alldbs|db="), words(rules, "&"), words(rules, "[+-]"));
    }

    /** Returns the user's main rules, and then the selectors. Redis grants that name their own keys are such rules already. */
    private List<Rules> parts() {
        if (!selectors.isEmpty()) {
            return selectors.stream().map(AclUser::parse).toList();
        }
        List<String> redis = grants.stream()
                .filter(grant -> grant.kind() == Grant.Kind.REDIS)
                .map(grant ->
                        GrantSyntax.texts(List.of(grant), numbering).getFirst().substring("redis:".length()))
                .toList();
        List<Rules> all = redis.stream()
                .map(AclUser::parse)
                .filter(each -> !each.databases().isEmpty())
                .collect(Collectors.toCollection(ArrayList::new));
        if (all.isEmpty()) {
            String own = String.join(" ", redis);
            String channels = permissions.isRedisOnly() ? words(own, "&") : channels();
            String commands = permissions.isRedisOnly() ? words(own, "[+-]") : commands();
            databasesByKeys()
                    .forEach((keys, databases) ->
                            all.add(new Rules(keys, databases, all.isEmpty() ? channels : "", commands)));
        }
        return List.copyOf(all);
    }

    private static String words(String rules, String start) {
        return joined(Stream.of(rules.split(" ", -1)).filter(word -> word.matches("(" + start + ").*")));
    }

    private static String joined(Stream<String> rules) {
        return rules.filter(rule -> !rule.isEmpty()).collect(Collectors.joining(" "));
    }

    private Stream<Grant> keyGrants() {
        return grants.stream().filter(Grant::hasKeys).flatMap(Grant::parts).filter(part -> !part.namesFunctions());
    }

    /** Groups the databases that have the same key patterns. It returns at least one group. */
    private Map<String, String> databasesByKeys() {
        SortedMap<Integer, Set<String>> patterns = new TreeMap<>();
        keyGrants()
                .forEach(grant -> patterns.computeIfAbsent(
                                grant.prefix().isEmpty()
                                        ? EVERY_NUMBER
                                        : numbering.number(grant.keys().database()),
                                _ -> new LinkedHashSet<>())
                        .add((grant.kind() == Grant.Kind.READ ? "%R~" : "~") + pattern(grant)));
        Map<String, String> groups = new LinkedHashMap<>();
        patterns.forEach((number, keys) -> groups.merge(
                String.join(" ", keys),
                number == EVERY_NUMBER ? ALL_DATABASES : "db=" + number,
                (earlier, _) -> earlier.equals(ALL_DATABASES) ? earlier : earlier + "," + number));
        return groups.isEmpty() ? Map.of("", ALL_DATABASES) : groups;
    }

    /** The notation cannot say that a channel may only be read. */
    private String channels() {
        return joined(keyGrants()
                .filter(grant -> grant.keys().database().isSharded()
                        && permissions.canSubscribeToAll(grant.keys().name()))
                .map(grant -> "&" + pattern(grant))
                .distinct());
    }

    /** Escapes the special characters of patterns, and those that would end a rule. */
    private static String pattern(Grant grant) {
        String prefix = grant.keys().name().asUtf8().orElseThrow();
        return SEPARATOR
                        .matcher(prefix.replaceAll("[*?\\[\\]\\\\]", "\\\\$0"))
                        .replaceAll(found -> Matcher.quoteReplacement(
                                "\\x%02x".formatted((int) found.group().charAt(0))))
                + "*";
    }

    /** The exceptions are the commands that need more than access to their keys. FLUSHDB is that of the sharded database. */
    private String commands() {
        if (!permissions.allowsAnything()) {
            return "-@all";
        }

        return "+@all"
                + unless(
                        permissions.admin(),
                        "-acl|deluser -acl|list -acl|load -acl|log -acl|save -acl|setuser -acl|users -client|kill -config|resetstat -config|rewrite -config|set -flushall -flushdb -script|flush -shutdown")
                + unless(permissions.monitor(), "-client|list -commandlog -latency -slowlog")
                + unless(permissions.monitor() && permissions.canRead(KeyPrefix.ALL), "-monitor")
                + unless(permissions.canRead(InternalRecord.FUNCTIONS.in(Database.SHARDED)), "-function|dump")
                + unless(
                        permissions.canWrite(InternalRecord.FUNCTIONS.in(Database.SHARDED)),
                        "-function|delete -function|flush -function|load -function|restore");
    }

    private static String unless(boolean isAllowed, String exceptions) {
        return isAllowed ? "" : " " + exceptions;
    }
}
