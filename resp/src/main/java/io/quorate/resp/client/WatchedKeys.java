package io.quorate.resp.client;

import io.quorate.api.Bytes;
import io.quorate.api.Revision;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The keys watched for the next transaction. */
public final class WatchedKeys {
    public final Map<Bytes, Revision> revisions = new LinkedHashMap<>();
    public final Set<Integer> partitions = new LinkedHashSet<>();
    long memoryBytes;
    private boolean failed;

    /** Counts keys whose revisions have been requested. */
    public void add(Set<Integer> inPartitions, List<Bytes> keys) {
        partitions.addAll(inPartitions);
        memoryBytes += keys.stream()
                .mapToLong(key -> key.length() + Transaction.ENTRY_BYTES)
                .sum();
    }

    /** Records that a watched key could not be read, so the transaction must abort. */
    public void fail() {
        failed = true;
    }

    public boolean hasFailed() {
        return failed;
    }
}
