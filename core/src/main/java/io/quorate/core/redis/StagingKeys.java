package io.quorate.core.redis;

import io.quorate.api.Bytes;
import io.quorate.api.Limits;
import io.quorate.api.Partitioning;
import io.quorate.api.Record;
import io.quorate.core.collection.BytePacker;
import io.quorate.core.collection.CollectionType;
import java.util.HexFormat;

/**
 * The keys under which a collection is assembled from several parts. Each part renames the key, so its name says how many
 * parts it holds, and no part is added twice.
 */
public final class StagingKeys {

    /** How long an upload waits for its next part. */
    public static final long TTL_MILLIS = 600_000;

    private static final String INFIX = ".quorate-upload.";

    private static final Bytes INFIX_BYTES = Bytes.utf8(INFIX);

    /** The infix, the ID of the upload, the number of parts, and a number that selects the partition. */
    private static final int SUFFIX_BYTES = INFIX.length() + 16 + 8 + 8;

    private static final HexFormat HEX = HexFormat.of();

    private StagingKeys() {}

    /** Returns a key that begins like the collection's key and is in its partition. */
    public static Bytes of(Bytes key, long upload, int parts, Partitioning partitioning) {
        int partition = partitioning.of(key);
        Bytes start = key.slice(0, Math.min(key.length(), Limits.MAX_KEY_BYTES - SUFFIX_BYTES));
        // The expected number of tries is the number of partitions.
        for (int salt = 0; ; salt++) {
            Bytes staging = new BytePacker(start.length() + SUFFIX_BYTES)
                    .raw(start)
                    .raw(Bytes.utf8(INFIX + HEX.toHexDigits(upload) + HEX.toHexDigits(parts) + HEX.toHexDigits(salt)))
                    .toBytes();
            if (partitioning.of(staging) == partition) {
                return staging;
            }
        }
    }

    /** Whether a record is an unfinished upload. Listings omit it, because its client may have failed. */
    public static boolean isUpload(Bytes key, Record record) {
        return record.expiresMillis() != Record.NEVER
                && matches(key)
                && CollectionType.of(record.value()).isPresent();
    }

    /** Whether no watch, notification or invalidation names a stored key: an upload, or one of the {@link ReservedKeys}. */
    public static boolean isInternal(Bytes storedKey) {
        return matches(storedKey) || ReservedKeys.matches(storedKey);
    }

    /** Whether a collection with this key is an unfinished upload. */
    public static boolean matches(Bytes key) {
        return key.length() > SUFFIX_BYTES && key.hasAt(key.length() - SUFFIX_BYTES, INFIX_BYTES);
    }
}
