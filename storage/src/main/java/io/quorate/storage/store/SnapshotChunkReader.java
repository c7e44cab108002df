package io.quorate.storage.store;

import io.quorate.api.Bytes;
import io.quorate.core.log.Space;
import io.quorate.core.wire.KeyRecordsV1;
import io.quorate.core.wire.KeyRecordsV1.KeyRecord;
import java.util.ArrayList;
import java.util.List;

/** Decodes snapshot chunks and verifies that their keys are strictly ascending. */
public final class SnapshotChunkReader {
    private SpaceKey last = new SpaceKey(Space.KEYS, Bytes.EMPTY);

    /** Throws {@link io.quorate.core.wire.MalformedException} if the chunk is corrupt. */
    public List<KeyRecord> pairs(Bytes chunk) {
        List<KeyRecord> pairs = new ArrayList<>();
        KeyRecordsV1.read(chunk).forEachRemaining(pair -> {
            SpaceKey next = new SpaceKey(pair.space(), pair.key());
            if (next.compareTo(last) <= 0) {
                throw new IllegalArgumentException(next + " came after " + last);
            }
            last = next;
            pairs.add(pair);
        });
        return pairs;
    }
}
