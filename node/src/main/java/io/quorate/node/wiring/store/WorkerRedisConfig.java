package io.quorate.node.wiring.store;

import io.quorate.core.cluster.RedisConfig;
import io.quorate.core.cluster.SizeLimit;
import io.quorate.core.redis.Databases;
import io.quorate.node.config.RedisBehavior;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** The cluster's Redis settings with the overrides of one worker. Its event loop updates them, and any thread may read them. */
public final class WorkerRedisConfig {

    private final RedisBehavior own;
    private volatile RedisConfig effective;
    private volatile List<SizeLimit> sizeLimits = List.of();
    private volatile boolean isKnown;
    private volatile boolean wantsProfile;

    public WorkerRedisConfig(RedisBehavior own) {
        this.own = own;
        this.wantsProfile = own.wantsProfile();
        this.effective = override(RedisConfig.NONE, own);
    }

    private static RedisConfig override(RedisConfig stored, RedisBehavior own) {
        return stored.with(
                own.database(), own.redeliver().isEmpty() ? Optional.empty() : Optional.of(false), own.allowsFlush());
    }

    /** Takes the settings from a controller's response; returns whether that changes the mapping of database 0. */
    public boolean update(RedisConfig stored) {
        RedisConfig before = effective;
        RedisConfig next = override(stored, own);
        if (!next.equals(before)) {
            effective = next;
            sizeLimits = List.copyOf(IntStream.range(1, Databases.COUNT)
                    .mapToObj(next::limitOf)
                    .filter(limit -> limit.maxBytes() > 0)
                    .toList());
        }
        if (stored.profile() || !wantsProfile) {
            isKnown = true;
        }
        return next.database() != before.database();
    }

    public RedisConfig current() {
        return effective;
    }

    /** The limit of each database to which one applies. It is the same list until the settings change. */
    public List<SizeLimit> sizeLimits() {
        return sizeLimits;
    }

    /** Until then, a command on keys could reach the wrong database. */
    public boolean isKnown() {
        return isKnown;
    }

    public boolean awaitsProfile() {
        return !isKnown && wantsProfile;
    }

    /** Makes the next response apply even if the cluster does not have the profile. */
    public void forgoProfile() {
        wantsProfile = false;
    }

    public int chunkStringsAboveBytes() {
        return effective.profile() ? own.profileChunkAboveBytes() : own.chunkAboveBytes();
    }
}
