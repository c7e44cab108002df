package io.quorate.redis.collection;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.core.collection.BytePacker;
import io.quorate.core.collection.ByteUnpacker;
import io.quorate.core.collection.CollectionType;
import io.quorate.core.collection.Item;
import io.quorate.core.collection.PageUnavailable;
import io.quorate.core.collection.StoredCollection;
import io.quorate.core.collection.Tree;
import io.quorate.core.log.FieldTimes;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Keyspace;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * A hash without the fields that have expired by a time.
 *
 * <p>A field with a TTL has two items in the secondary tree: {@code 'f' field} holds its expiry, and the key {@code 't'
 * expiry field} orders it by time. An expiry has 8 bytes, and is relative to {@link FieldTimes#baseMillis}.
 */
public record StoredHash(StoredCollection stored, long nowMillis) {
    /** A later expiry is reduced to this one, in the year 287,396, which JSON and Lua still represent exactly. */
    private static final long MAX_MILLIS = (1L << 53) - 1;

    /** Returns an empty hash if the key does not exist. */
    public static StoredHash open(Keyspace keyspace, Bytes key) throws CommandException {
        StoredCollection stored = keyspace.collectionOrEmpty(key, CollectionType.HASH);
        return new StoredHash(
                stored,
                stored.fieldTimes().isNone()
                        ? keyspace.nowMillis()
                        : keyspace.partition().nowMillis(keyspace.storedKey(key), keyspace.nowMillis()));
    }

    /** Returns a view in which no field has expired. */
    public static StoredHash timeless(StoredCollection stored) {
        return new StoredHash(stored, Long.MIN_VALUE);
    }

    public long size() {
        return stored.length() - countExpired();
    }

    public Optional<Bytes> get(Bytes field) {
        return isExpired(field) ? Optional.empty() : stored.dictionary().get(field);
    }

    /** Reads the fields at positions of the dictionary that have not expired; see {@link Tree#read}. */
    public void read(long from, long to, BiConsumer<Bytes, Bytes> reader) {
        if (!hasExpired()) {
            stored.dictionary().read(from, to, reader);
            return;
        }
        PageUnavailable.forEach(stored.dictionary().range(from, to), item -> {
            if (!isExpired(item.key())) {
                reader.accept(item.key(), item.value());
            }
        });
    }

    /** Returns {@link Record#NEVER} unless the field has a TTL. */
    public long expiresMillis(Bytes field) {
        return stored.secondary().size() == 0
                ? Record.NEVER
                : stored.secondary()
                        .find(byField(field))
                        .map(time -> decode(time, 0))
                        .orElse(Record.NEVER);
    }

    /** Whether a field with this result of {@link #expiresMillis} does not exist. Only one without a TTL is looked up. */
    public boolean lacks(Bytes field, long expiresMillis) {
        return expiresMillis == Record.NEVER ? stored.dictionary().get(field).isEmpty() : expiresMillis <= nowMillis;
    }

    /** Sets a value, and keeps or removes the TTL; returns whether the field is new. */
    public boolean put(Bytes field, Bytes value, boolean keepsTtl) {
        boolean wasExpired = isExpired(field);
        if (wasExpired || !keepsTtl) {
            expire(field, Record.NEVER);
        }
        return stored.dictionary().put(field, value).isEmpty() || wasExpired;
    }

    /** Sets values, and removes their TTLs; returns the number of new fields. */
    long putAll(List<Item> items) {
        if (stored.secondary().size() > 0) {
            return Elements.countIf(items, item -> put(item.key(), item.value(), false));
        }
        long before = stored.length();
        stored.dictionary().putAll(items, item -> item, (_, _) -> {});
        return stored.length() - before;
    }

    /** Sets the expiry of a field that exists. */
    public void expire(Bytes field, long millis) {
        Tree times = stored.secondary();
        if (millis != Record.NEVER) {
            Bytes time = encode(Math.min(millis, MAX_MILLIS));
            Optional<Bytes> before = times.put(byField(field), time);
            if (!before.equals(Optional.of(time))) {
                before.ifPresent(earlier -> times.remove(byTime(earlier, field)));
                times.put(byTime(time, field), Bytes.EMPTY);
            }
        } else if (times.size() > 0) {
            times.remove(byField(field)).ifPresent(time -> times.remove(byTime(time, field)));
        }
    }

    /** Returns whether the field existed. One that has expired is left to the sweep, which publishes its event. */
    public boolean remove(Bytes field) {
        return !isExpired(field) && discard(field);
    }

    private boolean discard(Bytes field) {
        expire(field, Record.NEVER);
        return stored.dictionary().remove(field).isPresent();
    }

    /** Removes up to that many expired fields; returns their number. */
    public long removeExpired(long limit) {
        return Elements.countIf(
                stored.secondary().examine(expiring(), expiring() + Math.min(limit, countExpired())),
                item -> discard(item.key().slice(1 + Long.BYTES, item.key().length())));
    }

    /** Returns the collection to save. */
    public StoredCollection finish() {
        stored.fieldTimes(
                expiring() == 0
                        ? FieldTimes.NONE
                        : new FieldTimes(
                                stored.fieldTimes().baseMillis(),
                                decode(stored.secondary().get(expiring()).key(), 1)));
        return stored;
    }

    /** The number of fields with a TTL, which is also the position of the first item by time. */
    private long expiring() {
        return stored.secondary().size() / 2;
    }

    private boolean hasExpired() {
        return stored.fieldTimes().earliestMillis() <= nowMillis;
    }

    private boolean isExpired(Bytes field) {
        return hasExpired() && expiresMillis(field) <= nowMillis;
    }

    private long countExpired() {
        return hasExpired() ? stored.secondary().rank(byTime(encode(nowMillis + 1), Bytes.EMPTY)) - expiring() : 0;
    }

    /** With its sign inverted, a time sorts like its bytes. */
    private Bytes encode(long millis) {
        return new BytePacker(Long.BYTES)
                .bigEndian((millis - stored.fieldTimes().baseMillis()) ^ Long.MIN_VALUE, Long.BYTES)
                .toBytes();
    }

    private long decode(Bytes bytes, int offset) {
        return (new ByteUnpacker(bytes).skip(offset).bigEndian(Long.BYTES) ^ Long.MIN_VALUE)
                + stored.fieldTimes().baseMillis();
    }

    private static Bytes byField(Bytes field) {
        return new BytePacker(1 + field.length()).varint('f').raw(field).toBytes();
    }

    private static Bytes byTime(Bytes time, Bytes field) {
        return new BytePacker(1 + Long.BYTES + field.length())
                .varint('t')
                .raw(time)
                .raw(field)
                .toBytes();
    }
}
