package io.quorate.node.config;

import io.quorate.resp.execution.ServerParameters;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * How a worker treats Redis commands. A value that is absent leaves the cluster's setting in force.
 *
 * @param redeliver the databases whose pops are redelivered; empty for the cluster's setting
 * @param parameters the {@link ServerParameters} that are given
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
        int scriptSteps,
        SortedMap<String, String> parameters) {
    private static final Map<String, Setting> PARAMETERS = Map.of(
            ServerParameters.TIMEOUT, Setting.REDIS_IDLE_TIMEOUT,
            ServerParameters.MAX_CLIENTS, Setting.REDIS_MAX_CLIENTS,
            ServerParameters.SLOWLOG_MICROS, Setting.SLOWLOG_LOG_SLOWER_THAN,
            ServerParameters.SLOWLOG_LENGTH, Setting.SLOWLOG_MAX_LEN,
            ServerParameters.RENAMES, Setting.RENAMED_COMMANDS,
            ServerParameters.DIALECT, Setting.SEARCH_DIALECT,
            ServerParameters.SCORER, Setting.SEARCH_SCORER);

    public static final Map<String, String> DEFAULTS = PARAMETERS.entrySet().stream()
            .collect(Collectors.toUnmodifiableMap(
                    Map.Entry::getKey, each -> each.getValue().defaultValue()));

    /** With the profile, SETBIT and APPEND log at most this much by default. */
    private static final int PROFILE_CHUNK_ABOVE_BYTES = 16 << 10;

    static RedisBehavior of(Settings settings) {
        int chunkAbove = Math.toIntExact(settings.bytes(Setting.CHUNK_STRINGS_ABOVE));
        SortedMap<String, String> given = new TreeMap<>();
        PARAMETERS.forEach((name, setting) -> settings.given(setting).ifPresent(value -> given.put(name, value)));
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
                settings.number(Setting.SCRIPT_STEPS),
                given);
    }
}
