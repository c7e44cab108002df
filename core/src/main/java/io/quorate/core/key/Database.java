package io.quorate.core.key;

import io.quorate.api.Bytes;
import io.quorate.api.Limits;
import io.quorate.api.Partitioning;
import java.util.List;
import java.util.stream.IntStream;

/**
 * One of a cluster's databases, and the stored form of its keys. Only a {@link Numbering} knows its number.
 *
 * <pre>
 * storedKey = prefix name [escape]
 * prefix    = "" | "{redis:" code "}"
 * </pre>
 *
 * <p>The sharded database has no prefix. That of each other database is a hash tag, which puts its keys into one partition.
 * The escape follows a name that would otherwise be stored as nothing, as an {@link InternalRecord} or as another escaped
 * name. No key of a client therefore is an internal record.
 *
 * @param code identifies it in files and messages: 0 for the sharded database, otherwise 1 to 255. Never show it to a user
 */
public record Database(int code) implements Comparable<Database> {
    public static final int COUNT = 256;

    /** By code. */
    public static final List<Database> ALL =
            IntStream.range(0, COUNT).mapToObj(Database::new).toList();

    public static final Database SHARDED = ALL.getFirst();

    /** The databases that live in one partition each. */
    public static final List<Database> UNSHARDED = ALL.subList(1, COUNT);

    /** Begins the prefixes of all those. */
    public static final Bytes COMMON_PREFIX = Bytes.utf8("{redis:");

    private static final long COMMON_WORD = COMMON_PREFIX.wordAt(0, COMMON_PREFIX.length());

    static final Bytes ESCAPE = Bytes.utf8("\0quorate-key\0");

    private static final Bytes[] PREFIXES = IntStream.range(0, COUNT)
            .mapToObj(code -> code == 0 ? Bytes.EMPTY : concat(COMMON_PREFIX, Bytes.utf8(code + "}")))
            .toArray(Bytes[]::new);

    public Database {
        if (code < 0 || code >= COUNT) {
            throw new IllegalArgumentException("no database has the code " + code);
        }
    }

    /** Returns the database of a stored key, a stored prefix or a page. */
    public static Database of(Bytes stored) {
        int at = COMMON_PREFIX.length();
        if (stored.length() <= at || stored.wordAt(0, at) != COMMON_WORD) {
            return SHARDED;
        }
        int code = 0;
        for (; at < stored.length() - 1 && code < COUNT && isDigit(stored.at(at)); at++) {
            code = 10 * code + stored.at(at) - '0';
        }
        return code < COUNT && stored.at(at) == '}' && PREFIXES[code].length() == at + 1 ? ALL.get(code) : SHARDED;
    }

    private static boolean isDigit(byte character) {
        return character >= '0' && character <= '9';
    }

    public boolean isSharded() {
        return code == 0;
    }

    /** Begins the stored keys and the pages of this database. */
    public Bytes prefix() {
        return PREFIXES[code];
    }

    /** Returns the least stored key after those of an unsharded database. */
    public Bytes end() {
        byte[] end = prefix().toArray();
        end[end.length - 1]++;
        return Bytes.wrap(end);
    }

    /** Returns the partition of an unsharded database. */
    public int partition(Partitioning partitioning) {
        return partitioning.of(prefix());
    }

    /**
     * Whether a name or a prefix would be stored among the keys of another database. Only those of the sharded database can,
     * and every edge rejects them with {@link Numbering#misspelling}.
     */
    public boolean isForeign(Bytes name) {
        return isSharded() && !of(name).isSharded();
    }

    /** Whether a client can create a key with this name. Any other reads as missing, and belongs to no partition. */
    public boolean canHold(Bytes name) {
        return name.length() <= Limits.MAX_KEY_BYTES && !isForeign(name);
    }

    /** Returns the stored key of a name that is not {@linkplain #isForeign foreign}. */
    public Bytes stored(Bytes name) {
        Bytes plain = storedPrefix(name);
        return name.isEmpty() || isEscaped(plain) || InternalRecord.isReserved(plain) ? concat(plain, ESCAPE) : plain;
    }

    /** Returns the stored form of a prefix of names, or of a position among them. */
    public Bytes storedPrefix(Bytes namePrefix) {
        return isSharded() ? namePrefix : concat(prefix(), namePrefix);
    }

    /** The inverse of {@link #stored}. */
    public Bytes name(Bytes storedKey) {
        return storedKey.slice(prefix().length(), storedKey.length() - (isEscaped(storedKey) ? ESCAPE.length() : 0));
    }

    /** The inverse of {@link #storedPrefix}. */
    public Bytes namePrefix(Bytes storedPrefix) {
        return storedPrefix.slice(prefix().length(), storedPrefix.length());
    }

    /** Whether a stored key has the escape. Release 0.6.0 would show that as a part of the name. */
    public static boolean isEscaped(Bytes stored) {
        return endsWith(stored, ESCAPE);
    }

    /** Whether a stored prefix also begins the keys of a database that it does not name, as the empty prefix does. */
    static boolean spansDatabases(Bytes stored) {
        return stored.length() < PREFIXES[COUNT - 1].length()
                && UNSHARDED.stream()
                        .map(Database::prefix)
                        .anyMatch(whole -> whole.length() > stored.length() && whole.startsWith(stored));
    }

    static boolean endsWith(Bytes bytes, Bytes suffix) {
        int start = bytes.length() - suffix.length();
        return start >= 0 && bytes.at(start) == suffix.at(0) && bytes.hasAt(start, suffix);
    }

    static Bytes concat(Bytes first, Bytes second) {
        byte[] both = new byte[first.length() + second.length()];
        first.copyTo(both, 0);
        second.copyTo(both, first.length());
        return Bytes.wrap(both);
    }

    @Override
    public int compareTo(Database other) {
        return Integer.compare(code, other.code);
    }
}
