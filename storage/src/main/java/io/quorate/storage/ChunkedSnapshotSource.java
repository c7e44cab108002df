package io.quorate.storage;

import io.quorate.api.Bytes;
import io.quorate.core.port.SnapshotSource;
import io.quorate.core.wire.KeyRecordsV1;
import io.quorate.core.wire.KeyRecordsV1.KeyRecord;
import java.util.Collections;
import java.util.Iterator;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Packs a partition's records, given in ascending key order, into snapshot chunks. */
public final class ChunkedSnapshotSource implements SnapshotSource {
    private final Iterator<KeyRecord> pairs;
    private final long estimatedBytes;
    private final Runnable onClose;
    private final KeyRecordsV1.Packer packer = new KeyRecordsV1.Packer();
    private @Nullable KeyRecord carriedOver;
    private boolean closed;

    public ChunkedSnapshotSource(Iterator<KeyRecord> pairs, long estimatedBytes, Runnable onClose) {
        this.pairs = pairs;
        this.estimatedBytes = estimatedBytes;
        this.onClose = onClose;
    }

    /** The snapshot of an absent replica. */
    public static ChunkedSnapshotSource empty() {
        return new ChunkedSnapshotSource(Collections.emptyIterator(), 0, () -> {});
    }

    @Override
    public Optional<Bytes> next(int maxBytes) {
        if (closed) {
            throw new IllegalStateException("the snapshot is closed");
        }
        KeyRecord pair = carriedOver != null ? carriedOver : nextPair();
        while (pair != null && packer.add(pair.space(), pair.key(), pair.record(), maxBytes)) {
            pair = nextPair();
        }
        carriedOver = pair;
        return packer.isEmpty() ? Optional.empty() : Optional.of(packer.finishChunk());
    }

    @Override
    public long estimatedBytes() {
        return estimatedBytes;
    }

    @Override
    public void close() {
        closed = true;
        onClose.run();
    }

    private @Nullable KeyRecord nextPair() {
        return pairs.hasNext() ? pairs.next() : null;
    }
}
