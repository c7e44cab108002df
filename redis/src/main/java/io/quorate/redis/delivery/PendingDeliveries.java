package io.quorate.redis.delivery;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.collection.CollectionType;
import io.quorate.core.collection.Item;
import io.quorate.core.collection.StoredCollection;
import io.quorate.core.key.InternalRecord;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Keyspace;
import io.quorate.core.redis.Reply;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The pops of one database that no client is known to have received.
 *
 * <p>They are two internal records, hashes with the field {@code gateway:u64 number:u64} for each delivery. One has the
 * {@link Popped} elements. The other, which is read every second, has only {@code popped:u64 renewed:u64}. In both,
 * the empty field keeps the key from being deleted and created with every job. Among the leases, it holds the last
 * sequence number.
 *
 * <p>A gateway with deliveries also has the field {@code gateway:u64} among the leases. Its value,
 * {@code renewed:u64}, renews them all, so that a renewal is small however many there are. From feature level 8,
 * the leases also have the {@link ReturnCounts}.
 *
 * <p>Release 0.4.0 let clients write to both keys. A value of another type is therefore replaced, a TTL is removed, and
 * elements whose leases are gone get new ones.
 */
final class PendingDeliveries {

    private static final int PAIR_BYTES = 2 * Long.BYTES;
    private static final long SEQUENCES_PER_MILLI = 10_000;

    /** The times of the pop and of the last renewal are sequence numbers, so that no clock is trusted. */
    record Lease(long gateway, long number, long popped, long renewed) {}

    private final Keyspace keyspace;
    private final Bytes leasesKey;
    private final Bytes elementsKey;
    private final StoredCollection leases;
    private final StoredCollection elements;
    private boolean isChanged;

    PendingDeliveries(Keyspace keyspace) throws CommandException {
        this.keyspace = keyspace.byStoredKey();
        this.leasesKey = InternalRecord.LEASES.in(keyspace.context().database());
        this.elementsKey = InternalRecord.ELEMENTS.in(keyspace.context().database());
        this.leases = open(leasesKey);
        this.elements = open(elementsKey);
        if (leases.length() == 0) {
            elements.dictionary().range(0, elements.length()).stream()
                    .map(item -> item.key().asBuffer())
                    .filter(field -> field.remaining() == PAIR_BYTES)
                    .forEach(field -> renew(new Lease(field.getLong(), field.getLong(), 0, 0)));
        }
    }

    private StoredCollection open(Bytes key) throws CommandException {
        return isForeign(key)
                ? keyspace.newCollection(CollectionType.HASH)
                : keyspace.collectionOrEmpty(key, CollectionType.HASH);
    }

    private boolean isForeign(Bytes key) {
        return keyspace.stored(key)
                .filter(value -> !value.contentType().equals(CollectionType.HASH.contentType()))
                .isPresent();
    }

    void add(long gateway, long number, Arguments undo, long expiresMillis) {
        Popped popped = new Popped(undo, expiresMillis, new ReturnCounts(leases.dictionary()).take(undo));
        if (elements.length() == 0) {
            elements.dictionary().put(Bytes.EMPTY, Bytes.EMPTY);
        }
        elements.dictionary().put(pair(gateway, number), popped.encode());
        renew(new Lease(gateway, number, sequence(), 0));
        if (!hasSharedLease(gateway)) {
            leases.dictionary().put(single(gateway), single(sequence()));
        }
    }

    /** Counts that a pop's elements are back in their key. Its delivery must be removed too. */
    void returned(Popped popped) {
        if (keyspace.partition().level() >= FeatureLevel.V0_7) {
            new ReturnCounts(leases.dictionary()).put(popped.undo(), popped.returns() + 1, keyspace.nowMillis());
        }
    }

    /** Returns the last sequence number that is stored, or 0. */
    long lastSequence() {
        return leases.length() == 0 ? 0 : sequence();
    }

    /** The first sequence number follows the time, so that they keep rising after FLUSHDB. */
    private long sequence() {
        return leases.dictionary()
                .get(Bytes.EMPTY)
                .flatMap(Arguments::number)
                .orElse(keyspace.nowMillis() * SEQUENCES_PER_MILLI);
    }

    private long nextSequence() {
        long sequence = sequence() + 1;
        leases.dictionary().put(Bytes.EMPTY, Bytes.utf8(Long.toString(sequence)));
        isChanged = true;
        return sequence;
    }

    private void renew(Lease lease) {
        leases.dictionary().put(pair(lease.gateway(), lease.number()), pair(lease.popped(), nextSequence()));
    }

    private boolean hasSharedLease(long gateway) {
        return leases.dictionary().get(single(gateway)).isPresent();
    }

    void renewSharedLease(long gateway) {
        if (hasSharedLease(gateway)) {
            leases.dictionary().put(single(gateway), single(nextSequence()));
        }
    }

    void remove(long gateway, long number) {
        isChanged |= leases.dictionary().remove(pair(gateway, number)).isPresent();
        isChanged |= elements.dictionary().remove(pair(gateway, number)).isPresent();
    }

    /** Reads through a collection of its own, so that a large page is not in memory while the element is put back. */
    Optional<Popped> popped(Lease lease) throws CommandException {
        Optional<Bytes> encoded = open(elementsKey).dictionary().get(pair(lease.gateway(), lease.number()));
        releaseMemory();
        return encoded.flatMap(Popped::decode);
    }

    /**
     * Returns the leases, newest first, because undoing the pops in that order restores the order of a list. It also removes
     * the shared leases of the gateways that have no delivery, and old counts.
     */
    List<Lease> collect() {
        List<Item> items = leases.dictionary().range(0, leases.length());
        Map<Long, Long> shared = new TreeMap<>();
        ofLength(items, Long.BYTES)
                .forEach(item -> shared.put(
                        item.key().asBuffer().getLong(), item.value().asBuffer().getLong()));
        List<Lease> all = ofLength(items, PAIR_BYTES)
                .map(item -> {
                    ByteBuffer field = item.key().asBuffer();
                    ByteBuffer value = item.value().asBuffer();
                    long gateway = field.getLong();
                    return new Lease(
                            gateway,
                            field.getLong(),
                            value.getLong(),
                            Math.max(value.getLong(), shared.getOrDefault(gateway, 0L)));
                })
                .sorted(Comparator.comparingLong(Lease::popped).reversed())
                .toList();
        all.forEach(lease -> shared.remove(lease.gateway()));
        shared.keySet().forEach(gateway -> leases.dictionary().remove(single(gateway)));
        isChanged |= !shared.isEmpty();
        isChanged |= new ReturnCounts(leases.dictionary()).trim(items, keyspace.nowMillis());
        return all;
    }

    private static Stream<Item> ofLength(List<Item> items, int bytes) {
        return items.stream()
                .filter(item -> item.key().length() == bytes && item.value().length() == bytes);
    }

    void save() {
        if (isChanged) {
            save(leasesKey, leases);
            save(elementsKey, elements);
            releaseMemory();
        }
    }

    private void save(Bytes key, StoredCollection hash) {
        if (isForeign(key) || keyspace.expiresMillis(key) != Record.NEVER) {
            keyspace.delete(key);
        }
        keyspace.save(key, hash);
    }

    private void releaseMemory() {
        keyspace.budget().endCommand(Reply.OK);
    }

    private static Bytes single(long number) {
        return Bytes.wrap(ByteBuffer.allocate(Long.BYTES).putLong(number).array());
    }

    private static Bytes pair(long first, long second) {
        return Bytes.wrap(
                ByteBuffer.allocate(PAIR_BYTES).putLong(first).putLong(second).array());
    }
}
