package io.quorate.cli.redisconf;

import io.quorate.api.Bytes;
import io.quorate.api.Limits;
import io.quorate.core.access.AccessRules;
import io.quorate.core.access.Grant;
import io.quorate.core.access.Grant.Kind;
import io.quorate.core.access.RedisRules;
import io.quorate.core.redis.ReservedKeys;
import io.quorate.redis.command.AclCategories;
import io.quorate.server.access.DeclaredUser;
import io.quorate.server.access.Secrets;
import io.quorate.server.config.InvalidSettingsException;
import io.quorate.server.redis.command.CommandTable;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Translates the rules of one ACL user. Keys become grants for prefixes; commands and channels become a {@link
 * RedisRules} grant, unless the user may do everything. The result never allows more than the rules do in Redis.
 */
final class UserRules {
    /** Commands of Redis or Valkey that Quorate lacks. Any other unknown name is probably misspelled. */
    private static final Set<String> MISSING_COMMANDS = Set.of(
            "debug failover migrate pfdebug pfselftest psync replconf replicaof restore-asking slaveof swapdb sync"
                    .split(" "));

    /** The categories of the data types of Redis 8 that Quorate lacks. */
    private static final Set<String> EMPTY_CATEGORIES =
            Set.of("array bloom cms cuckoo tdigest timeseries topk".split(" "));

