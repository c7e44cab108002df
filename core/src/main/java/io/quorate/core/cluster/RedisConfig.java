package io.quorate.core.cluster;

import io.quorate.core.key.Database;
import io.quorate.core.key.Numbering;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The Redis settings that the cluster stores (ADR 83). A worker can override redelivery and flushing. The component
 * names are JSON member names.
 *
 * @param database the number of the sharded database
 * @param redeliver whether every single-partition database has redelivery
 * @param limits in the order of their databases. An entry for the sharded database, which has no limit, is the {@link #defaultLimit}.
 * @param parameters those that the first node sets for itself, such as {@code timeout}. Other nodes take them as defaults.
 */
public record RedisConfig(
        boolean profile,
        int database,
        boolean redeliver,
        boolean allowFlush,
        List<SizeLimit> limits,
        Durabilities durability,
        SortedMap<String, String> parameters) {
    public static final int MAX_PARAMETERS = 64;

    public static final RedisConfig NONE =
            new RedisConfig(false, 0, false, false, List.of(), Durabilities.NONE, new TreeMap<>());

    /** Redis has the databases 0 to 15 by default, so no application uses this one. */
    private static final int PROFILE_DATABASE = 16;

    private static final SizeLimit NO_DEFAULT = new SizeLimit(Database.SHARDED, 0, SizeLimit.Policy.NOEVICTION);

    public RedisConfig {
        limits = List.copyOf(limits);
        parameters = Collections.unmodifiableSortedMap(new TreeMap<>(parameters));
    }

    /** Whether the cluster can store these. */
    public static boolean areParameters(Map<String, String> given) {
        return given.size() <= MAX_PARAMETERS
                && given.keySet().stream().allMatch(name -> name.matches("[a-z-]{1,64}"))
                && given.values().stream().allMatch(Objects::nonNull);
    }

    public RedisConfig withParameters(SortedMap<String, String> others) {
        return new RedisConfig(profile, database, redeliver, allowFlush, limits, durability, others);
    }

    public Numbering numbering() {
        return new Numbering(database);
    }

    /** The profile keeps the number of the sharded database, unless that is 0. */
    public RedisConfig withProfile(boolean isOn) {
        if (isOn == profile) {
            return this;
        }
        return new RedisConfig(
                isOn,
                !isOn ? 0 : database == 0 ? PROFILE_DATABASE : database,
                isOn,
                isOn,
                limits,
                durability,
                parameters);
    }

    public RedisConfig withDatabase(Optional<Integer> sharded) {
        return with(sharded, Optional.empty(), Optional.empty());
    }

    /** Replaces the settings that are present. */
    public RedisConfig with(
            Optional<Integer> newDatabase, Optional<Boolean> redelivers, Optional<Boolean> allowsFlush) {
        return new RedisConfig(
                profile,
                newDatabase.orElse(database),
                redelivers.orElse(redeliver),
                allowsFlush.orElse(allowFlush),
                limits,
                durability,
                parameters);
    }

    /** Replaces the limit of a database, or the default. One of 0 bytes removes it, but the default keeps its policy. */
    public RedisConfig with(SizeLimit limit) {
        Stream<SizeLimit> others =
                limits.stream().filter(each -> !each.database().equals(limit.database()));
        return new RedisConfig(
                profile,
                database,
                redeliver,
                allowFlush,
                Stream.concat(others, Stream.of(limit))
                        .filter(each ->
                                each.maxBytes() > 0 || (each.database().isSharded() && !each.equals(NO_DEFAULT)))
                        .sorted(Comparator.comparing(SizeLimit::database))
                        .toList(),
                durability,
                parameters);
    }

    public RedisConfig withoutLimits() {
        return new RedisConfig(profile, database, redeliver, allowFlush, List.of(), durability, parameters);
    }

    /** Gives a database a durability of its own, or the default if that is empty. */
    public RedisConfig withDurability(Database target, Optional<Durability> own) {
        return with(durability.with(target, own));
    }

    public RedisConfig withDefaultDurability(Durability byDefault) {
        return with(new Durabilities(byDefault, durability.durable(), durability.relaxed()));
    }

    public RedisConfig with(Durabilities next) {
        return new RedisConfig(profile, database, redeliver, allowFlush, limits, next, parameters);
    }

    /** Allocates nothing. */
    public boolean isRelaxed(Database target) {
        return durability.of(target) == Durability.RELAXED;
    }

    public boolean hasRelaxed() {
        return durability.byDefault() == Durability.RELAXED
                || !durability.relaxed().isEmpty();
    }

    /** Returns the numbers of the relaxed databases, in order. */
    public List<Integer> relaxedNumbers() {
        return Database.ALL.stream()
                .filter(this::isRelaxed)
                .map(numbering()::number)
                .sorted()
                .toList();
    }

    /** Returns the same with ranges, for example {@code 1,3-255}. */
    public String relaxedRanges() {
        List<Integer> numbers = relaxedNumbers();
        StringBuilder text = new StringBuilder();
        for (int number : numbers) {
            if (!numbers.contains(number - 1)) {
                text.append(text.isEmpty() ? "" : ",").append(number);
            } else if (!numbers.contains(number + 1)) {
                text.append('-').append(number);
            }
        }
        return text.toString();
    }

    /** Redis's {@code maxmemory} and its policy: the limit of each single-partition database that has none of its own. */
    public SizeLimit defaultLimit() {
        return entry(Database.SHARDED).orElse(NO_DEFAULT);
    }

    /** The feature level from which a cluster can store these settings. */
    public int level() {
        int least = durability.equals(Durabilities.NONE) && parameters.isEmpty()
                ? FeatureLevel.OLDEST_PEER
                : FeatureLevel.V0_7;
        return limits.stream().mapToInt(limit -> limit.policy().level()).reduce(least, Math::max);
    }

    /** Replaces the parts of the default limit that are present. */
    public RedisConfig withDefaultLimit(Optional<Long> maxBytes, Optional<SizeLimit.Policy> policy) {
        SizeLimit before = defaultLimit();
        return with(
                new SizeLimit(Database.SHARDED, maxBytes.orElse(before.maxBytes()), policy.orElse(before.policy())));
    }

    public boolean hasOwnLimit(Database database) {
        return !database.isSharded() && entry(database).isPresent();
    }

    /** Returns the limit that applies to a database. */
    public SizeLimit limitOf(Database database) {
        SizeLimit limit = database.isSharded() ? NO_DEFAULT : entry(database).orElseGet(this::defaultLimit);
        return new SizeLimit(database, limit.maxBytes(), limit.policy());
    }

    private Optional<SizeLimit> entry(Database database) {
        return limits.stream().filter(each -> each.database().equals(database)).findFirst();
    }
}
