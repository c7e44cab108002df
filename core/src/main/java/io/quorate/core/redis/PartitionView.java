package io.quorate.core.redis;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.core.log.PageKeys;
import java.util.Optional;

/** The stored data under a {@link Keyspace}. The defaults serve commands without keys, which run at the gateway. */
public interface PartitionView {

    /** Returns the unexpired record of a stored key, with its expiry as a Unix time. */
    Optional<Record> unexpired(Bytes storedKey);

    /** Whether a database is known to have a {@linkplain Databases marker} that does not expire. */
    default boolean isMarked(int database) {
        return false;
    }

    /** Returns about {@code limit} unexpired keys with the prefix, starting at {@code from}. */
    default Keyspace.Page page(Bytes prefix, Bytes from, int limit) {
        throw new IllegalStateException("only a leader lists keys");
    }

    /** Returns the content of a collection's page; empty if it has to be loaded first. */
    default Optional<Bytes> collectionPage(Bytes pageKey) {
        throw new IllegalStateException("only a leader reads collections");
    }

    /** Returns the next random number. An atomic command that runs again gets the same ones, and so needs the same pages. */
    default int randomSeed() {
        return 0;
    }

    /** Returns an unused {@linkplain PageKeys ID} for pages. */
    default Bytes newCollectionId(Bytes databasePrefix) {
        throw new IllegalStateException("only a leader stores collections");
    }

    /** Whether two stored keys are in the same partition. */
    default boolean areTogether(Bytes one, Bytes other) {
        return true;
    }
}
