package io.quorate.node.config;

import io.quorate.core.cluster.LoopId;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The configuration of a worker.
 *
 * @param controllers the URLs of CONTROLLER
 * @param zone empty for none
 * @param writeQuorum what the worker expects of its cluster; it only warns of another value
 * @param loops the number of event loops that is asked for
 * @param memoryBytes for all loops together; empty for a default that depends on the heap, as for {@code clientMemoryBytes}
 */
public record WorkerConfig(
        List<String> controllers,
        String zone,
        Optional<Integer> writeQuorum,
        int loops,
        StorageKind storage,
        Optional<Long> memoryBytes,
        Optional<Long> clientMemoryBytes,
        long logMaxBytes,
        long diskReserveBytes,
        long backupSpoolBytes,
        int maxValueBytes,
        RedisPorts redisPorts,
        RedisBehavior redis) {
    /** One core is for the event loop, and one for the threads of its log and store. */
    private static final int CORES_PER_LOOP = 2;

    private static final long MIN_LOG_BYTES = 64L << 20;

    static WorkerConfig of(Settings settings, Network network, Path directory) throws InvalidSettingsException {
        boolean isNode = settings.role() == Role.NODE;
        long volumeBytes = isNode ? volumeBytes(directory) : Long.MAX_VALUE;
        RedisBehavior redis = RedisBehavior.of(settings);
        return new WorkerConfig(
                settings.list(Setting.CONTROLLER_ADDRESSES).stream()
                        .map(Network::withoutSlash)
                        .toList(),
                settings.text(Setting.ZONE),
                settings.givenNumber(Setting.WRITE_QUORUM).filter(_ -> !isNode),
                settings.lowerCase(Setting.LOOPS).equals("auto")
                        ? Math.clamp(Runtime.getRuntime().availableProcessors() / CORES_PER_LOOP, 1, LoopId.MAX_LOOPS)
                        : settings.number(Setting.LOOPS),
                settings.choice(Setting.STORAGE, StorageKind.class),
                settings.givenBytes(Setting.MEMORY),
                settings.givenBytes(Setting.CLIENT_MEMORY),
                logMaxBytes(settings, volumeBytes),
                diskReserveBytes(settings, volumeBytes),
                settings.bytes(Setting.BACKUP_SPOOL),
                Math.toIntExact(settings.bytes(Setting.MAX_VALUE_BYTES)),
                RedisPorts.of(settings, network, redis.wantsProfile()),
                redis);
    }

    /** The directory may not exist yet. */
    private static long volumeBytes(Path directory) {
        return Stream.iterate(directory, Objects::nonNull, Path::getParent)
                .mapToLong(each -> each.toFile().getTotalSpace())
                .filter(bytes -> bytes > 0)
                .findFirst()
                .orElse(Long.MAX_VALUE);
    }

    /** This default and the next are lower on a small volume, which would otherwise count as full from the start. */
    static long logMaxBytes(Settings settings, long volumeBytes) {
        return settings.givenBytes(Setting.LOG_MAX_BYTES)
                .orElseGet(() -> Math.clamp(volumeBytes / 4, MIN_LOG_BYTES, settings.bytes(Setting.LOG_MAX_BYTES)));
    }

    static long diskReserveBytes(Settings settings, long volumeBytes) {
        return settings.givenBytes(Setting.DISK_RESERVE)
                .orElse(Math.min(volumeBytes / 8, settings.bytes(Setting.DISK_RESERVE)));
    }
}
