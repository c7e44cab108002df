package io.quorate.core.redis;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Condition;
import io.quorate.api.Lifetime;
import io.quorate.api.Record;
import io.quorate.api.Value;
import io.quorate.core.collection.CollectionType;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A key that an {@link AtomicCommand} has used: its earlier record, and its new value. Only the {@link Keyspace}
 * changes it.
 */
public final class UsedKey {
    final Bytes storedKey;
    boolean isRead;
    Optional<Record> before = Optional.empty();
    boolean isChanged;

    @Nullable Value value;

    Lifetime lifetime = new Lifetime.Keep();

    UsedKey(Bytes storedKey) {
        this.storedKey = storedKey;
    }

    public Bytes storedKey() {
        return storedKey;
    }

    /** Whether the key must be written. A key that was created and deleted again need not. */
    public boolean isChanged() {
        return isChanged && (value != null || !isRead || before.isPresent());
    }

    /** Whether the atomic command stores a collection, or deletes one. */
    public boolean changesCollection() {
        Value subject = value == null ? before.map(Record::value).orElse(null) : value;
        return subject != null && CollectionType.of(subject).isPresent();
    }

    /** Returns the write that commits a changed key. */
    public Command write() {
        return value == null
                ? new Command.Delete(storedKey, Condition.ALWAYS)
                : new Command.Put(storedKey, value, Condition.ALWAYS, lifetime);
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
