package io.quorate.cli.command.backup;

import io.quorate.api.Bytes;
import io.quorate.cli.command.Output;
import io.quorate.core.backup.RestorePoint;
import io.quorate.core.cluster.RedisConfig;
import io.quorate.core.cluster.SizeLimit;
import io.quorate.core.collection.BytePacker;
import io.quorate.core.collection.CompactSize;
import io.quorate.core.redis.Databases;
import io.quorate.http.controller.AdminApi;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.text.Sentence;
import io.quorate.storage.backup.Catalog;
import io.quorate.storage.backup.Replay;
import io.quorate.transfer.admin.AdminClient;
import io.quorate.transfer.admin.RequestFailedException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Compares a backup with the size limits of the cluster that it is restored into. */
final class LimitCheck {
    private final Map<Integer, AdminApi.Database> byStoredNumber = new TreeMap<>();
    private final Consumer<String> notes;

    /** Knows no limits if the user may not see them. */
    LimitCheck(AdminClient admin, Consumer<String> notes) {
        this.notes = notes;
        try {
            int swapped = admin.settings()
                    .redis()
                    .filter(redis -> redis.profile().orElse(false))
                    .flatMap(AdminApi.RedisSettings::database)
                    .orElse(0);
            admin.get("/admin/databases", AdminApi.DatabaseList.class)
                    .limited(swapped)
                    .forEach(each -> byStoredNumber.put(RedisConfig.swapped(each.database(), swapped), each));
        } catch (RequestFailedException unknown) {
            notes.accept("The size limits of the databases were not checked: "
                    + Sentence.terminated(String.valueOf(unknown.getMessage())));
        }
    }

    /** Names the limits of a backup's label that a full restore has left out. */
    void noteOmitted(RedisConfig latest) {
        SizeLimit fallback = latest.defaultLimit();
        if (fallback.maxBytes() > 0 && byStoredNumber.size() < Databases.COUNT - 1) {
            notes.accept(("There is no default size limit, because the backup does not record the limits of that time."
                            + " To set its latest one, run 'CONFIG SET maxmemory %d maxmemory-policy %s'.")
                    .formatted(fallback.maxBytes(), fallback.policy().label()));
        }
        latest.limits().stream()
                .filter(limit -> latest.hasOwnLimit(limit.database()) && !byStoredNumber.containsKey(limit.database()))
                .forEach(limit -> notes.accept(("Database %1$d has no size limit, because the backup does not record"
                                + " the limits of that time. To set its latest one, run 'quorate database limit %1$d %2$d"
                                + " --policy %3$s'.")
                        .formatted(
                                latest.shown(limit.database()),
                                limit.maxBytes(),
                                limit.policy().label())));
    }

    /**
     * Refuses keys that do not fit even into an empty database. The import stops before other evictions.
     *
     * @param keyPrefix is prepended to each key
     */
    void checkRoom(Catalog catalog, RestorePoint point, Bytes prefix, Bytes keyPrefix) throws CommandFailedException {
        if (byStoredNumber.values().stream().noneMatch(LimitCheck::evicts)) {
            return;
        }
        Map<Integer, Long> restored = catalog.retryingWithoutLostFiles(() -> {
            try (Replay replay = Replay.ofAll(catalog, point, prefix)) {
                return bytesByDatabase(replay, keyPrefix);
            }
        });
        for (Map.Entry<Integer, Long> each : restored.entrySet()) {
            AdminApi.Database database = Objects.requireNonNull(byStoredNumber.get(each.getKey()));
            if (each.getValue() > database.maxBytes()) {
                throw new CommandFailedException(
                        ("Nothing was restored: the keys take about %s, and database %d evicts keys above %s.%s"
                                        + " Raise the limit with 'quorate database limit %2$d %5$dMiB', choose a longer prefix, or add"
                                        + " --accept-loss.")
                                .formatted(
                                        Output.size(each.getValue()),
                                        database.database(),
                                        Output.size(database.maxBytes()),
                                        earlierLimit(point, each.getKey()),
                                        SizeLimit.mebibytesFor(each.getValue())));
            }
        }
    }

    private static boolean evicts(AdminApi.Database database) {
        return !database.policy().equals(SizeLimit.Policy.NOEVICTION.label());
    }

    private Map<Integer, Long> bytesByDatabase(Replay replay, Bytes keyPrefix) {
        Map<Integer, Long> bytes = new TreeMap<>();
        replay.records().forEachRemaining(each -> {
            Bytes key = BytePacker.join(List.of(keyPrefix, each.key()));
            int number = Databases.of(key);
            AdminApi.Database database = byStoredNumber.get(number);
            if (database != null && evicts(database)) {
                bytes.merge(
                        number,
                        CompactSize.KEY_BYTES
                                + key.length()
                                - Databases.prefix(number).length()
                                + replay.valueBytes(each),
                        Long::sum);
            }
        });
        return bytes;
    }

    private static String earlierLimit(RestorePoint point, int database) {
        return point.redis()
                .map(then -> then.limitOf(database).maxBytes())
                .map(bytes ->
                        " At the restore point, its limit was " + (bytes == 0 ? "none" : Output.size(bytes)) + ".")
                .orElse("");
    }
}
