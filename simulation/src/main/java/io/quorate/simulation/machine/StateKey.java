package io.quorate.simulation.machine;

import io.quorate.api.Bytes;
import io.quorate.core.log.Space;
import java.util.Comparator;

/** A key in one of the key spaces of a partition's state. */
public record StateKey(Space space, Bytes key) implements Comparable<StateKey> {
    private static final Comparator<StateKey> ORDER =
            Comparator.<StateKey>comparingInt(each -> each.space().code()).thenComparing(StateKey::key);

    @Override
    public int compareTo(StateKey other) {
        return ORDER.compare(this, other);
    }
}
