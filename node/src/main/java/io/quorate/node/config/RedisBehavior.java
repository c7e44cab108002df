package io.quorate.node.config;

import io.quorate.resp.execution.CommandRewrites;
import java.util.List;
import java.util.Optional;

/**
 * How a worker treats Redis commands. A value that is absent leaves the cluster's setting in force.
 *
 * @param redeliver the databases whose pops are redelivered; empty for the cluster's setting
 * @param idleTimeoutSeconds 0 for never
 */
public record RedisBehavior(
        boolean wantsProfile,
        Optional<Integer> database,
        List<Integer> redeliver,
        Optional<Boolean> allowsFlush,
        int chunkAboveBytes,
        int profileChunkAboveBytes,
        boolean isStrictMultikey,
        long timeoutMillis,
        int keepAliveSeconds,
        int idleTimeoutSeconds,
        int maxClients,
        int scriptSteps,
        CommandRewrites rewrites) {
    /** With the profile, SETBIT and APPEND log at most this much by default. */
    private static final int PROFILE_CHUNK_ABOVE_BYTES = 16 << 10;

    static RedisBehavior of(Settings settings) {
        int chunkAbove = Math.toIntExact(settings.bytes(Setting.CHUNK_STRINGS_ABOVE));
        return new RedisBehavior(
                settings.givenBoolean(Setting.REDIS_PROFILE).orElse(settings.role() == Role.NODE),
                settings.givenNumber(Setting.REDIS_DATABASE),
                settings.list(Setting.REDELIVER).stream().map(Integer::valueOf).toList(),
                settings.givenBoolean(Setting.ALLOW_FLUSH),
                chunkAbove,
                settings.isGiven(Setting.CHUNK_STRINGS_ABOVE) ? chunkAbove : PROFILE_CHUNK_ABOVE_BYTES,
                settings.isTrue(Setting.STRICT_MULTIKEY),
                settings.millis(Setting.REDIS_TIMEOUT),
                settings.number(Setting.REDIS_KEEPALIVE),
                settings.number(Setting.REDIS_IDLE_TIMEOUT),
                settings.number(Setting.REDIS_MAX_CLIENTS),
                settings.number(Setting.SCRIPT_STEPS),
                new CommandRewrites(
                        settings.text(Setting.RENAMED_COMMANDS),
                        settings.number(Setting.SEARCH_DIALECT),
                        settings.text(Setting.SEARCH_SCORER)));
    }
}
