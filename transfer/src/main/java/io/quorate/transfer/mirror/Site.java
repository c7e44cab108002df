package io.quorate.transfer.mirror;

import io.quorate.api.Bytes;
import io.quorate.api.Element;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.transfer.admin.RequestFailedException;
import io.quorate.transfer.collection.EvictingDatabase;
import io.quorate.transfer.collection.WholeKey;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The mirror's view of one cluster. Calls block, and accept up to one batch of keys. Thread-safe. */
interface Site {
    /**
     * A conditional write of {@code version}, or a deletion if it is empty, that requires the {@code expected}
     * revision.
     */
    record Copy(Bytes key, Optional<Record> version, Revision expected) {}

    /** Returns how far the cluster's clock is ahead of the local clock; negative if it is behind. */
    long aheadMillis() throws RequestFailedException;

    List<Optional<Record>> read(List<Bytes> keys) throws RequestFailedException;

    /**
     * Returns each key's new revision, or empty if its condition failed. After an exception, any of the writes may have
     * been applied.
     */
    List<Optional<Revision>> write(List<Copy> copies) throws RequestFailedException;

    /** Returns the databases that evict, by their stored numbers. */
    Map<Integer, EvictingDatabase> evicting();

    /** See {@code ClusterCalls.collection}. */
    Optional<WholeKey> readCollection(Bytes key) throws RequestFailedException;

    /**
     * Like {@link #write}, for one collection. The revision is {@link Revision#NONE} if the cluster did not report it.
     */
    Optional<Revision> writeCollection(Copy copy, Iterable<Element> elements) throws RequestFailedException;

    /**
     * Returns the salvages and restores that may have lost writes, as reported by the active controller. Throws if
     * another cluster now responds at this address.
     */
    List<String> rollbacks() throws RequestFailedException;
}
