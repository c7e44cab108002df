package io.quorate.transfer.mirror;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Condition;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.core.key.Database;
import io.quorate.transfer.admin.RequestFailedException;
import io.quorate.transfer.cluster.ClusterKeys;
import io.quorate.transfer.key.DatabaseLimit;
import io.quorate.transfer.key.ElementSpool;
import io.quorate.transfer.key.WholeKey;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The mirror's view of one cluster. Calls block, and accept up to one batch of stored keys. Thread-safe. */
interface Site {
    /**
     * A conditional write of {@code version}, or a deletion if it is empty, that requires the {@code expected} revision.
     *
     * @param elements those of a version that is a summary
     */
    record Copy(Bytes key, Optional<Record> version, Revision expected, Optional<ElementSpool> elements) {
        ClusterKeys.Write toWrite() {
            return new ClusterKeys.Write(this::command, elements);
        }

        private Command command() {
            Condition unchanged = ClusterKeys.unchanged(expected);
            return version.<Command>map(record ->
                            new Command.Put(key, record.value(), unchanged, ClusterKeys.until(record.expiresMillis())))
                    .orElseGet(() -> new Command.Delete(key, unchanged));
        }
    }

    /** Returns how far the cluster's clock is ahead of the local clock; negative if it is behind. */
    long aheadMillis() throws RequestFailedException;

    List<Optional<Record>> read(List<Bytes> keys) throws RequestFailedException;

    /**
     * Returns each key's new revision, or empty if its condition failed. After an exception, any of the writes may have
     * been applied.
     */
    List<Optional<Revision>> write(List<Copy> copies) throws RequestFailedException;

    /** Writes one key with its elements. */
    default Optional<Revision> write(WholeKey whole, Revision expected) throws RequestFailedException {
        return write(List.of(new Copy(whole.key(), Optional.of(whole.record()), expected, whole.elements())))
                .getFirst();
    }

    /** Returns the databases that evict. */
    Map<Database, DatabaseLimit> evicting();

    /** See {@link ClusterKeys#collection(Bytes, Optional, long)}. */
    Optional<WholeKey> readCollection(Bytes key, long maxBytes) throws RequestFailedException;

    /**
     * Returns the salvages and restores that may have lost writes, as reported by the active controller. Throws if
     * another cluster now responds at this address.
     */
    List<String> rollbacks() throws RequestFailedException;
}
