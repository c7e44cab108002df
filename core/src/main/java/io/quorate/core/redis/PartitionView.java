package io.quorate.core.redis;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.api.Value;
import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.key.Database;
import io.quorate.core.log.PageKeys;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** The stored data under a {@link Keyspace}. The defaults serve commands without keys, which run at the gateway. */
public interface PartitionView {

    /**
     * Keys in ascending order.
     *
     * @param next the start of the next page; empty if this is the last
     */
    record Page(List<Bytes> keys, Optional<Bytes> next) {
        public static final Page EMPTY = new Page(List.of(), Optional.empty());
    }

    /** Returns the unexpired record of a stored key, with its expiry as a Unix time. */
    Optional<Record> unexpired(Bytes storedKey);

    /** Returns the record of a stored key as it is stored, expired or not. */
    default Optional<Record> stored(Bytes storedKey) {
        return unexpired(storedKey);
    }

    /** Whether a stored key has expired, but is not removed yet. */
    default boolean isExpired(Bytes storedKey) {
        return stored(storedKey).isPresent() && unexpired(storedKey).isEmpty();
    }

    /** Returns the value that a write would replace, even if it has expired. It may be left out if it owns no pages. */
    default Optional<Value> replaced(Bytes storedKey) {
        return stored(storedKey).map(Record::value);
    }

    /** Whether something read as absent only because it has to be loaded first. */
    default boolean hasMisses() {
        return false;
    }

    /** Reports that a client learns revisions, so that later changes must not reuse them. */
    default void revealRevisions() {}

    /** Returns about {@code limit} unexpired keys with the prefix, starting at {@code from}. */
    default Page page(Bytes prefix, Bytes from, int limit) {
        throw new IllegalStateException("only a leader lists keys");
    }

    /** Returns the number of a database's keys, with those that have expired; empty if they have to be listed. */
    default OptionalLong maintainedCount(Database database) {
        return OptionalLong.empty();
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

    /** Runs a query of a search index on the keys as the keyspace has them. Only a long request can. */
    default Reply search(Arguments query, Keyspace keyspace) {
        keyspace.budget().admit(Budget.Usage.SEARCHES, 1);
        return Reply.NULL;
    }

    /** The cluster's feature level. */
    default int level() {
        return FeatureLevel.CURRENT;
    }

    /** Returns the time in the partition of a stored key, given the time in this one. */
    default long nowMillis(Bytes storedKey, long localMillis) {
        return localMillis;
    }

    /** Starts to watch a key that does not exist. Returns a revision that its {@link #lastRemoval} exceeds once it is removed. */
    default Revision watchRemoval(Bytes storedKey) {
        return Revision.NONE;
    }

    /** Whether {@link #watchRemoval} may have been called for the key. */
    default boolean mayBeWatched(Bytes storedKey) {
        return false;
    }

    default Revision lastRemoval(Bytes storedKey) {
        return Revision.NONE;
    }

    /** Whether two stored keys are in the same partition. */
    default boolean areTogether(Bytes one, Bytes other) {
        return true;
    }
}
