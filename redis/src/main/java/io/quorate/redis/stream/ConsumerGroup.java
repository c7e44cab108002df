package io.quorate.redis.stream;

import io.quorate.api.Bytes;
import io.quorate.core.collection.BytePacker;
import io.quorate.core.collection.ByteUnpacker;
import io.quorate.core.collection.Item;
import io.quorate.core.collection.PageUnavailable;
import io.quorate.core.collection.Tree;
import io.quorate.core.redis.Budget;
import io.quorate.core.redis.Budget.Usage;
import io.quorate.core.redis.CommandException;
import io.quorate.redis.collection.Elements;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * A consumer group of an opened stream. All groups share one tree, in which each list is a range of keys, so that it is
 * counted in logarithmic time. Keys refer to a group by its number, which is at least 1:
 * <pre>
 * group    = 0x00 name                             -> number:varint lastId:id entriesRead+1:varint
 * consumer = number:varint 0x00 name               -> seenMillis:varint activeMillis+1:varint
 * pending  = number:varint 0x01 id                 -> consumer:string deliveredMillis:varint deliveries:varint
 * owned    = number:varint 0x02 consumer:string id -> (empty)
 * </pre>
 *
 * <p>Every pending entry has a consumer. One that XNACK has released belongs to {@link #NOBODY}, and has the delivery time 0.
 */
final class ConsumerGroup {

    /** A consumer's name is stored with each of its pending entries. */
    static final int MAX_NAME_BYTES = 1_024;

    /** A consumer that finds nothing is recorded as seen only this often, so that polling does not fill the log. */
    static final long SEEN_INTERVAL_MILLIS = 1_000;

    static final long NEVER = -1;

    static final int CONSUMERS = 0;
    static final int PENDING = 1;
    static final int OWNED = 2;
    private static final int END = 3;
    static final Bytes GROUPS_END = Bytes.wrap(new byte[] {1});

    /** @param activeMillis when it last received a pending entry, or {@link #NEVER} */
    record Consumer(Bytes name, long seenMillis, long activeMillis) {}

    /** The owner of a group's released entries. It is stored while there are any, and hidden from clients. */
    private static final Consumer NOBODY = new Consumer(Bytes.EMPTY, 0, NEVER);

    /** An entry that was delivered and has not been acknowledged. */
    record Pending(StreamId id, Bytes consumer, long deliveredMillis, long deliveries) {

        long idleMillis(long nowMillis) {
            return Math.max(0, nowMillis - deliveredMillis);
        }

        boolean isReleased() {
            return consumer.isEmpty() && deliveredMillis == 0;
        }

        boolean isIdleFor(long millis, long nowMillis) {
            return isReleased() || idleMillis(nowMillis) >= millis;
        }

        /** The count after another delivery. XNACK FATAL has set it to the maximum, where it stays. */
        long nextDeliveries() {
            return deliveries == Long.MAX_VALUE ? deliveries : deliveries + 1;
        }
    }

    private final StoredStream stream;
    private final Tree tree;
    final Bytes name;
    private final long number;
    private StreamId lastId = StreamId.MIN;
    private long entriesRead;
    private int pendingChanges;

    private ConsumerGroup(StoredStream stream, Bytes name, long number) {
        this.stream = stream;
        this.tree = stream.groupTree();
        this.name = name;
        this.number = number;
    }

    /** Returns a new group, which {@link #moveTo} stores. */
    static ConsumerGroup create(StoredStream stream, Bytes name) {
        return new ConsumerGroup(stream, name, stream.newGroupNumber());
    }

    static Optional<ConsumerGroup> find(StoredStream stream, Bytes name) {
        return stream.groupTree().find(groupKey(name)).map(value -> decode(stream, name, value));
    }

    static long count(StoredStream stream) {
        return stream.groupTree().rank(GROUPS_END);
    }

    static List<ConsumerGroup> all(StoredStream stream) {
        return stream.groupTree().range(0, count(stream)).stream()
                .map(item -> decode(stream, item.key().slice(1, item.key().length()), item.value()))
                .toList();
    }

    private static ConsumerGroup decode(StoredStream stream, Bytes name, Bytes value) {
        ByteUnpacker from = new ByteUnpacker(value);
        ConsumerGroup group = new ConsumerGroup(stream, name, from.varint());
        group.lastId = StreamId.read(from);
        group.entriesRead = from.varint() - 1;
        return group;
    }

    static void checkName(Bytes name) throws CommandException {
        if (name.length() > MAX_NAME_BYTES) {
            throw CommandException.limit(
                    "ERR the name of a consumer or group is longer than " + MAX_NAME_BYTES + " bytes");
        }
    }

    /** The ID after which entries are new to the group. */
    StreamId lastId() {
        return lastId;
    }

    /** The number of entries that were ever added up to {@link #lastId}, or {@link StoredStream#UNKNOWN}. */
    long entriesRead() {
        return entriesRead;
    }

    /** Returns the number of entries that the group has yet to deliver, unless deletions have made it unknown. */
    OptionalLong lag() {
        long read = stream.entriesAdded() == 0 || !isCountValid() ? stream.addedThrough(lastId) : entriesRead;
        return read == StoredStream.UNKNOWN ? OptionalLong.empty() : OptionalLong.of(stream.entriesAdded() - read);
    }

    private boolean isCountValid() {
        return entriesRead != StoredStream.UNKNOWN && !stream.hasGapFrom(lastId);
    }

    void moveTo(StreamId id, long newEntriesRead) {
        lastId = id;
        entriesRead = newEntriesRead;
        put(groupKey(name), packer().varint(number).raw(id.toBytes()).varint(entriesRead + 1));
    }

    /** Moves past entries that are being delivered. */
    void advance(List<StoredStream.Entry> entries) {
        for (StoredStream.Entry entry : entries) {
            entriesRead = isCountValid() && !stream.firstId().isAfter(lastId)
                    ? entriesRead + 1
                    : stream.addedThrough(entry.id());
            lastId = entry.id();
        }
        if (!entries.isEmpty()) {
            moveTo(entries.getLast().id(), entriesRead);
        }
    }

    void destroy() {
        tree.removeRange(start(CONSUMERS), start(END));
        tree.remove(groupKey(name));
        stream.markChanged("xgroup-destroy");
    }

    long consumerCount() {
        return start(PENDING) - start(CONSUMERS) - (hasNobody() ? 1 : 0);
    }

    List<Consumer> consumers() {
        int prefix = key(CONSUMERS).toBytes().length();
        return tree.range(start(CONSUMERS), start(PENDING)).stream()
                .map(item -> decodeConsumer(item.key().slice(prefix, item.key().length()), item.value()))
                .filter(consumer -> !consumer.equals(NOBODY))
                .toList();
    }

    Optional<Consumer> consumer(Bytes consumer) {
        return stored(consumer).filter(found -> !found.equals(NOBODY));
    }

    private Optional<Consumer> stored(Bytes consumer) {
        return tree.find(consumerKey(consumer)).map(value -> decodeConsumer(consumer, value));
    }

    private boolean hasNobody() {
        return stored(NOBODY.name()).equals(Optional.of(NOBODY));
    }

    private static Consumer decodeConsumer(Bytes consumer, Bytes value) {
        ByteUnpacker from = new ByteUnpacker(value);
        return new Consumer(consumer, from.varint(), from.varint() - 1);
    }

    /**
     * Records that a consumer was seen, and creates it if necessary. Call it after the command's other changes.
     *
     * @param isActive whether it has received a pending entry
     */
    void touch(Bytes consumer, boolean isActive) {
        long now = stream.keyspace.nowMillis();
        Optional<Consumer> before = consumer(consumer);
        if (before.isEmpty()) {
            stream.markChanged("xgroup-createconsumer");
        }
        if (stream.isChanged() || now - before.orElseThrow().seenMillis() >= SEEN_INTERVAL_MILLIS) {
            long activeMillis =
                    isActive ? now : before.map(Consumer::activeMillis).orElse(NEVER);
            put(consumerKey(consumer), packer().varint(now).varint(activeMillis + 1));
        }
    }

    /** Removes a consumer with its pending entries; returns their number. */
    long removeConsumer(Bytes consumer) {
        if (consumer(consumer).isEmpty()) {
            return 0;
        }
        tree.remove(consumerKey(consumer));
        long count = pendingCount(consumer);
        if (count == pendingCount(null)) {
            tree.removeRange(start(PENDING), start(END));
        } else {
            long wanted = stream.keyspace.budget().cap(Usage.PENDING_CHANGES, count);
            PageUnavailable.forEach(
                    items(consumer, StreamId.MIN, StreamId.MAX, wanted), item -> acknowledge(StreamId.of(item)));
        }
        stream.markChanged("xgroup-delconsumer");
        return count;
    }

    /** @param consumer null for the whole group */
    long pendingCount(@Nullable Bytes consumer) {
        return tree.rank(pendingKey(consumer, StreamId.MAX).successor())
                - tree.rank(pendingKey(consumer, StreamId.MIN));
    }

    /** Returns the greatest ID among the pending entries, of which there must be one. */
    StreamId lastPendingId() {
        return StreamId.of(tree.get(start(OWNED) - 1));
    }

    Optional<Pending> pending(StreamId id) {
        return tree.find(pendingKey(null, id)).map(value -> decodePending(id, value));
    }

    /**
     * Returns the first pending entries of an inclusive range.
     *
     * @param consumer null for the whole group
     */
    List<Pending> pending(@Nullable Bytes consumer, StreamId start, StreamId end, long limit) {
        return Elements.map(
                items(consumer, start, end, limit),
                item -> consumer == null
                        ? decodePending(StreamId.of(item), item.value())
                        : pending(StreamId.of(item)).orElseThrow());
    }

    /** Returns the IDs of the pending entries in an inclusive range. */
    List<StreamId> pendingIds(StreamId start, StreamId end) {
        return items(null, start, end, Long.MAX_VALUE).stream()
                .map(StreamId::of)
                .toList();
    }

    /** Whether the group has yet to deliver or acknowledge an entry. */
    boolean needs(StreamId id) {
        return id.isAfter(lastId) || pending(id).isPresent();
    }

    private List<Item> items(@Nullable Bytes consumer, StreamId start, StreamId end, long limit) {
        long from = tree.rank(pendingKey(consumer, start));
        long to = tree.rank(pendingKey(consumer, end).successor());
        return tree.range(from, from + Math.clamp(to - from, 0, limit));
    }

    private static Pending decodePending(StreamId id, Bytes value) {
        ByteUnpacker from = new ByteUnpacker(value);
        return new Pending(id, from.string(), from.varint(), from.varint());
    }

    /** Adds a pending entry, or replaces the one with its ID. */
    void assign(Pending pending) {
        if (admitChange()) {
            StreamId id = pending.id();
            BytePacker value = packer().string(pending.consumer())
                    .varint(pending.deliveredMillis())
                    .varint(pending.deliveries());
            // In this order, a missing page cannot leave an owned entry that is not pending.
            Optional<Bytes> owner = put(pendingKey(null, id), value)
                    .map(before -> decodePending(id, before).consumer());
            if (!owner.equals(Optional.of(pending.consumer()))) {
                owner.ifPresent(former -> disown(former, id));
                tree.put(pendingKey(pending.consumer(), id), Bytes.EMPTY);
            }
        }
    }

    /** Makes an entry pending without a consumer, so that any consumer can claim it at once. */
    void release(StreamId id, long deliveries) {
        if (stored(NOBODY.name()).isEmpty()) {
            put(consumerKey(NOBODY.name()), packer().varint(NOBODY.seenMillis()).varint(NOBODY.activeMillis() + 1));
        }
        assign(new Pending(id, NOBODY.name(), 0, deliveries));
    }

    private void disown(Bytes owner, StreamId id) {
        tree.remove(pendingKey(owner, id));
        if (owner.isEmpty() && hasNobody() && pendingCount(owner) == 0) {
            tree.remove(consumerKey(owner));
        }
    }

    /** Removes a pending entry; returns whether it existed. */
    boolean acknowledge(StreamId id) {
        Optional<Pending> pending = pending(id);
        if (pending.isPresent() && admitChange()) {
            disown(pending.get().consumer(), id);
            tree.remove(pendingKey(null, id));
            stream.markChanged();
        }
        return pending.isPresent();
    }

    private boolean admitChange() {
        Budget budget = stream.keyspace.budget();
        return budget.admit(Usage.PENDING_CHANGES, ++pendingChanges) && !budget.isExceeded();
    }

    private Optional<Bytes> put(Bytes key, BytePacker value) {
        stream.markChanged();
        return tree.put(key, value.toBytes());
    }

    private long start(int kind) {
        return tree.rank(key(kind).toBytes());
    }

    private static Bytes groupKey(Bytes name) {
        return packer().varint(0).raw(name).toBytes();
    }

    private Bytes consumerKey(Bytes consumer) {
        return key(CONSUMERS).raw(consumer).toBytes();
    }

    private Bytes pendingKey(@Nullable Bytes consumer, StreamId id) {
        return (consumer == null ? key(PENDING) : key(OWNED).string(consumer))
                .raw(id.toBytes())
                .toBytes();
    }

    private BytePacker key(int kind) {
        return packer().varint(number).varint(kind);
    }

    private static BytePacker packer() {
        return new BytePacker(64);
    }
}
