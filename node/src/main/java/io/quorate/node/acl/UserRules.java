package io.quorate.node.acl;

import io.quorate.core.access.AccessRules;
import io.quorate.core.access.AccessRules.User;
import io.quorate.core.access.Grant;
import io.quorate.core.access.Grant.Kind;
import io.quorate.core.key.Numbering;
import io.quorate.node.access.DeclaredUser;
import io.quorate.node.access.Secrets;
import io.quorate.node.config.InvalidSettingsException;
import io.quorate.node.config.Line;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/**
 * Translates the rules of one ACL user. Each {@link Selector} becomes a {@code redis:} grant, unless the user may do
 * everything, and prefixes become grants of their own. The result never allows more than the rules do in Redis.
 */
public final class UserRules {
    /** What all users of a configuration share. The roles are Valkey's, by name. */
    public record Context(
            boolean hasAllChannels,
            boolean hasCertificates,
            Numbering numbering,
            int databases,
            Map<String, Line> roles) {
        /** The default of Redis's directive {@code databases}. */
        public static final int REDIS_DATABASES = 16;

        Context with(Numbering other) {
            return new Context(hasAllChannels, hasCertificates, other, databases, roles);
        }
    }

    private static final List<String> ADMIN_COMMANDS = List.of(
            "ACL DELUSER",
            "ACL DRYRUN",
            "ACL GETUSER",
            "ACL LIST",
            "ACL LOAD",
            "ACL LOG",
            "ACL SAVE",
            "ACL SETUSER",
            "ACL USERS",
            "CLIENT KILL",
            "CONFIG RESETSTAT",
            "CONFIG REWRITE",
            "CONFIG SET",
            "FLUSHALL",
            "FLUSHDB",
            "SCRIPT FLUSH",
            "SHUTDOWN");

    private static final List<String> MONITOR_COMMANDS = List.of(
            "CLIENT LIST",
            "COMMANDLOG GET",
            "LATENCY HISTOGRAM",
            "LATENCY LATEST",
            "MONITOR",
            "SLOWLOG GET",
            "SLOWLOG LEN");

    private static final List<String> FUNCTION_COMMANDS =
            List.of("FUNCTION DELETE", "FUNCTION DUMP", "FUNCTION FLUSH", "FUNCTION LOAD", "FUNCTION RESTORE");

    /** Keeps a user enabled who has only a certificate. Nobody can find a password with this SHA-256 digest. */
    private static final String DIGEST_OF_NO_PASSWORD = "0".repeat(64);

    private static final int MAX_SELECTORS = 32;

    /** Leaves room for the grants for Redis commands, functions, monitoring and administration. */
    private static final int MAX_PREFIXES = AccessRules.MAX_LIST_LENGTH - 4;

    private final Line line;
    private final Context context;

    /** As the cluster stores them. Those of the rules are digests. */
    private final Set<String> hashes = new LinkedHashSet<>();

    private final List<Selector> selectors = new ArrayList<>();
    private final List<String> roles = new ArrayList<>();
    private boolean isOn;
    private boolean acceptsAnyPassword;

    /** @param line {@code user NAME RULE...} or {@code role NAME RULE...} */
    UserRules(Line line, Context context) throws InvalidSettingsException {
        this.line = line;
        this.context = context;
        reset();
        apply(line.values().subList(1, line.values().size()));
    }

    void apply(List<String> words) throws InvalidSettingsException {
        for (int at = 0; at < words.size(); at++) {
            StringBuilder rule = new StringBuilder(words.get(at));
            while (rule.indexOf("(") == 0 && !words.get(at).endsWith(")") && at + 1 < words.size()) {
                rule.append(' ').append(words.get(++at));
            }
            apply(rule.toString(), at + 1);
        }
    }

    /** Continues from the state and the passwords of a stored user. */
    void adopt(User user) {
        isOn = !user.disabled();
        resetPasswords(user.hashes().contains(User.ANY_PASSWORD));
        hashes.addAll(acceptsAnyPassword ? List.of() : user.hashes());
    }

