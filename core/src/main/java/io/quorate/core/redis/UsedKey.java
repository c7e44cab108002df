package io.quorate.core.redis;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Condition;
import io.quorate.api.Lifetime;
import io.quorate.api.Record;
import io.quorate.api.Value;
import io.quorate.core.collection.CollectionType;
import org.jspecify.annotations.Nullable;

/**
 * A key that an {@link AtomicCommand} has used: what matters of its earlier record, and its current value. Only
 * the {@link KeyOverlay} changes it.
 */
public final class UsedKey {

    /** The heap memory of a key or a value, without its bytes. */
    static final int HEAP_BYTES = 144;

    private static final Lifetime KEEP = new Lifetime.Keep();

    Bytes storedKey = Bytes.EMPTY;
    boolean isRead;
    boolean existed;
    boolean wasCollection;
    long expiresBeforeMillis = Record.NEVER;
    boolean isChanged;

    /** Whether a client may watch the key, and so must notice that it was created and deleted again. */
    boolean isWatched;

    /** The ID of the pages of the value that the first change replaced; null if it saw no value. */
    @Nullable Bytes replacedId;

    @Nullable Value value;

    Lifetime lifetime = KEEP;

    UsedKey() {}

    /** Starts over with a key that has been neither read nor changed. */
    UsedKey reset(Bytes key) {
        storedKey = key;
        isRead = false;
        existed = false;
        wasCollection = false;
        expiresBeforeMillis = Record.NEVER;
        isChanged = false;
        isWatched = false;
        replacedId = null;
        value = null;
        lifetime = KEEP;
        return this;
    }

    public Bytes storedKey() {
        return storedKey;
    }

    /** Whether the key has been found, and is not written. */
    public boolean isOnlyRead() {
        return existed && !isChanged;
    }

    /** Whether the key must be written. A key that was created and deleted again need not, unless it is watched. */
    public boolean isChanged() {
        return isChanged && (value != null || !isRead || existed || isWatched);
    }

    /** Whether the key has been read, and existed. */
    public boolean isFound() {
        return existed;
    }

    /** Whether the key gets a new value. */
    public boolean isStored() {
        return isChanged && value != null;
    }

    /** Whether the atomic command stores a collection, or deletes one. */
    public boolean changesCollection() {
        return value == null ? wasCollection : CollectionType.of(value).isPresent();
    }

    /** Returns the write that commits a changed key. */
    public Command write() {
        return value == null
                ? new Command.Delete(storedKey, Condition.ALWAYS)
                : new Command.Put(storedKey, value, Condition.ALWAYS, lifetime);
    }

    /** Replaces the value; returns by how much that increases the heap memory. */
    long set(@Nullable Value newValue) {
        long before = heapBytes(value);
        value = newValue;
        return heapBytes(newValue) - before;
    }

    private static long heapBytes(@Nullable Value value) {
        return value == null ? 0 : HEAP_BYTES + (long) value.bytes().length();
    }

    long changedBytes() {
        return isChanged
                ? Budget.CHANGE_BYTES
                        + storedKey.length()
                        + (value == null
                                ? 0L
                                : value.bytes().length() + value.contentType().length())
                : 0;
    }
}
