package io.quorate.core.access;

import io.quorate.api.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The commands and channels of a {@code redis:} grant, in the notation of Redis's ACL: {@code &chat.* +@all -keys}. A
 * channel is a name, or a prefix followed by {@code *}. The last rule that matches a command decides, and without one
 * the command is denied.
 */
public final class RedisRules {
    /** The categories of Redis. The last two need feature level 8. */
    public static final List<String> CATEGORIES = List.of(
            "keyspace",
            "string",
            "bitmap",
            "hash",
            "list",
            "set",
            "sortedset",
            "stream",
            "geo",
            "hyperloglog",
            "json",
            "search",
            "read",
            "write",
            "pubsub",
            "scripting",
            "transaction",
            "connection",
            "blocking",
            "admin",
            "dangerous",
            "fast",
            "slow");

    private static final Pattern CHANNEL = Pattern.compile("&[^*?\\[\\\\\\s]*\\*?");
    private static final Pattern COMMAND = Pattern.compile("[+-][A-Za-z][\\w.-]*(\\|[\\w.-]+)?");

    /** @param name a category in lower case, or a command in upper case */
    private record Rule(boolean allows, boolean isCategory, String name, String subcommand) {
        boolean matches(String command, String firstArgument, Predicate<String> isInCategory) {
            return isCategory
                    ? name.equals("all") || isInCategory.test(name)
                    : name.equals(command) && (subcommand.isEmpty() || subcommand.equals(firstArgument));
        }
    }

    private final List<Rule> rules = new ArrayList<>();
    private final List<Bytes> channels = new ArrayList<>();
    private final List<Bytes> channelPrefixes = new ArrayList<>();

    private final PatternRules patterns = new PatternRules();

    private RedisRules() {}

    /** Returns empty if one of the words, which single spaces separate, is not a rule. */
    public static Optional<RedisRules> parse(String text) {
        RedisRules parsed = new RedisRules();
        return List.of(text.split(" ", -1)).stream().allMatch(parsed::add) && parsed.patterns.isValid()
                ? Optional.of(parsed)
                : Optional.empty();
    }

    private boolean add(String word) {
        if (CHANNEL.matcher(word).matches()) {
            (word.endsWith("*") ? channelPrefixes : channels)
                    .add(Bytes.utf8(word.substring(1).replace("*", "")));
            return true;
        }
        if (word.startsWith("+@") || word.startsWith("-@")) {
            String category = word.substring(2).toLowerCase(Locale.ROOT);
            rules.add(new Rule(word.startsWith("+"), true, category, ""));
            return category.equals("all") || CATEGORIES.contains(category);
        }
        if (!COMMAND.matcher(word).matches()) {
            return patterns.add(word);
        }
        String[] names = word.substring(1).toUpperCase(Locale.ROOT).split("\\|", 2);
        rules.add(new Rule(word.startsWith("+"), false, names[0], names.length > 1 ? names[1] : ""));
        return true;
    }

    /**
     * @param command in upper case
     * @param firstArgument in upper case; empty if there is none
     */
    public boolean allows(String command, String firstArgument, Predicate<String> isInCategory) {
        for (Rule rule : rules.reversed()) {
            if (rule.matches(command, firstArgument, isInCategory)) {
                return rule.allows();
            }
        }
        return false;
    }

    boolean allowsByName(String command) {
        return rules.contains(new Rule(true, false, command, ""));
    }

    public PatternRules patterns() {
        return patterns;
    }

    boolean needsLevel8() {
        return !patterns.isEmpty()
                || rules.stream()
                        .anyMatch(rule -> rule.isCategory() && rule.name().matches("fast|slow"));
    }

    public boolean hasChannel(Bytes name) {
        return channels.contains(name) || hasChannelsWith(name);
    }

    public boolean hasChannelsWith(Bytes prefix) {
        return channelPrefixes.stream().anyMatch(prefix::startsWith);
    }
}