    User user(List<String> ownRoles) throws InvalidSettingsException {
        if (hashes.size() > DeclaredUser.MAX_PASSWORDS) {
            throw line.error("has more than " + DeclaredUser.MAX_PASSWORDS + " passwords. Remove the unused ones.");
        }
        return User.of(isOn, acceptsAnyPassword ? List.of(User.ANY_PASSWORD) : List.copyOf(hashes), ownRoles);
    }

    /** Returns the rules of each selector, including those of the roles, the main one first. */
    List<String> selectors() throws InvalidSettingsException {
        expandRoles();
        return Stream.concat(
                        Stream.of(selectors.getFirst().text()),
                        selectors.stream().skip(1).map(Selector::text).distinct())
                .toList();
    }

    private void expandRoles() throws InvalidSettingsException {
        for (String role : roles) {
            Line definition = context.roles().get(role);
            if (definition == null) {
                throw line.error("has the role " + role + ", which no line defines.");
            }
            selectors.addAll(new UserRules(definition, context).selectors);
        }
        roles.clear();
    }

    static void checkName(Line line) throws InvalidSettingsException {
        if (line.values().isEmpty() || !AccessRules.isName(line.values().getFirst())) {
            throw line.error(
                    "needs a name of 1 to 128 letters, digits, '.', '_', '@' or '-', starting with a letter or digit.");
        }
    }

    public static DeclaredUser translate(Line line, Context context) throws InvalidSettingsException {
        checkName(line);
        UserRules user = new UserRules(line, context);
        String name = line.values().getFirst();
        if (!user.isOn) {
            return new DeclaredUser(name, List.of(), false, List.of());
        }
        List<String> digests = user.user(List.of()).hashes().stream()
                .filter(_ -> !user.acceptsAnyPassword)
                .map(hash -> hash.substring(User.DIGEST.length()))
                .toList();
        boolean hasOnlyCertificate = context.hasCertificates() && digests.isEmpty() && !user.acceptsAnyPassword;
        List<Grant> grants = user.grants(0);
        return new DeclaredUser(
                name,
                hasOnlyCertificate ? List.of(DIGEST_OF_NO_PASSWORD) : digests,
                user.acceptsAnyPassword,
                grants,
                grants.equals(AccessRules.ALL_GRANTS)
                        ? Optional.empty()
                        : Optional.of(actual -> grants(line, context.with(actual))));
    }

    /** The rules have been checked, but other numbers may make them too long. */
    private static List<Grant> grants(Line line, Context context) {
        try {
            return translate(line, context).grants();
        } catch (InvalidSettingsException tooLong) {
            LoggerFactory.getLogger(UserRules.class).error("{} The user has no permissions.", tooLong.getMessage());
            return List.of();
        }
    }

    private void reset() {
        isOn = false;
        resetPasswords(false);
        roles.clear();
        selectors.clear();
        addSelector();
    }

    private Selector addSelector() {
        selectors.add(new Selector(
                line,
                context.hasAllChannels(),
                IntStream.range(0, context.databases())
                        .mapToObj(context.numbering()::database)
                        .toList()));
        return selectors.getLast();
    }

    private void resetPasswords(boolean acceptsAny) {
        hashes.clear();
        acceptsAnyPassword = acceptsAny;
    }

    private void apply(String rule, int position) throws InvalidSettingsException {
        switch (rule.toLowerCase(Locale.ROOT)) {
            case "on" -> isOn = true;
            case "off" -> isOn = false;
            case "reset" -> reset();
            case "nopass" -> resetPasswords(true);
            case "resetpass" -> resetPasswords(false);
            case "clearselectors" -> selectors.subList(1, selectors.size()).clear();
            case "resetroles" -> roles.clear();
            case "", "sanitize-payload", "skip-sanitize-payload" -> {}
            case String word
            when word.startsWith("role=") -> {
                roles.clear();
                roles.addAll(List.of(rule.substring("role=".length()).split(",")));
            }
            case String word
            when word.startsWith(">") || word.startsWith("#") -> {
                Optional<String> known = find(rule);
                hashes.add(known.isPresent() ? known.get() : User.DIGEST + digest(rule));
                acceptsAnyPassword = false;
            }
            case String word
            when word.startsWith("<") || word.startsWith("!") -> {
                hashes.remove(
                        find(rule).orElseThrow(() -> line.error("removes a password that the user does not have.")));
            }
            case String word
            when word.startsWith("(") && word.endsWith(")") -> {
                Selector selector = addSelector();
                for (String inner : rule.substring(1, rule.length() - 1).split(" ", -1)) {
                    applyTo(selector, inner, position);
                }
            }
            default -> applyTo(selectors.getFirst(), rule, position);
        }
    }

