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
    private static final int ENTRY_BYTES = 264;

    private static final int MAX_ENTRY_BYTES = 64 << 10;

    private final CacheClock clock;
    private final Map<Space, Map<Bytes, Cached>> states = new EnumMap<>(Space.class);
    private long bytes;

    private final class Cached extends CacheClock.Slot {
        private final Space space;
        private final Bytes key;
        private final Lookup state;

        Cached(Space space, Bytes key, Lookup state, int bytes) {
            super(bytes);
            this.space = space;
            this.key = key;
            this.state = state;
        }

        @Override
        void evict() {
            remove(space, key);
        }
    }

    ReadCache(CacheClock clock) {
        this.clock = clock;
    }

    @Nullable Lookup get(Space space, Bytes key) {
        Map<Bytes, Cached> ofSpace = states.get(space);
        Cached cached = ofSpace == null ? null : ofSpace.get(key);
        if (cached == null) {
            return null;
        }
        cached.isReferenced = true;
        return cached.state;
    }

    /** Adds a key that is not cached, if the clock makes room. */
    void offer(Space space, Bytes key, Lookup state) {
        long more = ENTRY_BYTES + key.length() + (state instanceof Lookup.Found(Record record) ? record.bytes() : 0);
        if (more <= MAX_ENTRY_BYTES && clock.admits(more)) {
            Cached cached = new Cached(space, key.compact(), state, (int) more);
            release(states.computeIfAbsent(space, _ -> new HashMap<>()).put(cached.key, cached));
            clock.add(cached);
            bytes += more;
        }
    }

    void remove(Space space, Bytes key) {
        Map<Bytes, Cached> ofSpace = states.get(space);
        release(ofSpace == null || ofSpace.isEmpty() ? null : ofSpace.remove(key));
    }

    /** The order of the removals has no effect. */
    void clear() {
        states.values().forEach(ofSpace -> ofSpace.values().forEach(this::release));
        states.clear();
    }

    long bytes() {
        return bytes;
    }

    private void release(@Nullable Cached cached) {
        if (cached != null) {
            bytes -= cached.bytes;
            clock.remove(cached);
        }
    }
}
