package io.quorate.core.redis;

import io.quorate.api.Bytes;
import io.quorate.api.Value;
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

    private Databases() {}

    /** Returns the prefix of the database's keys, which is also the key of its marker; empty for database 0. */
    public static Bytes prefix(int database) {
        return PREFIXES.get(database);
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
