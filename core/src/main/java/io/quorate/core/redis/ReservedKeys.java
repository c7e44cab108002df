package io.quorate.core.redis;

import io.quorate.api.Bytes;
import io.quorate.core.log.KeyRanges;
import java.util.List;

/**
 * The keys that hold the state of Redis features. Listings omit them, Redis clients cannot name them, and writes over HTTP
 * cannot damage them.
 */
public final class ReservedKeys {

    /** The libraries of functions, in database 0 (ADR 62). A flush keeps it. */
    public static final Bytes FUNCTIONS = Bytes.utf8(".quorate-functions");

    public static final KeyRanges FUNCTIONS_RANGE = new KeyRanges(List.of(FUNCTIONS, FUNCTIONS.successor()));

    /** With the next key, which is as long, the pending deliveries of a database (ADR 55). */
    public static final Bytes LEASES = Bytes.utf8(".quorate-delivery-leases");

    public static final Bytes ELEMENTS = Bytes.utf8(".quorate-delivery-values");

    /** The definitions of the search indexes of a database other than 0 (ADR 125). A flush deletes it. */
    public static final Bytes INDEXES = Bytes.utf8(".quorate-search-indexes");

    /** Begins the keys with the progress of a migration (ADR 67). That is a Redis client, so these can be named. */
    private static final Bytes MIGRATION = Bytes.utf8(".quorate-migration");

    /** The field of a migration's positions in which the leader counts the keys that it evicts (ADR 103). */
    public static final Bytes EVICTIONS = Bytes.utf8("evictions");

    /** Follows the database's prefix in the IDs of the pages of pending deliveries. Any other ID has a length of at most 8 there. */
    private static final Bytes DELIVERY_PAGES = Bytes.utf8(".");

    private static final Bytes POSITIONS = Bytes.utf8("}positions");
    private static final Bytes STALE = Bytes.utf8("}stale");

    private ReservedKeys() {}

    /** Returns the keys of a migration's positions and of its stale keys, with this hash tag. */
    public static List<Bytes> ofMigration(int tag) {
        return List.of(Bytes.utf8(MIGRATION + "{" + tag + POSITIONS), Bytes.utf8(MIGRATION + "{" + tag + STALE));
    }

    public static boolean matches(Bytes storedKey) {
        if (endsWith(storedKey, POSITIONS) || endsWith(storedKey, STALE)) {
            return Databases.clientKey(Databases.of(storedKey), storedKey).startsWith(MIGRATION);
        }
        return storedKey.equals(FUNCTIONS) || holdsDeliveries(0, storedKey) || holdsIndexes(0, storedKey);
    }

    /** Whether a client's key is one with pending deliveries. Database 0 reaches those of the others by their prefix. */
    public static boolean holdsDeliveries(int database, Bytes key) {
        if (database > 0) {
            return key.equals(LEASES) || key.equals(ELEMENTS);
        }
        return (endsWith(key, LEASES) || endsWith(key, ELEMENTS))
                && Databases.prefix(Databases.of(key)).length() == key.length() - LEASES.length();
    }

    /** Returns the prefix of the pages of a database's pending deliveries, which do not count toward its size limit. */
    public static Bytes prefixOfDeliveryPages(int database) {
        return Databases.stored(database, DELIVERY_PAGES);
    }

    public static boolean isPageOfDeliveries(int database, Bytes page) {
        return database > 0 && page.hasAt(Databases.prefix(database).length(), DELIVERY_PAGES);
    }

    /** Like {@link #holdsDeliveries}, for the definitions of indexes. */
    public static boolean holdsIndexes(int database, Bytes key) {
        if (database > 0) {
            return key.equals(INDEXES);
        }
        return endsWith(key, INDEXES)
                && Databases.prefix(Databases.of(key)).length() == key.length() - INDEXES.length();
    }

    private static boolean endsWith(Bytes key, Bytes suffix) {
        return key.length() > suffix.length() && key.hasAt(key.length() - suffix.length(), suffix);
    }
}
