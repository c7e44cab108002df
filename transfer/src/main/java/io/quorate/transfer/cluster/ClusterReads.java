package io.quorate.transfer.cluster;

import io.quorate.api.Bytes;
import io.quorate.api.KeyedRecord;
import io.quorate.api.Record;
import io.quorate.core.key.Database;
import io.quorate.core.key.KeyPrefix;
import io.quorate.core.key.Numbering;
import io.quorate.transfer.admin.RequestFailedException;
import io.quorate.transfer.key.WholeKey;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The reads that an export needs. They take and return stored keys, and a node serves them without HTTP. Thread-safe. */
public interface ClusterReads {
    /** The cursor that asks for a new snapshot. */
    String NEW_SNAPSHOT = "snapshot";

    /** @param cursor that of the next page, if there is one */
    record Page(List<KeyedRecord> records, Optional<String> cursor) {}

    Numbering numbering() throws RequestFailedException;

    /** Returns the record with the libraries of functions. */
    Optional<Record> libraries() throws RequestFailedException;

    /** Returns the encoded definitions of search indexes, for the databases of the scope that have any. */
    Map<Database, Bytes> indexes(KeyPrefix scope) throws RequestFailedException;

    /** Lists keys with their values, in the order of their stored keys. */
    Page list(KeyPrefix scope, String cursor, int limit) throws RequestFailedException;

    /**
     * Reads one version of a key with all its elements. Returns empty if it has none.
     *
     * @param snapshot the cursor of a listing's snapshot. Without one, a key that changes while it is read gets its own, and
     *     the result is also empty if that fails
     */
    Optional<WholeKey> collection(Bytes key, Optional<String> snapshot) throws RequestFailedException;
}
