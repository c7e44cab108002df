package io.quorate.transfer.cluster;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.client.ListOptions;
import io.quorate.client.PageResult;
import io.quorate.transfer.admin.RequestFailedException;
import io.quorate.transfer.key.WholeKey;
import java.util.List;
import java.util.Optional;

/** The reads that an export needs. A node serves them without HTTP. Thread-safe. */
public interface ClusterReads {
    /** The cursor that asks for a new snapshot. */
    String NEW_SNAPSHOT = "snapshot";

    List<Optional<Record>> read(List<Bytes> keys) throws RequestFailedException;

    PageResult.Page list(ListOptions options) throws RequestFailedException;

    /**
     * Reads one version of a key with all its elements. Returns empty if it has none.
     *
     * @param snapshot the cursor of a listing's snapshot. Without one, a key that changes while it is read gets its own, and
     *     the result is also empty if that fails
     */
    Optional<WholeKey> collection(Bytes key, Optional<String> snapshot) throws RequestFailedException;
}
