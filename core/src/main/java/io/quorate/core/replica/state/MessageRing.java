package io.quorate.core.replica.state;

import io.quorate.core.log.Change;
import io.quorate.core.log.Entry;
import io.quorate.core.log.Publication;
import io.quorate.core.message.FeedOutcome.Published;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;

/**
 * The latest pub/sub messages that a replica has applied. Followers keep them too, so that a feed can resume on the next
 * leader. They are kept apart from the retained entries, which writes to keys would soon displace.
 */
public final class MessageRing {
    /** The memory that a message needs besides its channel and payload. */
    private static final int OVERHEAD_BYTES = 192;

    /** The memory that the rings of a worker share. The largest is trimmed first, to protect less active partitions. */
    public static final class Pool {
        /** Each eviction frees the limit divided by this, so that the largest ring is seldom searched for. */
        private static final int EVICTION_DIVISOR = 64;

        private final long maxBytes;
        private final Set<MessageRing> rings = new LinkedHashSet<>();
        private long bytes;

        public Pool(long maxBytes) {
            this.maxBytes = maxBytes;
        }

        private void makeRoom(long needed) {
            while (bytes > 0 && bytes + needed > maxBytes) {
                MessageRing largest = rings.iterator().next();
                for (MessageRing ring : rings) {
                    largest = ring.bytes > largest.bytes ? ring : largest;
                }
                largest.trimTo(largest.bytes - 1 - maxBytes / EVICTION_DIVISOR);
            }
        }
    }

    private record Retained(Published published, long bytes, long appliedNanos) {}

    private final Pool pool;
    private final TreeMap<Long, Retained> byIndex = new TreeMap<>();
    private long bytes;

    /** The ring has every message after this entry, which was applied no later than {@link #baseNanos}. */
    private long baseIndex;

    private long baseNanos;

    public MessageRing(Pool pool, long appliedIndex, long nanos) {
        this.pool = pool;
        this.baseIndex = appliedIndex;
        this.baseNanos = nanos;
    }

    public static List<Publication> publications(Entry entry) {
        List<Publication> found = List.of();
        if (entry.plain() != null) {
            return found;
        }
        for (Change change : entry.changes()) {
            if (change instanceof Change.Publish(Publication publication)) {
                found = found.isEmpty() ? new ArrayList<>() : found;
                found.add(publication);
            }
        }
        return found;
    }

    public void applied(Entry entry, long nanos) {
        List<Publication> publications = publications(entry);
        if (publications.isEmpty()) {
            return;
        }
        long size = 0;
        for (Publication each : publications) {
            size += OVERHEAD_BYTES + (long) each.bytes();
        }
        pool.makeRoom(size);
        byIndex.put(entry.index(), new Retained(new Published(entry.index(), publications), size, nanos));
        bytes += size;
        pool.bytes += size;
        pool.rings.add(this);
    }

    private void trimTo(long maxBytes) {
        while (bytes > maxBytes && !byIndex.isEmpty()) {
            Retained oldest = byIndex.pollFirstEntry().getValue();
            baseIndex = oldest.published().index();
            baseNanos = oldest.appliedNanos();
            bytes -= oldest.bytes();
            pool.bytes -= oldest.bytes();
        }
        if (byIndex.isEmpty()) {
            pool.rings.remove(this);
        }
    }

    /** Empties the ring, because the replica has skipped entries or is being dropped. */
    public void reset(long appliedIndex, long nanos) {
        trimTo(0);
        baseIndex = appliedIndex;
        baseNanos = nanos;
    }

    public boolean hasAllAfter(long index) {
        return index >= baseIndex;
    }

    /** No applied entry after this one has a message. */
    public long lastIndex() {
        return byIndex.isEmpty() ? baseIndex : byIndex.lastKey();
    }

    /** Returns the messages of the entries after {@code index}, until they reach {@code maxBytes}. */
    public List<Published> after(long index, long maxBytes) {
        List<Published> found = new ArrayList<>();
        long size = 0;
        for (Retained each : byIndex.tailMap(index, false).values()) {
            found.add(each.published());
            size += each.bytes();
            if (size >= maxBytes) {
                break;
            }
        }
        return found;
    }

    /** Returns the index after which exactly the messages follow that were applied since then; empty if some are gone. */
    public OptionalLong indexBefore(long nanos) {
        for (Map.Entry<Long, Retained> each : byIndex.descendingMap().entrySet()) {
            if (each.getValue().appliedNanos() < nanos) {
                return OptionalLong.of(each.getKey());
            }
        }
        return baseNanos < nanos || baseIndex == 0 ? OptionalLong.of(baseIndex) : OptionalLong.empty();
    }
}
