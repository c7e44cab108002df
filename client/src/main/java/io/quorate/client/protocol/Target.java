package io.quorate.client.protocol;

import io.quorate.api.Bytes;

/** A key as the cluster knows it, which also selects the workers for a request. */
public record Target(int database, Bytes name) {
    /** In place of a database's number: the sharded one, for which a request needs no parameter. */
    public static final int DEFAULT_DATABASE = -1;
}
