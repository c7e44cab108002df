package io.quorate.client;

import io.quorate.api.Bytes;

/**
 * Converts between a program's own keys and the keys of any database; see {@link QuorateClient#allDatabases}. Implementations
 * must be thread-safe.
 */
public interface KeyCodec {
    /** Returns the number of the key's database. */
    int database(Bytes key);

    /** Returns the key's name in that database. */
    Bytes name(Bytes key);

    /** The inverse of the other two methods. */
    Bytes key(int database, Bytes name);
}
