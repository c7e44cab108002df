package io.quorate.core.key;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Condition;
import io.quorate.api.Lifetime;
import io.quorate.api.Partitioning;
import io.quorate.api.Value;
import io.quorate.api.WriteRequest;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The records that Quorate keeps for itself in a database. They are locked, replicated, backed up and flushed with its keys, but
 * their stored keys are those that {@link Database#stored} never returns, and that {@link Key#of} gives no name.
 */
public enum InternalRecord {
    /** The libraries of functions, in the sharded database (ADR 62). A flush keeps them. */
    FUNCTIONS(".quorate-functions", "the libraries of functions"),

    /** With the next, the pending deliveries of a database (ADR 55). */
    LEASES(".quorate-delivery-leases", "the pending deliveries"),
    ELEMENTS(".quorate-delivery-values", "the pending deliveries"),

    /** The definitions of the search indexes of an unsharded database (ADR 125). */
    INDEXES(".quorate-search-indexes", "the definitions of search indexes"),

    /** A value that is being assembled from parts; see {@link #upload}. */
    UPLOAD(".quorate-upload.", "an unfinished upload"),

    /**
     * The progress of a migration (ADR 67). It changes in the transactions of a Redis client, so these alone are
     * {@linkplain #ofMigration named} like keys.
     */
    MIGRATION(".quorate-migration", "the progress of a migration"),

    /** Tells release 0.6.0 that an unsharded database exists. Feature level 8 removes it. */
    MARKER("", "");

    /** The value of a {@link #MARKER}. Release 0.6.0 also let clients store other values in its place. */
    public static final Value MARKER_VALUE =
            Value.raw(Bytes.utf8("Redis database"), "application/vnd.quorate.redis-database");

    /** The field of a migration's positions in which the leader counts the keys that it evicts (ADR 67). */
    public static final Bytes EVICTIONS = Bytes.utf8("evictions");

    /** How long an upload waits for its next part. */
    public static final long UPLOAD_TTL_MILLIS = 600_000;

    /** The name of an upload, its ID, the number of its parts, and a number that selects the partition. */
    private static final int UPLOAD_SUFFIX_BYTES = UPLOAD.suffix.length() + 16 + 8 + 8;

    private static final Bytes POSITIONS = Bytes.utf8("}positions");
    private static final Bytes STALE = Bytes.utf8("}stale");

    // Neither is ever changed.
    @SuppressWarnings("ImmutableEnumChecker")
    private final Bytes suffix;

    final String description;

    InternalRecord(String suffix, String description) {
        this.suffix = Bytes.utf8(suffix);
        this.description = description;
    }

    /** Returns the stored key of a record that a database has once. */
    public Bytes in(Database database) {
        return database.storedPrefix(suffix);
    }

    /** Whether a stored key is a record of this kind. */
    public boolean is(Bytes storedKey) {
        return of(storedKey) == this;
    }

    /** Returns null for a client's key. */
    public static @Nullable InternalRecord of(Bytes storedKey) {
        Database database = Database.of(storedKey);
        int start = database.prefix().length();
        int length = storedKey.length() - start;
        if (length == 0) {
            return database.isSharded() ? null : MARKER;
        }
        int upload = storedKey.length() - UPLOAD_SUFFIX_BYTES;
        if (upload > 0 && storedKey.at(upload) == '.' && isUploadSuffix(storedKey, upload)) {
            return UPLOAD;
        }
        if (storedKey.at(start) != '.') {
            return null;
        }
        for (InternalRecord kind : database.isSharded() ? List.of(FUNCTIONS) : List.of(LEASES, ELEMENTS, INDEXES)) {
            if (length == kind.suffix.length() && storedKey.hasAt(start, kind.suffix)) {
                return kind;
            }
        }
        return storedKey.hasAt(start, MIGRATION.suffix)
                        && (Database.endsWith(storedKey, POSITIONS) || Database.endsWith(storedKey, STALE))
                ? MIGRATION
                : null;
    }

    private static boolean isUploadSuffix(Bytes key, int from) {
        boolean matches = key.hasAt(from, UPLOAD.suffix);
        for (int at = from + UPLOAD.suffix.length(); matches && at < key.length(); at++) {
            matches = HexFormat.isHexDigit(key.at(at));
        }
        return matches;
    }

    /** Whether a client's key cannot be stored under these bytes. */
    public static boolean isReserved(Bytes storedKey) {
        InternalRecord kind = of(storedKey);
        return kind != null && kind != MIGRATION;
    }

    /** Whether a record is a {@link #MARKER}, and not a value in its place. */
    public static boolean isMarker(Bytes storedKey, Value value) {
        return value.contentType().equals(MARKER_VALUE.contentType()) && MARKER.is(storedKey);
    }

    /** Returns the commands that store the missing markers of the databases in which a write can create keys. */
    public static List<Command> markersFor(WriteRequest request, Predicate<Bytes> isWritable) {
        return request.commands().stream()
                .filter(each ->
                        each instanceof Command.Put || each instanceof Command.Add || each instanceof Command.Replicate)
                .map(each -> Database.of(each.key()))
                .filter(database -> !database.isSharded() && isWritable.test(MARKER.in(database)))
                .distinct()
                .<Command>map(database ->
                        new Command.Put(MARKER.in(database), MARKER_VALUE, new Condition.Absent(), Lifetime.FOREVER))
                .toList();
    }

    /** Returns the names of a migration's positions and of its stale keys, with this hash tag. */
    public static List<Bytes> ofMigration(int tag) {
        Bytes start = Database.concat(MIGRATION.suffix, Bytes.utf8("{" + tag));
        return List.of(Database.concat(start, POSITIONS), Database.concat(start, STALE));
    }

    /**
     * Returns the stored key of an upload. It begins like the key that it will become, and is in its partition. Each part moves
     * it, so that no part is added twice.
     */
    public static Bytes upload(Bytes storedKey, long id, int parts, Partitioning partitioning) {
        int partition = partitioning.of(storedKey);
        Bytes start = storedKey.slice(0, Math.min(storedKey.length(), LongKeys.SHORT_BYTES - UPLOAD_SUFFIX_BYTES));
        HexFormat hex = HexFormat.of();
        // The expected number of tries is the number of partitions.
        for (int salt = 0; ; salt++) {
            Bytes staging = Database.concat(
                    start,
                    Bytes.utf8(UPLOAD.suffix + hex.toHexDigits(id) + hex.toHexDigits(parts) + hex.toHexDigits(salt)));
            if (partitioning.of(staging) == partition) {
                return staging;
            }
        }
    }
}
