package io.quorate.core.replica.table;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.core.log.Space;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The decoded records of one replica that have been read since they last changed. A hit copies nothing. */
final class ReadCache {
    /** The heap memory of a cached key, without the bytes of the key and the record. */
    private static final int ENTRY_BYTES = 224;

    private static final int MAX_ENTRY_BYTES = 64 << 10;

    private final TableMemory memory;
    private final Map<Space, Map<Bytes, Lookup>> states = new EnumMap<>(Space.class);
    private long bytes;

    ReadCache(TableMemory memory) {
        this.memory = memory;
    }

    @Nullable Lookup get(Space space, Bytes key) {
        Map<Bytes, Lookup> ofSpace = states.get(space);
        return ofSpace == null ? null : ofSpace.get(key);
    }

    /** Adds a key that is not cached, if there is room. */
    void offer(Space space, Bytes key, Lookup state) {
        long more = bytesOf(key, state);
        if (more <= MAX_ENTRY_BYTES && memory.admit(this, more)) {
            states.computeIfAbsent(space, _ -> new HashMap<>()).put(key.compact(), state);
            bytes += more;
        }
    }

    void remove(Space space, Bytes key) {
        Map<Bytes, Lookup> ofSpace = states.get(space);
        Lookup removed = ofSpace == null || ofSpace.isEmpty() ? null : ofSpace.remove(key);
        if (removed != null) {
            release(bytesOf(key, removed));
        }
    }

    void clear() {
        states.clear();
        release(bytes);
    }

    long bytes() {
        return bytes;
    }

    private void release(long freed) {
        bytes -= freed;
        memory.release(freed);
    }

    private static long bytesOf(Bytes key, Lookup state) {
        return ENTRY_BYTES + key.length() + (state instanceof Lookup.Found(Record record) ? record.bytes() : 0);
    }
}
