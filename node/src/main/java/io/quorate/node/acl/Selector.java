package io.quorate.node.acl;

import io.quorate.api.Bytes;
import io.quorate.core.access.Grant;
import io.quorate.core.access.Grant.Kind;
import io.quorate.core.access.RedisRules;
import io.quorate.core.key.Database;
import io.quorate.core.key.KeyPrefix;
import io.quorate.node.config.InvalidSettingsException;
import io.quorate.node.config.Line;
import io.quorate.redis.command.AclCategories;
import io.quorate.redis.command.MissingCommands;
import io.quorate.resp.command.CommandTable;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One set of commands with its keys, channels and databases: the main rules of an ACL user, or those in parentheses. */
final class Selector {
    /** The categories of the data types that Quorate lacks. */
    private static final Set<String> EMPTY_CATEGORIES =
            Set.of("array bloom cms cuckoo pathhash ratelimit tdigest timeseries topk vectorset".split(" "));

    private static final String PREFIX = "[^*?\\[\\\\]*\\*";

    private final Line line;
    private final List<Database> byNumber;
    private final List<String> keys = new ArrayList<>();
    private final List<String> channels = new ArrayList<>();
    private final List<String> commands = new ArrayList<>();
    private Optional<List<Integer>> databases = Optional.empty();

    /** @param byNumber the databases of the configuration */
    Selector(Line line, boolean hasAllChannels, List<Database> byNumber) {
        this.line = line;
        this.byNumber = byNumber;
        channels.addAll(hasAllChannels ? List.of("&*") : List.of());
    }

    /** Returns false if the rule is not one of a selector. */
    boolean apply(String rule) throws InvalidSettingsException {
        String word = rule.toLowerCase(Locale.ROOT);
        switch (word) {
            case "allkeys", "~*" -> replace(keys, "~*");
            case "resetkeys" -> keys.clear();
            case "allchannels", "&*" -> replace(channels, "&*");
            case "resetchannels" -> channels.clear();
            case "allcommands", "+@all" -> replace(commands, "+@all");
            case "nocommands", "-@all" -> commands.clear();
            case "alldbs" -> databases = Optional.empty();
            case "resetdbs", "db=" -> databases = Optional.of(List.of());
            case String _
            when word.matches("db=\\d{1,9}(,\\d{1,9}){0,255}") ->
                databases = Optional.of(Stream.of(word.substring("db=".length()).split(","))
                        .map(Integer::valueOf)
                        .filter(number -> number < byNumber.size())
                        .toList());
            case String _ when word.matches("(%(r|w|rw|wr))?~\\S*") -> addKeys(rule.split("~", 2));
            case String _ when word.matches("&\\S*") -> channels.add(rule);
            case String _ when word.matches("[+-]\\S*") -> addCommand(word);
            default -> {
                return false;
            }
        }
        return true;
    }

    private static void replace(List<String> rules, String only) {
        rules.clear();
        rules.add(only);
    }

    /** Permissions for the same pattern add up. */
    private void addKeys(String[] parts) {
        String access = parts[0].length() == 2 ? parts[0].toUpperCase(Locale.ROOT) : "";
        boolean hadOther = keys.remove((access.equals("%R") ? "%W~" : "%R~") + parts[1]);
        keys.add((hadOther ? "~" : access + "~") + parts[1]);
    }

    private void addCommand(String rule) throws InvalidSettingsException {
        String name = rule.substring(1).split("\\|", 2)[0];
        boolean isKnown = name.startsWith("@")
                || MissingCommands.contains(name)
                || CommandTable.find(Bytes.utf8(name)).isPresent();
        if (isKnown && RedisRules.parse(rule).isPresent()) {
            commands.add(rule);
        } else if (!name.startsWith("_ft") && !EMPTY_CATEGORIES.contains(name.replaceFirst("^@", ""))) {
            throw line.error("has the rule " + rule + ", which names no command or category. Correct or remove it.");
        }
    }

