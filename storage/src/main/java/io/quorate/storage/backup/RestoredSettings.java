package io.quorate.storage.backup;

import io.quorate.core.backup.RestorePoint;
import io.quorate.core.cluster.RedisConfig;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Determines the Redis settings that a cluster has after a full restore (ADR 24). */
public final class RestoredSettings {
    private static final Logger LOG = LoggerFactory.getLogger(RestoredSettings.class);

    private RestoredSettings() {}

    /** @param own the settings of the cluster that is being restored */
    public static RedisConfig of(Archive archive, RestorePoint.Location location, RedisConfig own) {
        return stored(archive, location, own).withParameters(own.parameters());
    }

    private static RedisConfig stored(Archive archive, RestorePoint.Location location, RedisConfig own) {
        RestorePoint point = archive.restorePoint(location);
        Optional<RedisConfig> label = archive.redisConfig();
        if (label.isEmpty() && point.redis().isEmpty()) {
            LOG.warn("The backup has lost its label. If it had Redis settings, set them again.");
        }
        RedisConfig latest = label.orElse(RedisConfig.NONE);
        // The workers of a cluster that has never stored settings may have had their own.
        RedisConfig fallback = latest.equals(RedisConfig.NONE) ? own : latest;
        if (point.redis().isPresent()) {
            RedisConfig then = point.redis().get();
            return then.equals(RedisConfig.NONE) && latest.equals(then)
                    ? own.withoutLimits().with(then.durability())
                    : then;
        }
        // The label has only the latest limits. An earlier state may exceed them, and eviction cannot be undone.
        return fallback.limits().isEmpty() || isLatest(archive, point) ? fallback : fallback.withoutLimits();
    }

    private static boolean isLatest(Archive archive, RestorePoint point) {
        List<RestorePoints.Span> spans = new RestorePoints(new Catalog(archive, Catalog.Check.EXISTS)).spans();
        return !spans.isEmpty() && spans.getLast().last().point().equals(point);
    }
}
