package io.quorate.cli.command.backup;

import io.quorate.cli.command.Output;
import io.quorate.core.backup.RestorePoint;
import io.quorate.core.cluster.RedisConfig;
import io.quorate.core.cluster.SizeLimit;
import io.quorate.core.collection.CompactSize;
import io.quorate.core.key.Database;
import io.quorate.core.key.KeyPrefix;
import io.quorate.core.key.Numbering;
import io.quorate.http.controller.AdminApi;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.text.Sentence;
import io.quorate.storage.backup.Catalog;
import io.quorate.storage.backup.Replay;
import io.quorate.transfer.admin.AdminClient;
import io.quorate.transfer.admin.RequestFailedException;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Compares a backup with the size limits of the cluster that it is restored into. */
final class LimitCheck {
    private final Map<Database, AdminApi.Database> limited = new TreeMap<>();
    private final Consumer<String> notes;

    /** Knows no limits if the user may not see them. */
    LimitCheck(AdminClient admin, Consumer<String> notes) {
        this.notes = notes;
        try {
            Numbering numbering = admin.numbering();
            admin.get("/admin/databases", AdminApi.DatabaseList.class)
                    .limited(numbering.sharded())
                    .forEach(each -> limited.put(numbering.database(each.database()), each));
        } catch (RequestFailedException unknown) {
            notes.accept("The size limits of the databases were not checked: "
                    + Sentence.terminated(String.valueOf(unknown.getMessage())));
        }
    }

    /** Names the limits of a backup's label that a full restore has left out. */
    void noteOmitted(RedisConfig latest) {
        SizeLimit fallback = latest.defaultLimit();
        if (fallback.maxBytes() > 0 && limited.size() < Database.UNSHARDED.size()) {
            notes.accept(("There is no default size limit, because the backup does not record the limits of that time."
                            + " To set its latest one, run 'CONFIG SET maxmemory %d maxmemory-policy %s'.")
                    .formatted(fallback.maxBytes(), fallback.policy().label()));
        }
        latest.limits().stream()
                .filter(limit -> latest.hasOwnLimit(limit.database()) && !limited.containsKey(limit.database()))
                .forEach(limit -> notes.accept(("Database %1$d has no size limit, because the backup does not record"
                                + " the limits of that time. To set its latest one, run 'quorate database limit %1$d %2$d"
                                + " --policy %3$s'.")
                        .formatted(
                                latest.numbering().number(limit.database()),
                                limit.maxBytes(),
                                limit.policy().label())));
    }

    /**
     * Refuses keys that do not fit even into an empty database. The import stops before other evictions.
     *
     * @param into the database that receives the keys, unless each stays in its own
     * @param prefixBytes the length of what is prepended to each name
     */
    void checkRoom(Catalog catalog, RestorePoint point, KeyPrefix scope, Optional<Database> into, int prefixBytes)
            throws CommandFailedException {
        if (limited.values().stream().noneMatch(LimitCheck::evicts)) {
            return;
        }
        Map<Database, Long> restored = catalog.retryingWithoutLostFiles(() -> {
            try (Replay replay = Replay.ofAll(catalog, point, scope)) {
                return bytesByDatabase(replay, into, prefixBytes);
            }
        });
        for (Map.Entry<Database, Long> each : restored.entrySet()) {
            AdminApi.Database database = Objects.requireNonNull(limited.get(each.getKey()));
            if (each.getValue() > database.maxBytes()) {
                throw new CommandFailedException(
                        ("Nothing was restored: the keys take about %s, and database %d evicts keys above %s.%s"
                                        + " Raise the limit with 'quorate database limit %2$d %5$dMiB', choose a longer prefix, or add"
                                        + " --accept-loss.")
                                .formatted(
                                        Output.size(each.getValue()),
                                        database.database(),
                                        Output.size(database.maxBytes()),
                                        earlierLimit(point, into.isPresent() ? scope.database() : each.getKey()),
                                        SizeLimit.mebibytesFor(each.getValue())));
            }
        }
    }

    private static boolean evicts(AdminApi.Database database) {
        return !database.policy().equals(SizeLimit.Policy.NOEVICTION.label());
    }

    private Map<Database, Long> bytesByDatabase(Replay replay, Optional<Database> into, int prefixBytes) {
        Map<Database, Long> bytes = new TreeMap<>();
        replay.records().forEachRemaining(each -> {
            Database own = Database.of(each.key());
            AdminApi.Database database = limited.get(into.orElse(own));
            if (database != null && evicts(database)) {
                bytes.merge(
                        into.orElse(own),
                        CompactSize.KEY_BYTES
                                + prefixBytes
                                + own.namePrefix(each.key()).length()
                                + replay.valueBytes(each),
                        Long::sum);
            }
        });
        return bytes;
    }

    private static String earlierLimit(RestorePoint point, Database database) {
        return point.redis()
                .map(then -> then.limitOf(database).maxBytes())
                .map(bytes ->
                        " At the restore point, its limit was " + (bytes == 0 ? "none" : Output.size(bytes)) + ".")
                .orElse("");
    }
}