    /** Returns rules that lead to this selector. One for a command or category hides all earlier ones for the same. */
    String text() {
        Map<String, String> last = new LinkedHashMap<>();
        for (String rule : commands) {
            last.remove(rule.substring(1));
            last.put(rule.substring(1), rule);
        }
        String numbers = databases
                .map(all -> all.stream().map(String::valueOf).collect(Collectors.joining(",", "db=", "")))
                .orElse("alldbs");
        return Stream.of(
                        keys,
                        List.of(numbers, "resetchannels"),
                        channels,
                        List.of(last.getOrDefault("@all", "-@all")),
                        last.values())
                .flatMap(Collection::stream)
                .distinct()
                .collect(Collectors.joining(" "));
    }

    boolean hasCommands() {
        return commands.stream().anyMatch(rule -> rule.startsWith("+"));
    }

    boolean allowsEverything() {
        return keys.contains("~*")
                && channels.contains("&*")
                && commands.equals(List.of("+@all"))
                && databases.isEmpty();
    }

    Optional<List<Integer>> databases() {
        return databases;
    }

    /** Whether {@link #prefixGrants} cover all its keys. */
    boolean hasOnlyPrefixes() {
        return keys.stream().allMatch(rule -> rule.matches("(%R)?~" + PREFIX));
    }

    /** The sharded database has the keys of other interfaces than Redis, so rules reach it only if they name it. */
    private Stream<Database> reachedDatabases() {
        return databases
                .map(numbers -> numbers.stream().map(byNumber::get))
                .orElseGet(() -> byNumber.stream().filter(database -> !database.isSharded()));
    }

    /** Returns grants for the patterns that are prefixes, those of the first database first. */
    List<Grant> prefixGrants() {
        List<Grant> grants = new ArrayList<>();
        for (Database database : reachedDatabases().toList()) {
            for (String rule : keys.stream()
                    .filter(each -> each.matches("(%R)?~" + PREFIX))
                    .toList()) {
                Bytes prefix = Bytes.utf8(rule.substring(rule.indexOf('~') + 1, rule.length() - 1));
                boolean isEverything = prefix.isEmpty() && databases.isEmpty();
                if (!database.isForeign(prefix)) {
                    grants.add(Grant.of(
                            rule.startsWith("%R") ? Kind.READ : Kind.WRITE,
                            isEverything ? KeyPrefix.ALL : KeyPrefix.of(database, prefix)));
                }
            }
        }
        return grants.stream().distinct().toList();
    }

    /** @param withKeys whether the grant names its keys itself, which needs feature level 8 */
    Grant redisGrant(boolean withKeys) throws InvalidSettingsException {
        List<String> words = new ArrayList<>(channels);
        if (withKeys) {
            words.addAll(keys);
            words.add(
                    databases.isEmpty()
                            ? "alldbs"
                            : reachedDatabases()
                                    .map(database -> Integer.toString(database.code()))
                                    .collect(Collectors.joining(",", "db=", "")));
        }
        words.addAll(commandRules());
        Grant grant = new Grant(Kind.REDIS, String.join(" ", words));
        if (grant.exceedsLimit()) {
            throw line.error(
                    "has more than " + Grant.MAX_PREFIX_BYTES + " bytes of rules. Use categories such as @read.");
        }
        return grant;
    }

    /** A selector with only some databases can neither select nor flush the others. */
    private List<String> commandRules() {
        List<String> rules = new ArrayList<>(commands.contains("+@all") ? List.of() : List.of("-@all"));
        rules.addAll(commands);
        databases.ifPresent(numbers -> {
            List<String> selects = numbers.stream()
                    .filter(number -> allows(rules, "SELECT " + number))
                    .map(number -> "+select|" + number)
                    .toList();
            rules.addAll(
                    numbers.contains(0)
                            ? List.of("-flushall", "-select")
                            : List.of("-flushall", "-flushdb", "-select"));
            rules.addAll(selects);
        });
        return rules;
    }

    /** @param command in upper case, and possibly with a subcommand */
    boolean allows(String command) {
        return allows(commandRules(), command);
    }

    private static boolean allows(List<String> rules, String command) {
        String[] words = (command + " ").split(" ", -1);
        return CommandTable.find(Bytes.utf8(words[0]))
                .filter(spec -> RedisRules.parse(String.join(" ", rules))
                        .orElseThrow()
                        .allows(words[0], words[1], category -> AclCategories.contains(category, spec, words[1])))
                .isPresent();
    }
}
