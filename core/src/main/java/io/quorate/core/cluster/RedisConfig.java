package io.quorate.core.cluster;

import io.quorate.core.key.Numbering;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The Redis settings that the cluster stores (ADR 83). A worker's own settings override them. The component
 * names are JSON member names.
 *
 * @param database the database that clients see as number 0, and vice versa
 * @param redeliver whether every single-partition database has redelivery
 * @param limits in the order of their databases. An entry for database 0, which is sharded and has no
 *     limit, is the {@link #defaultLimit}.
 */
public record RedisConfig(
        boolean profile, int database, boolean redeliver, boolean allowFlush, List<SizeLimit> limits) {
    public static final RedisConfig NONE = new RedisConfig(false, 0, false, false, List.of());

    /** Redis has the databases 0 to 15 by default, so no application uses this one. */
    private static final int PROFILE_DATABASE = 16;

    private static final SizeLimit NO_DEFAULT = new SizeLimit(0, 0, SizeLimit.Policy.NOEVICTION);

    public RedisConfig {
        limits = List.copyOf(limits);
    }

    public Numbering numbering() {
        return new Numbering(database);
    }

    /** Turns a client's database number into the stored one, or the reverse. */
    public static int swapped(int number, int redisDatabase) {
        return number == 0 || number == redisDatabase ? redisDatabase - number : number;
    }

    /** Turns a stored number into the one that tools show, or the reverse. Without the profile, they are the same. */
    public int shown(int number) {
        return profile ? swapped(number, database) : number;
    }

    /** @param inUse the database that clients see as number 0 now, which the profile keeps unless it is the sharded one */
    public RedisConfig withProfile(boolean isOn, int inUse) {
        if (isOn == profile) {
            return this;
        }
        return new RedisConfig(isOn, !isOn ? 0 : inUse == 0 ? PROFILE_DATABASE : inUse, isOn, isOn, limits);
    }

    /** Replaces the settings that are present. */
    public RedisConfig with(
            Optional<Integer> newDatabase, Optional<Boolean> redelivers, Optional<Boolean> allowsFlush) {
        return new RedisConfig(
                profile,
                newDatabase.orElse(database),
                redelivers.orElse(redeliver),
                allowsFlush.orElse(allowFlush),
                limits);
    }

    /** Replaces the limit of a database, or the default. One of 0 bytes removes it, but the default keeps its policy. */
    public RedisConfig with(SizeLimit limit) {
        Stream<SizeLimit> others = limits.stream().filter(each -> each.database() != limit.database());
        return new RedisConfig(
                profile,
                database,
                redeliver,
                allowFlush,
                Stream.concat(others, Stream.of(limit))
                        .filter(each -> each.maxBytes() > 0 || (each.database() == 0 && !each.equals(NO_DEFAULT)))
                        .sorted(Comparator.comparingInt(SizeLimit::database))
                        .toList());
    }

    /** Redis's {@code maxmemory} and its policy: the limit of each single-partition database that has none of its own. */
    public SizeLimit defaultLimit() {
        return entry(0).orElse(NO_DEFAULT);
    }

    /** The feature level from which a cluster can store these settings. */
    public int level() {
        return limits.stream().mapToInt(limit -> limit.policy().level()).reduce(FeatureLevel.OLDEST_PEER, Math::max);
    }

    /** Replaces the parts of the default limit that are present. */
    public RedisConfig withDefaultLimit(Optional<Long> maxBytes, Optional<SizeLimit.Policy> policy) {
        SizeLimit before = defaultLimit();
        return with(new SizeLimit(0, maxBytes.orElse(before.maxBytes()), policy.orElse(before.policy())));
    }

    public boolean hasOwnLimit(int storedDatabase) {
        return storedDatabase > 0 && entry(storedDatabase).isPresent();
    }

    /** Returns the limit that applies to a database. */
    public SizeLimit limitOf(int storedDatabase) {
        SizeLimit limit =
                storedDatabase == 0 ? NO_DEFAULT : entry(storedDatabase).orElseGet(this::defaultLimit);
        return new SizeLimit(storedDatabase, limit.maxBytes(), limit.policy());
    }

    private Optional<SizeLimit> entry(int storedDatabase) {
        return limits.stream().filter(each -> each.database() == storedDatabase).findFirst();
    }
}