    private static final List<String> ADMIN_COMMANDS = List.of(
            "ACL DRYRUN",
            "ACL GETUSER",
            "ACL LIST",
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

    private final Line line;
    private final boolean startsWithAllChannels;
    private final Set<String> digests = new LinkedHashSet<>();
    private final List<String> keys = new ArrayList<>();
    private final List<String> channels = new ArrayList<>();
    private final List<String> commands = new ArrayList<>();
    private boolean isOn;
    private boolean acceptsAnyPassword;

    private UserRules(Line line, boolean startsWithAllChannels) {
        this.line = line;
        this.startsWithAllChannels = startsWithAllChannels;
    }

    /**
     * @param line {@code user NAME RULE...}
     * @param databases the prefixes under which the databases store their keys
     */
    static DeclaredUser translate(Line line, boolean startsWithAllChannels, List<String> databases)
            throws InvalidSettingsException {
        if (line.values().isEmpty() || !AccessRules.isName(line.values().getFirst())) {
            throw line.error(
                    "needs a name of 1 to 64 letters, digits, '.', '_', '@' or '-', starting with a letter or digit.");
        }
        UserRules user = new UserRules(line, startsWithAllChannels);
        user.reset();
        for (int position = 1; position < line.values().size(); position++) {
            user.apply(line.values().get(position), position);
        }
        String name = line.values().getFirst();
        if (!user.isOn) {
            return new DeclaredUser(name, List.of(), false, List.of());
        }
        if (user.digests.size() > DeclaredUser.MAX_PASSWORDS) {
            throw line.error("has more than " + DeclaredUser.MAX_PASSWORDS + " passwords. Remove the unused ones.");
        }
        return new DeclaredUser(name, List.copyOf(user.digests), user.acceptsAnyPassword, user.grants(databases));
    }

    private void reset() {
        isOn = false;
        resetPasswords(false);
        keys.clear();
        commands.clear();
        replace(channels, startsWithAllChannels ? List.of("&*") : List.of());
    }

    private void resetPasswords(boolean acceptsAny) {
        digests.clear();
        acceptsAnyPassword = acceptsAny;
    }

    private static void replace(List<String> rules, List<String> others) {
        rules.clear();
        rules.addAll(others);
    }

    private void apply(String rule, int position) throws InvalidSettingsException {
        switch (rule.toLowerCase(Locale.ROOT)) {
            case "on" -> isOn = true;
            case "off" -> isOn = false;
            case "reset" -> reset();
            case "nopass" -> resetPasswords(true);
            case "resetpass" -> resetPasswords(false);
            case "allkeys", "~*" -> replace(keys, List.of("~*"));
            case "resetkeys" -> keys.clear();
            case "allchannels", "&*" -> replace(channels, List.of("&*"));
            case "resetchannels" -> channels.clear();
            case "allcommands", "+@all" -> replace(commands, List.of("+@all"));
            case "nocommands", "-@all" -> commands.clear();
            case "", "sanitize-payload", "skip-sanitize-payload", "clearselectors", "alldbs" -> {}
            default -> applyWithValue(rule, position);
        }
    }

    private void applyWithValue(String rule, int position) throws InvalidSettingsException {
        switch (rule.charAt(0)) {
            case '>', '#' -> {
                digests.add(digest(rule));
                acceptsAnyPassword = false;
            }
            case '<', '!' -> {
                if (!digests.remove(digest(rule))) {
                    throw line.error("removes a password that the user does not have.");
                }
            }
            case '~', '%' -> keys.add(rule);
            case '&' -> channels.add(rule);
            case '+', '-' -> commands.add(rule.toLowerCase(Locale.ROOT));
            case '(' -> throw line.error("has a selector, which cannot be enforced. Make it a user of its own.");
            default ->
                throw rule.matches("(?i)resetdbs|db=[\\d,]+")
                        ? unenforceable(rule, "Remove it, and give the user a role with write-db:N in the cluster.")
                        // It may be a password without its '>'.
                        : line.error("has an unknown word as its rule " + position + ".");
        }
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

    private InvalidSettingsException unenforceable(String rule, String remedy) {
        return line.error("has the rule " + rule + ", which cannot be enforced. " + remedy);
    }

    private List<Grant> grants(List<String> databases) throws InvalidSettingsException {
        if (keys.contains("~*") && channels.contains("&*") && commands.equals(List.of("+@all"))) {
            return AccessRules.ALL_GRANTS;
        }
        String text = redisRules();
        RedisRules rules = RedisRules.parse(text).orElseThrow();
        Set<Grant> grants = new LinkedHashSet<>(List.of(new Grant(Kind.REDIS, text)));
        for (String rule : keys) {
            grants.addAll(keyGrants(rule, databases));
        }
        if (allowsAny(rules, FUNCTION_COMMANDS) && !grants.contains(new Grant(Kind.WRITE, ""))) {
            grants.add(new Grant(Kind.WRITE, ReservedKeys.FUNCTIONS.asUtf8().orElseThrow()));
        }
        if (allowsAny(rules, MONITOR_COMMANDS)) {
            grants.add(new Grant(Kind.MONITOR, ""));
        }
        if (allowsAny(rules, ADMIN_COMMANDS)) {
            grants.add(new Grant(Kind.ADMIN, ""));
        }
        if (grants.size() > AccessRules.MAX_LIST_LENGTH) {
            throw line.error(
                    "needs more than " + AccessRules.MAX_LIST_LENGTH + " grants, because each key pattern needs one"
                            + " in each database. Use fewer patterns, or lower 'databases'.");
        }
        return List.copyOf(grants);
    }

    private String redisRules() throws InvalidSettingsException {
        List<String> words = new ArrayList<>();
        for (String rule : channels) {
            if (RedisRules.parse(rule).isEmpty() || rule.contains(" ")) {
                throw unenforceable(rule, "Use the name of a channel, or a prefix followed by *.");
            }
            words.add(rule);
        }
        if (!commands.contains("+@all")) {
            words.add("-@all");
        }
        for (String rule : commands) {
            if (rule.matches(".@(fast|slow)")) {
                throw unenforceable(rule, "Name commands, or categories such as @read.");
            }
            if (rule.startsWith("@", 1) && EMPTY_CATEGORIES.contains(rule.substring(2))) {
                continue;
            }
            if (RedisRules.parse(rule).isEmpty() || rule.contains(" ") || !isKnown(rule)) {
                throw line.error("has the rule " + rule + ", which names no command or category of Quorate. Correct or"
                        + " remove it.");
            }
            words.add(rule);
        }
        String text = String.join(" ", words);
        if (Bytes.utf8(text).length() > Limits.MAX_KEY_BYTES) {
            throw line.error("has more than " + Limits.MAX_KEY_BYTES
                    + " bytes of rules for commands and channels. Use categories such as @read.");
        }
        return text;
    }

    private static boolean isKnown(String rule) {
        String command = rule.substring(1).split("\\|", 2)[0];
        return command.startsWith("@")
                || MISSING_COMMANDS.contains(command)
                || CommandTable.find(Bytes.utf8(command)).isPresent();
    }

    /** A pattern applies to every database. */
    private List<Grant> keyGrants(String rule, List<String> databases) throws InvalidSettingsException {
        String[] parts = rule.split("~", 2);
        Kind kind = switch (parts.length == 2 ? parts[0].toUpperCase(Locale.ROOT) : "invalid") {
            case "", "%RW", "%WR" -> Kind.WRITE;
            case "%R" -> Kind.READ;
            case "%W" -> {
                if (keys.stream()
                        .noneMatch(other -> other.equalsIgnoreCase("%R~" + parts[1]) && other.endsWith(parts[1]))) {
                    throw unenforceable(rule, "Whoever may write a key may read it: use ~" + parts[1] + ".");
                }
                yield Kind.WRITE;
            }
            default -> throw line.error("has the invalid key pattern " + rule + ".");
        };
        if (!parts[1].matches("[^*?\\[\\\\]*\\*")) {
            throw unenforceable(rule, "Use a prefix followed by *, such as ~app:*.");
        }
        String prefix = parts[1].substring(0, parts[1].length() - 1);
        return (prefix.isEmpty() ? Stream.of("") : databases.stream())
                .map(database -> new Grant(kind, database + prefix))
                .toList();
    }

    /** These commands need a further grant, which the user gets only if the rules allow one of them. */
    private static boolean allowsAny(RedisRules rules, List<String> commands) {
        return commands.stream()
                .map(command -> (command + " ").split(" ", -1))
                .anyMatch(words -> CommandTable.find(Bytes.utf8(words[0]))
                        .filter(spec -> rules.allows(
                                words[0], words[1], category -> AclCategories.contains(category, spec, words[1])))
                        .isPresent());
    }
}
