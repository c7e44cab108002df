package io.quorate.storage.store;

import io.quorate.api.Bytes;
import io.quorate.core.key.Database;
import io.quorate.core.key.Key;
import io.quorate.core.log.Space;
import io.quorate.core.port.CorruptionException;
import io.quorate.platform.files.IoErrors;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Comparator;

/** A key qualified by its space. Snapshots and batches are sorted in this order. */
public record SpaceKey(Space space, Bytes key) implements Comparable<SpaceKey> {
    private static final Comparator<SpaceKey> ORDER =
            Comparator.comparing(SpaceKey::space).thenComparing(SpaceKey::key);

    @Override
    public int compareTo(SpaceKey other) {
        return ORDER.compare(this, other);
    }

    @Override
    public String toString() {
        return switch (space) {
            case KEYS -> "key " + Key.text(key);
            case PAGES -> "collection page " + Database.of(key).namePrefix(key);
            case SYSTEM -> "idempotency key " + key;
        };
    }

    /** Returns the exception for an unreadable record at this key: corruption, unless the environment is at fault. */
    public RuntimeException corrupted(Path directory, int partition, Exception why) {
        String what = "cannot read the record of " + this + " in " + directory + ": ";
        return why instanceof IOException failure && IoErrors.isEnvironmental(failure)
                ? new UncheckedIOException(what + failure, failure)
                : new CorruptionException(partition, what + why.getMessage(), why);
    }
}
