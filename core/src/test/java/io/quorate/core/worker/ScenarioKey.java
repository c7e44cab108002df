package io.quorate.core.worker;

import io.quorate.api.Bytes;
import io.quorate.core.log.Space;
import java.util.Comparator;

/** A record's key in the store. */
record ScenarioKey(Space space, Bytes key) implements Comparable<ScenarioKey> {
    private static final Comparator<ScenarioKey> ORDER =
            Comparator.comparing(ScenarioKey::space).thenComparing(ScenarioKey::key);

    @Override
    public int compareTo(ScenarioKey other) {
        return ORDER.compare(this, other);
    }
}
