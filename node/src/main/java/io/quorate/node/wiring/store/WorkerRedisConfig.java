package io.quorate.node.wiring.store;

import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.cluster.RedisConfig;
import io.quorate.core.cluster.SizeLimit;
import io.quorate.core.key.Database;
import io.quorate.node.config.RedisBehavior;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** The cluster's Redis settings with the overrides of one worker. Its event loop updates them, and any thread may read them. */
public final class WorkerRedisConfig {

    private final RedisBehavior own;
    private final Consumer<Map<String, String>> onParameters;
    private volatile RedisConfig effective;
    private volatile List<SizeLimit> sizeLimits = List.of();
    private volatile boolean isKnown;
    private volatile boolean wantsProfile;
    private volatile Optional<Integer> wantedDatabase;

    /** @param onParameters receives those of the cluster's first node */
    public WorkerRedisConfig(RedisBehavior own, Consumer<Map<String, String>> onParameters) {
        this.onParameters = onParameters;
        this.own = own;
        this.wantsProfile = own.wantsProfile();
        this.wantedDatabase = own.database();
        this.effective = override(RedisConfig.NONE);
    }

    private RedisConfig override(RedisConfig stored) {
        return stored.with(
                wantedDatabase, own.redeliver().isEmpty() ? Optional.empty() : Optional.of(false), own.allowsFlush());
    }

    /**
     * Takes the settings from a controller's response; returns whether that changes the numbering or what the worker waits for. A
     * controller of release 0.6.0 does not record REDIS_DATABASE, so the worker applies its own until level 8.
     */
    public boolean update(RedisConfig stored, int level) {
        RedisConfig before = effective;
        Optional<Integer> wantedBefore = wantedDatabase;
        wantedDatabase = wantedBefore.filter(wanted -> wanted != stored.database());
        RedisConfig next = override(stored);
        if (!next.equals(before)) {
            onParameters.accept(next.parameters());
            effective = next;
            sizeLimits = List.copyOf(Database.UNSHARDED.stream()
                    .map(next::limitOf)
                    .filter(limit -> limit.maxBytes() > 0)
                    .toList());
        }
        if ((stored.profile() || !wantsProfile) && (wantedDatabase.isEmpty() || level < FeatureLevel.V0_7)) {
            isKnown = true;
        }
        return next.database() != before.database() || !wantedDatabase.equals(wantedBefore);
    }

    /** The worker's REDIS_DATABASE, until the cluster has recorded or refused it. */
    public Optional<Integer> wantedDatabase() {
        return wantedDatabase;
    }

    public void forgoDatabase() {
        wantedDatabase = Optional.empty();
    }

    public int advertisedDatabase() {
        return own.database().orElse(effective.database());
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
