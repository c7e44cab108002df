package io.quorate.redis.command;

import io.quorate.api.Bytes;
import io.quorate.core.access.PatternRules;
import io.quorate.core.access.Permissions;
import io.quorate.core.access.RedisRules;
import io.quorate.core.key.Database;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.Glob;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Matches the keys and channels that a command declares against {@link PatternRules}. A key that it does not declare, such as
 * one of {@code SORT … BY}, needs a grant for a prefix.
 */
public final class Selectors {
    /** The writes that return no stored data, so that Redis requires no permission to read. */
    private static final Set<String> BLIND_WRITES = new TreeSet<>(List.of("""
        APPEND DEL EXPIRE EXPIREAT GEOADD HDEL HEXPIRE HEXPIREAT HMSET HPERSIST HPEXPIRE HPEXPIREAT HSET HSETEX HSETNX \
        LINSERT LPUSH LPUSHX LREM LSET LTRIM MSET MSETEX MSETNX PERSIST PEXPIRE PEXPIREAT PFADD PSETEX RESTORE RPUSH \
        RPUSHX SADD SETEX SETNX SETRANGE SREM UNLINK XACK XADD XDEL XGROUP XSETID XTRIM ZADD ZREM ZREMRANGEBYLEX \
        ZREMRANGEBYRANK ZREMRANGEBYSCORE\
        """.split(" ")));

    private Selectors() {}

    /** Whether a selector has all keys of the command. */
    static boolean allowKeys(CommandSpec<?> spec, Arguments arguments, Database database, Permissions permissions) {
        return spec.keys(arguments).stream().noneMatch(database::isForeign)
                && permissions.redisRules().stream()
                        .map(RedisRules::patterns)
                        .anyMatch(patterns -> patterns.hasDatabase(database) && hasKeys(patterns, spec, arguments));
    }

    /** Whether the command's keys and channels are those of these rules, and not only of others that the user has. */
    static boolean covers(RedisRules rules, CommandSpec<?> spec, Arguments arguments, Database database) {
        return !rules.patterns().isSelector()
                || switch (spec.name()) {
                    case "PUBLISH", "SPUBLISH" -> hasChannel(rules, arguments.at(1));
                    case "SUBSCRIBE", "SSUBSCRIBE" ->
                        arguments.from(1).stream().allMatch(name -> hasChannel(rules, name));
                    case "PSUBSCRIBE" ->
                        arguments.from(1).stream().allMatch(pattern -> hasChannelPattern(rules, pattern));
                    default ->
                        (!spec.family().accessesKeys() || rules.patterns().admits(database))
                                && hasKeys(rules.patterns(), spec, arguments);
                };
    }

    private static boolean hasKeys(PatternRules patterns, CommandSpec<?> spec, Arguments arguments) {
        Predicate<Bytes> isReadable = anyOf(patterns.readable());
        Predicate<Bytes> isWritable = anyOf(patterns.writable());
        boolean isBlind = BLIND_WRITES.contains(spec.name()) || (spec.name().equals("SET") && isPlainSet(arguments));
        return spec.keys(arguments).stream()
                .allMatch(key -> spec.changes(arguments, key, true)
                        ? isWritable.test(key) && (isBlind || isReadable.test(key))
                        : isReadable.test(key) || (spec.name().equals("WATCH") && isWritable.test(key)));
    }

    private static boolean isPlainSet(Arguments arguments) {
        return IntStream.range(3, arguments.count())
                .noneMatch(index -> arguments.at(index).length() <= "IFDEQ".length()
                        && arguments.keyword(index).matches("GET|IF.*"));
    }

    private static Predicate<Bytes> anyOf(List<Bytes> patterns) {
        List<Glob> globs = patterns.stream().map(Glob::new).toList();
        return name -> globs.stream().anyMatch(glob -> glob.matches(name));
    }

    private static boolean hasChannel(RedisRules rules, Bytes name) {
        return rules.hasChannel(name) || anyOf(rules.patterns().channels()).test(name);
    }

    /** As in Redis, a glob is not compared with another, except for equality. */
    private static boolean hasChannelPattern(RedisRules rules, Bytes pattern) {
        return rules.hasChannelsWith(new Glob(pattern).prefix())
                || rules.patterns().channels().contains(pattern);
    }

    public static boolean allowChannel(Permissions permissions, Bytes name) {
        return permissions.redisRules().stream().anyMatch(rules -> hasChannel(rules, name));
    }

    public static boolean allowChannelPattern(Permissions permissions, Bytes pattern) {
        return permissions.redisRules().stream().anyMatch(rules -> hasChannelPattern(rules, pattern));
    }

    public static boolean allowReading(Permissions permissions, Bytes storedKey) {
        Database database = Database.of(storedKey);
        return permissions.redisRules().stream()
                .map(RedisRules::patterns)
                .anyMatch(patterns -> patterns.hasDatabase(database)
                        && anyOf(patterns.readable()).test(database.name(storedKey)));
    }
}
