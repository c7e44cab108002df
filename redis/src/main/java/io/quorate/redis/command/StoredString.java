package io.quorate.redis.command;

import io.quorate.api.Bytes;
import io.quorate.api.Lifetime;
import io.quorate.api.Limits;
import io.quorate.api.Value;
import io.quorate.api.ValueForm;
import io.quorate.core.collection.ChunkedString;
import io.quorate.core.collection.CollectionType;
import io.quorate.core.collection.PageUnavailable;
import io.quorate.core.collection.StoredCollection;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Keyspace;
import io.quorate.core.redis.RedisEnvironment;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A string that one command has opened. Its changes are private until it is {@linkplain #save saved}. It is one record up
 * to {@link Limits#MAX_VALUE_BYTES}, and a {@link ChunkedString} from then on. A command that changes a part of it chunks it
 * from the leader's {@linkplain RedisEnvironment#chunkStringsAboveBytes lower threshold} on.
 */
public final class StoredString {

    private static final Value EMPTY = Value.raw(Bytes.EMPTY, Value.OCTET_STREAM);

    private final Keyspace keyspace;

    /** The form and content type, and the bytes unless the string is chunked. */
    private Value plain;

    /** The array behind {@link #plain}, once it has been copied for a change. */
    private byte @Nullable [] changed;

    private @Nullable ChunkedString chunked;

    private StoredString(Keyspace keyspace, Value stored) {
        this.keyspace = keyspace;
        this.plain = stored;
        if (Keyspace.isCollection(stored)) {
            chunked = new ChunkedString(
                    StoredCollection.open(stored, keyspace.changes().pages()));
            plain = valueOf(Bytes.EMPTY, chunked.contentType());
        }
    }

    /** Returns an empty string if the key does not exist. */
    public static StoredString open(Keyspace keyspace, Bytes key) throws CommandException {
        return new StoredString(keyspace, keyspace.value(key).orElse(EMPTY));
    }

    /** Returns a string that a command is about to fill: its start, and then zeros. */
    public static StoredString startingWith(Keyspace keyspace, Bytes start, int length) throws CommandException {
        StoredString string = new StoredString(keyspace, Value.raw(start, Value.OCTET_STREAM));
        string.checkLength(length);
        string.growTo(length, Limits.MAX_VALUE_BYTES);
        return string;
    }

    /** @param contentType empty for the JSON form */
    public static Value valueOf(Bytes bytes, String contentType) {
        return new Value(bytes, contentType, contentType.isEmpty() ? ValueForm.JSON : ValueForm.RAW);
    }

    /** Returns the whole string for which the value of a key stands. */
    public static Value load(Keyspace keyspace, Value stored) throws CommandException {
        if (!Keyspace.isCollection(stored)) {
            return stored;
        }
        StoredString string = new StoredString(keyspace, stored);
        keyspace.hold(string.length());
        return valueOf(string.read(0, string.length()), string.plain.contentType());
    }

    /** Sets a key to a value of any length. */
    public static void put(Keyspace keyspace, Bytes key, Value value, Lifetime lifetime) {
        StoredString string = new StoredString(keyspace, value);
        string.growTo(value.bytes().length(), Limits.MAX_VALUE_BYTES);
        string.save(key, lifetime);
    }

    /**
     * Like {@link #put}, with the key's TTL and content type. If most chunks stay as they are, it writes only the others.
     *
     * @param before what {@link #load} has returned for the key
     */
    public static void replace(Keyspace keyspace, Bytes key, Value before, Bytes after) {
        Value stored = keyspace.stored(key).orElseThrow();
        int length = after.length();
        if (Keyspace.isCollection(stored) && length >= before.bytes().length()) {
            int[] changed = IntStream.iterate(
                            0, offset -> offset < length, offset -> offset + ChunkedString.CHUNK_BYTES)
                    .filter(offset -> !before.bytes().hasAt(offset, chunkAt(after, offset)))
                    .toArray();
            if (changed.length <= length / ChunkedString.CHUNK_BYTES / 2) {
                StoredString string = new StoredString(keyspace, stored);
                string.growTo(length, Limits.MAX_VALUE_BYTES);
                IntStream.of(changed).forEach(offset -> string.write(offset, chunkAt(after, offset)));
                string.save(key, new Lifetime.Keep());
                return;
            }
        }
        put(keyspace, key, valueOf(after, before.contentType()), new Lifetime.Keep());
    }

    private static Bytes chunkAt(Bytes string, int offset) {
        return string.view(offset, Math.min(string.length(), offset + ChunkedString.CHUNK_BYTES));
    }

    public int length() {
        return chunked == null ? plain.bytes().length() : chunked.length();
    }

    /** Returns the bytes from {@code from} to {@code to}, exclusive, as far as they exist. They are valid until a write. */
    public Bytes read(long from, long to) {
        int end = (int) Math.min(to, length());
        if (from >= end) {
            return Bytes.EMPTY;
        }
        if (chunked == null) {
            return end - from == length() ? plain.bytes() : plain.bytes().slice((int) from, end);
        }
        // The zeros take time too, but are in no page.
        keyspace.budget().countTouched(end - from);
        keyspace.budget().countRead(end - from, CollectionType.STRING);
        if (!keyspace.budget().charge(0)) {
            throw new PageUnavailable(true);
        }
        return chunked.read((int) from, end);
    }

    /** Like {@link #read}, but skips the zeros that are not stored; returns false if the visitor has stopped. */
    public boolean visit(long from, long to, ChunkedString.Visitor visitor) {
        int end = (int) Math.min(to, length());
        if (from >= end) {
            return true;
        }
        return chunked == null
                ? visitor.visit((int) from, plain.bytes().view((int) from, end))
                : chunked.visit((int) from, end, visitor);
    }

    /** Returns an upper bound of the bytes that a {@link #visit} within the length reads. */
    public long storedBytes(int from, int to) {
        return chunked == null ? to - from : chunked.storedBytes(from, to);
    }

    /** Prepares a change of a part that ends at {@code end}, appending zeros if necessary; returns whether it has. */
    public boolean extend(long end) throws CommandException {
        checkLength(end);
        boolean grows = end > length();
        growTo(Math.max((int) end, length()), keyspace.context().environment().chunkStringsAboveBytes());
        return grows;
    }

    private void checkLength(long length) throws CommandException {
        if (length > keyspace.context().maxValueBytes()) {
            throw CommandException.limit(Errors.TOO_LONG);
        }
    }

    private void growTo(int length, int maxPlainBytes) {
        if (chunked == null && length > maxPlainBytes) {
            // Chunks that would also fit into one record need no long request, so any transaction may create them.
            chunked = new ChunkedString(
                    length > Limits.MAX_VALUE_BYTES
                            ? keyspace.newCollection(CollectionType.STRING)
                            : new StoredCollection(
                                    CollectionType.STRING, keyspace.changes().pages()));
            chunked.write(0, plain.bytes());
        }
        if (chunked != null) {
            chunked.describe(length, plain.contentType());
        } else if (length > length()) {
            copy(length);
        }
    }

    private byte[] copy(int length) {
        byte[] bytes = new byte[length];
        plain.bytes().copyTo(bytes, 0);
        plain = new Value(Bytes.wrap(bytes), plain.contentType(), plain.form());
        changed = bytes;
        return bytes;
    }

    /** Overwrites bytes within the length. */
    public void write(long offset, Bytes part) {
        if (chunked == null) {
            part.copyTo(changed == null ? copy(length()) : changed, (int) offset);
        } else {
            chunked.write((int) offset, part);
        }
    }

    public void save(Bytes key, Lifetime lifetime) {
        changed = null;
        keyspace.put(key, chunked == null ? plain : keyspace.encode(key, chunked.stored()), lifetime);
    }
}
