package io.quorate.resp.pubsub;

import io.quorate.api.Bytes;
import io.quorate.core.key.LongKeys;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;

/**
 * What the scripts and SORT patterns of one tracking client may have read. Only the leader knows those keys, and a script
 * can select any database. So every key counts as read, until a flush has emptied the client's cache. Confined to the event loop.
 */
final class UndeclaredReads {
    /** The changed keys that are named after the client's last such command. A flush follows them. */
    private static final int MAX_NAMED = 65_536;

    /** The invalidations that are kept to be repeated after replies. A flush replaces further ones. */
    private static final int MAX_OVERTAKING = 1_024;

    /** The invalidations that must be repeated after one reply. */
    private static final class Overtaking {
        final List<Bytes> keys = new ArrayList<>();
        boolean needsFlush;
    }

    /** One for each command in flight, in the order of their replies. */
    private final Deque<Overtaking> inFlight = new ArrayDeque<>();

    private boolean isActive;
    private int overtaking;
    private int named;

    /** Whether every key counts as read. */
    boolean isActive() {
        return isActive;
    }

    void begin() {
        isActive = true;
        inFlight.addLast(new Overtaking());
        named = 0;
    }

    /** Counts a key that was named. Returns true if it was the last one, so that the client needs a flush. */
    boolean countNamed() {
        if (++named < MAX_NAMED) {
            return false;
        }
        isActive = false;
        flushed();
        return true;
    }

    /** Repeating an invalidation after the last reply in flight serves the earlier ones too. */
    void invalidated(Bytes storedKey) {
        Overtaking last = inFlight.peekLast();
        if (last != null && overtaking < MAX_OVERTAKING) {
            last.keys.add(storedKey.compact());
            overtaking += LongKeys.weight(storedKey);
        } else {
            flushed();
        }
    }

    void flushed() {
        if (!inFlight.isEmpty()) {
            inFlight.getLast().needsFlush = true;
        }
    }

    /** Adds the keys to invalidate after the oldest command's reply. Returns whether the client also needs a flush. */
    boolean replied(Set<Bytes> stale) {
        Overtaking first = inFlight.removeFirst();
        overtaking -= first.keys.stream().mapToInt(LongKeys::weight).sum();
        stale.addAll(first.keys);
        return first.needsFlush;
    }
}
