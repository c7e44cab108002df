package io.quorate.core.redis;

import io.quorate.api.Bytes;
import io.quorate.api.Limits;
import io.quorate.api.Value;
import io.quorate.core.access.Permissions;
import io.quorate.core.log.PageKeys;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Maps Redis databases to keys. Database 0 holds keys as they are, on all partitions. Database n stores its keys under
 * the prefix {@code {redis:n}}, whose hash tag puts them into one partition.
 *
 * <p>Such keys are legal in database 0 too. A prefix therefore becomes a database only with the first write to that
 * database, which also stores a <em>marker</em> under the prefix itself. The marker is an ordinary key, so that backups,
 * exports and mirrors carry it.
 */
public final class Databases {

    public static final int COUNT = 256;

    /** The value of a marker. */
    public static final Value MARKER =
            Value.raw(Bytes.utf8("Redis database"), "application/vnd.quorate.redis-database");

    private static final List<Bytes> PREFIXES = IntStream.range(0, COUNT)
            .mapToObj(database -> database == 0 ? Bytes.EMPTY : Bytes.utf8("{redis:" + database + "}"))
            .toList();

    public static final Bytes COMMON_PREFIX = Bytes.utf8("{redis:");

    private Databases() {}

    /** Whether a stored key and its value are a marker. An ordinary value can have the same key. */
    public static boolean isMarker(Bytes storedKey, Value value) {
        return value.contentType().equals(MARKER.contentType()) && isPrefix(storedKey);
    }

    /** Whether a stored key is in the place of a marker. */
    public static boolean isPrefix(Bytes storedKey) {
        return storedKey.equals(prefix(of(storedKey)));
    }

    /** The reason why a client cannot remove a marker: a flush of database 0 would then reach its database. */
    public static String markerStays(Bytes storedKey) {
        return "the key " + storedKey
                + " marks a Redis database, and must stay; to delete its keys, run FLUSHDB in that" + " database";
    }

    /** The inverse of {@link #stored}. */
    public static Bytes clientKey(int database, Bytes storedKey) {
        return storedKey.slice(prefix(database).length(), storedKey.length());
    }

    /** Returns the database whose prefix a stored key has, whether or not it is marked; 0 if there is none. */
    public static int of(Bytes storedKey) {
        if (!storedKey.startsWith(COMMON_PREFIX)) {
            return 0;
        }
        int database = 0;
        for (int at = COMMON_PREFIX.length();
                at < storedKey.length() && database < COUNT && Character.isDigit(storedKey.at(at));
                at++) {
            database = 10 * database + storedKey.at(at) - '0';
        }
        return database < COUNT && storedKey.startsWith(prefix(database)) ? database : 0;
    }

    /**
     * Whether a stored key with this prefix is in the database that the prefix names, and is not its marker. A prefix that
     * does not begin with that of a database names database 0.
     */
    public static boolean selects(Bytes prefix, Bytes storedKey) {
        int database = of(prefix);
        return of(storedKey) == database && !storedKey.equals(prefix(database));
    }

    /** Whether a prefix also matches the keys of a database that it does not name, as the empty prefix does. */
    public static boolean spansDatabases(Bytes prefix) {
        return PREFIXES.stream().anyMatch(whole -> whole.length() > prefix.length() && whole.startsWith(prefix));
    }

    /** Returns the least stored key after those of a database other than 0. */
    public static Bytes end(int database) {
        return PageKeys.end(prefix(database));
    }

    /** Whether the permissions allow FLUSHDB. */
    public static boolean mayFlush(int database, Permissions permissions) {
        return permissions.admin() || (database > 0 && permissions.canWrite(prefix(database)));
    }

    /** Returns the prefix of the database's keys, which is also the key of its marker; empty for database 0. */
    public static Bytes prefix(int database) {
        return PREFIXES.get(database);
    }

    /** Whether a key has a length that the database can store. */
    public static boolean fits(int database, Bytes key) {
        return !key.isEmpty()
                && key.length() <= Limits.MAX_KEY_BYTES - prefix(database).length();
    }

    /** Rejects a key that a client cannot create. */
    public static void checkKey(Bytes key, int database) throws CommandException {
        int max = Limits.MAX_KEY_BYTES - prefix(database).length();
        if (key.isEmpty()) {
            throw CommandException.limit("ERR a key has at least one byte here");
        }
        if (ReservedKeys.holdsDeliveries(database, key)) {
            throw CommandException.limit("ERR the key is reserved for redelivery");
        }
        if (ReservedKeys.holdsIndexes(database, key)) {
            throw CommandException.limit("ERR the key is reserved for search indexes");
        }
        if (database == 0 && key.equals(ReservedKeys.FUNCTIONS)) {
            throw CommandException.limit("ERR the key is reserved for functions");
        }
        if (key.length() > max) {
            throw CommandException.limit("ERR the key is longer than " + max + " bytes");
        }
    }

    /** Whether a client can create this key. Any other reads as missing, and belongs to no partition. */
    public static boolean canHold(int database, Bytes key) {
        try {
            checkKey(key, database);
            return true;
        } catch (CommandException cannotExist) {
            return false;
        }
    }

    /** Returns a key that {@link #fits}, but that no client can create. */
    public static Bytes placeholder(int database) {
        return database == 0 ? ReservedKeys.FUNCTIONS : ReservedKeys.LEASES;
    }

    /** Returns the key under which a database stores a client's key. */
    public static Bytes stored(int database, Bytes key) {
        if (database == 0) {
            return key;
        }
        Bytes prefix = prefix(database);
        byte[] stored = new byte[prefix.length() + key.length()];
        prefix.copyTo(stored, 0);
        key.copyTo(stored, prefix.length());
        return Bytes.wrap(stored);
    }
}
