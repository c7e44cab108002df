package io.quorate.storage.store.rocksdb;

import io.quorate.api.Bytes;
import io.quorate.core.log.KeyRanges;
import io.quorate.core.log.Space;
import io.quorate.core.port.KeyTally;
import io.quorate.storage.store.ReplicaState;
import io.quorate.storage.store.rocksdb.layout.DataKeys;
import io.quorate.storage.store.rocksdb.layout.RocksFamily;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * Sums the records of key ranges as they were when the walk was created. It holds iterators instead of a snapshot, which
 * would keep compactions from removing these records. Used by one thread at a time.
 */
final class CountWalk implements AutoCloseable {
    private static final int MAX_STEP_RECORDS = 2_048;
    private static final int MAX_STEP_BYTES = 1 << 20;

    private record Source(Space space, RocksCursor cursor) {}

    private final Deque<Source> sources = new ArrayDeque<>();
    private final KeyTally sums;
    private final int sign;

    /** Requires a database permit. The walk must be closed before the database. */
    CountWalk(
            RocksDatabase database,
            ReplicaState state,
            boolean isCompact,
            List<Space> spaces,
            KeyRanges ranges,
            int sign) {
        this.sums = new KeyTally(List.of(), isCompact);
        this.sign = sign;
        int partition = state.meta().partition();
        for (Space space : spaces) {
            int generation = DataKeys.generation(space, state.keyGeneration());
            for (KeyRanges.Range range : ranges.ranges()) {
                byte[] from = DataKeys.of(partition, generation, range.start());
                byte[] end = range.end()
                        .map(key -> DataKeys.of(partition, generation, key))
                        .orElseGet(() -> DataKeys.end(partition, generation));
                sources.addLast(new Source(space, database.cursor(RocksFamily.DATA, from, end, null)));
            }
        }
    }

    /** Reads some records; returns whether more remain. */
    boolean step() {
        long bytes = 0;
        for (int records = 0; !sources.isEmpty() && records < MAX_STEP_RECORDS && bytes < MAX_STEP_BYTES; records++) {
            Source source = sources.getFirst();
            if (source.cursor().valid()) {
                Bytes encoded = Bytes.wrap(source.cursor().value());
                Bytes key = DataKeys.recordKey(source.cursor().key());
                sums.add(source.space(), key, encoded, sign);
                bytes += key.length() + encoded.length();
                source.cursor().next();
            } else {
                sources.removeFirst().cursor().close();
            }
        }
        return !sources.isEmpty();
    }

    /** Reads the remaining records, and returns the sums of all. */
    KeyTally finish() {
        while (!sources.isEmpty()) {
            step();
        }
        return sums;
    }

    @Override
    public void close() {
        while (!sources.isEmpty()) {
            sources.removeFirst().cursor().close();
        }
    }
}
