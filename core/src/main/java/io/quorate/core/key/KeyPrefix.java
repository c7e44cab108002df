package io.quorate.core.key;

import io.quorate.api.Bytes;

/**
 * The keys that a listing, a watch or a grant selects: those of one database whose names have a prefix, or all.
 *
 * @param stored begins their stored keys
 * @param spansDatabases whether the keys of other databases that begin with it are selected too. Besides {@link #ALL}, only
 *     what release 0.6.0 has stored does that
 */
public record KeyPrefix(Bytes stored, boolean spansDatabases) {
    /** The keys of all databases. */
    public static final KeyPrefix ALL = new KeyPrefix(Bytes.EMPTY, true);

    public KeyPrefix {
        spansDatabases = spansDatabases && Database.spansDatabases(stored);
    }

    /** @param namePrefix not {@linkplain Database#isForeign foreign} */
    public static KeyPrefix of(Database database, Bytes namePrefix) {
        return new KeyPrefix(database.storedPrefix(namePrefix), false);
    }

    /** All keys of a database. */
    public static KeyPrefix of(Database database) {
        return new KeyPrefix(database.prefix(), false);
    }

    /** The inverse of {@link #encode}. A plain prefix has the meaning that it had in release 0.6.0. */
    public static KeyPrefix decode(Bytes encoded) {
        Bytes plain = encoded.slice(0, Math.max(0, encoded.length() - Database.ESCAPE.length()));
        return Database.isEscaped(encoded) && Database.spansDatabases(plain)
                ? new KeyPrefix(plain, false)
                : new KeyPrefix(encoded, true);
    }

    /** Returns the stored prefix, with the escape if it would otherwise span databases. To release 0.6.0, that matches no key. */
    public Bytes encode() {
        return !spansDatabases && Database.spansDatabases(stored) ? Database.concat(stored, Database.ESCAPE) : stored;
    }

    /** The sharded database if it spans several. */
    public Database database() {
        return Database.of(stored);
    }

    /** The prefix of the names. */
    public Bytes name() {
        return database().namePrefix(stored);
    }

    /** Whether a stored key or prefix is in this range, even if it is an internal record. */
    public boolean covers(Bytes other) {
        return other.startsWith(stored)
                && (spansDatabases
                        || !other.startsWith(Database.COMMON_PREFIX)
                        || Database.of(other).equals(database()));
    }

    public boolean covers(KeyPrefix other) {
        return covers(other.stored) && (spansDatabases || !other.spansDatabases);
    }

    /** Whether a stored key is a client's key that is selected. */
    public boolean contains(Bytes storedKey) {
        return covers(storedKey)
                && Key.isKey(storedKey)
                && !(Database.isEscaped(storedKey) && stored.length() > storedKey.length() - Database.ESCAPE.length());
    }
}