    /** The error does not quote the word, which may be a password without its '>'. */
    private void applyTo(Selector selector, String rule, int position) throws InvalidSettingsException {
        if (!rule.isEmpty() && !selector.apply(rule)) {
            throw line.error((rule.startsWith("(") ? "has an unmatched parenthesis in" : "has an unknown word as")
                    + " its rule " + position + ".");
        }
    }

    /** Returns the user's hash of the password that a rule names. */
    private Optional<String> find(String rule) throws InvalidSettingsException {
        String digest = digest(rule);
        boolean isPlain = rule.startsWith(">") || rule.startsWith("<");
        return hashes.stream()
                .filter(hash ->
                        isPlain ? Secrets.matchesExactly(rule.substring(1), hash) : Secrets.hasDigest(hash, digest))
                .findFirst();
    }

    private String digest(String rule) throws InvalidSettingsException {
        if (rule.startsWith(">") || rule.startsWith("<")) {
            return Secrets.digest(rule.substring(1));
        }
        if (!rule.matches(".[0-9a-f]{64}")) {
            throw line.error("has a password hash that is not 64 lowercase hexadecimal digits.");
        }
        return rule.substring(1);
    }

    /** @param others the number of further grants that the role has */
    List<Grant> grants(int others) throws InvalidSettingsException {
        expandRoles();
        if (selectors.stream().anyMatch(Selector::allowsEverything)) {
            return AccessRules.ALL_GRANTS;
        }
        List<Selector> used = selectors.stream().anyMatch(Selector::hasCommands)
                ? selectors.stream().filter(Selector::hasCommands).toList()
                : List.of(selectors.getFirst());
        if (used.size() > MAX_SELECTORS
                || used.stream().map(Selector::databases).distinct().count() > 1) {
            throw line.error(
                    "has more than " + MAX_SELECTORS + " selectors, or some with different databases, which cannot"
                            + " be enforced. Split it into several users.");
        }
        List<Grant> prefixes = used.size() == 1 ? used.getFirst().prefixGrants() : readable(used);
        boolean needsPatterns =
                used.size() > 1 || !used.getFirst().hasOnlyPrefixes() || prefixes.size() > MAX_PREFIXES - others;
        Set<Grant> grants = new LinkedHashSet<>();
        for (Selector selector : used) {
            grants.add(selector.redisGrant(needsPatterns));
        }
        prefixes.stream()
                .limit(Math.max(0, MAX_PREFIXES + 1 - used.size() - others))
                .forEach(grants::add);
        if (allowsAny(used, FUNCTION_COMMANDS) && !grants.contains(new Grant(Kind.WRITE, ""))) {
            grants.add(Grant.ofFunctions(Kind.WRITE));
        }
        if (allowsAny(used, MONITOR_COMMANDS)) {
            grants.add(new Grant(Kind.MONITOR, ""));
        }
        if (allowsAny(used, ADMIN_COMMANDS)) {
            grants.add(new Grant(Kind.ADMIN, ""));
        }
        return List.copyOf(grants);
    }

    /** A grant for a prefix serves the commands of all selectors, so it may show only what the user can read anyway. */
    private static List<Grant> readable(List<Selector> selectors) {
        return selectors.stream()
                .filter(selector -> selector.allows("GET") && selector.allows("HGETALL"))
                .flatMap(selector -> selector.prefixGrants().stream())
                .map(grant -> new Grant(Kind.READ, grant.prefix()))
                .toList();
    }

    /** These commands need a further grant, which the user gets only if the rules allow one of them. */
    private static boolean allowsAny(List<Selector> selectors, List<String> commands) {
        return selectors.stream().anyMatch(selector -> commands.stream().anyMatch(selector::allows));
    }
}
