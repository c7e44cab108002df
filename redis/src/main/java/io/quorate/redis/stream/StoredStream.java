package io.quorate.redis.stream;

import io.quorate.api.Bytes;
import io.quorate.api.Limits;
import io.quorate.core.collection.BytePacker;
import io.quorate.core.collection.ByteUnpacker;
import io.quorate.core.collection.CollectionType;
import io.quorate.core.collection.PageUnavailable;
import io.quorate.core.collection.StoredCollection;
import io.quorate.core.collection.Tree;
import io.quorate.core.redis.Budget;
import io.quorate.core.redis.Budget.Usage;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Keyspace;
import io.quorate.core.redis.Reply;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * A stream that one command has opened. Its changes take effect with {@link #save}.
 *
 * <p>The entries are in the collection's primary tree, and the {@link ConsumerGroup}s in its secondary tree. The layout
 * is part of the format of {@link StoredCollection}, whose version covers it:
 * <pre>
 * id     = millis:u64 sequence:u64
 * header = lastId:id maxDeletedId:id entriesAdded:varint groupsCreated:varint
 * entry  = id -> (field:string value:string)+
 * </pre>
 */
final class StoredStream {

    /** Leaves room for other fields next to the largest value. */
    private static final int ENTRY_MARGIN_BYTES = Limits.MAX_VALUE_BYTES;

    /** The position of an ID, or a group's count of read entries, that deletions have made unknown. */
    static final long UNKNOWN = -1;

    /** The heap memory of a field or value in a reply, without its bytes. */
    private static final int FIELD_HEAP_BYTES = 64;

    /** @param fields may be a view of a page */
    record Entry(StreamId id, Bytes fields, Budget budget) {

        Reply reply() {
            return Reply.array(id.reply(), fieldsReply());
        }

        /** The form of XREADGROUP with CLAIM, which describes the entry's earlier deliveries. */
        Reply reply(long idleMillis, long deliveries) {
            return Reply.array(id.reply(), fieldsReply(), new Reply.Int(idleMillis), new Reply.Int(deliveries));
        }

        private Reply fieldsReply() {
            List<Reply> fieldsAndValues = new ArrayList<>();
            for (ByteUnpacker from = new ByteUnpacker(fields);
                    from.hasRemaining() && budget.admitField() && budget.retain(FIELD_HEAP_BYTES); ) {
                fieldsAndValues.add(new Reply.Bulk(from.string()));
            }
            return new Reply.Array(fieldsAndValues);
        }
    }

    final Keyspace keyspace;
    private final Bytes key;
    private final StoredCollection collection;
    private final Tree entries;
    private final List<String> events = new ArrayList<>(2);
    private StreamId lastId = StreamId.MIN;
    private StreamId maxDeletedId = StreamId.MIN;
    private long entriesAdded;
    private long groupsCreated;
    private long readBytes;
    private boolean isChanged;

    private StoredStream(Keyspace keyspace, Bytes key, StoredCollection collection) {
        this.keyspace = keyspace;
        this.key = key;
        this.collection = collection;
        this.entries = collection.primary();
        if (!collection.header().isEmpty()) {
            ByteUnpacker from = new ByteUnpacker(collection.header());
            lastId = StreamId.read(from);
            maxDeletedId = StreamId.read(from);
            entriesAdded = from.varint();
            groupsCreated = from.varint();
        }
    }

    /** Returns an empty stream if the key does not exist. */
    static StoredStream open(Keyspace keyspace, Bytes key) throws CommandException {
        return new StoredStream(keyspace, key, keyspace.collectionOrEmpty(key, CollectionType.STREAM));
    }

    static StoredStream openExisting(Keyspace keyspace, Bytes key) throws CommandException {
        StoredStream stream = open(keyspace, key);
        if (!stream.exists()) {
            throw new CommandException("ERR no such key");
        }
        return stream;
    }

    boolean exists() {
        return !collection.header().isEmpty();
    }

    /** Stores the stream and publishes its keyspace events, if it has changed. */
    void save() {
        if (isChanged) {
            collection.header(header(lastId, maxDeletedId, entriesAdded, groupsCreated));
            keyspace.save(key, collection, events.toArray(String[]::new));
        }
    }

    static Bytes header(StreamId lastId, StreamId maxDeletedId, long entriesAdded, long groupsCreated) {
        BytePacker packer =
                new BytePacker(2 * StreamId.BYTES + BytePacker.sizeOf(entriesAdded) + BytePacker.sizeOf(groupsCreated));
        lastId.writeTo(packer);
        maxDeletedId.writeTo(packer);
        return packer.varint(entriesAdded).varint(groupsCreated).toBytes();
    }

    void markChanged(String... newEvents) {
        isChanged = true;
        Collections.addAll(events, newEvents);
    }

    boolean isChanged() {
        return isChanged;
    }

    Tree groupTree() {
        return collection.secondary();
    }

    /** Returns a positive number that no group of this stream has had. */
    long newGroupNumber() {
        return ++groupsCreated;
    }

    long length() {
        return entries.size();
    }

    /** The greatest ID that was added, even if its entry is gone. */
    StreamId lastId() {
        return lastId;
    }

    /** The greatest ID that XDEL has removed. */
    StreamId maxDeletedId() {
        return maxDeletedId;
    }

    long entriesAdded() {
        return entriesAdded;
    }

    /** Returns {@link StreamId#MIN} if the stream is empty. */
    StreamId firstId() {
        return length() == 0 ? StreamId.MIN : StreamId.of(entries.get(0));
    }

    void reset(StreamId newLastId, StreamId newMaxDeletedId, long newEntriesAdded) {
        lastId = newLastId;
        maxDeletedId = newMaxDeletedId;
        entriesAdded = newEntriesAdded;
        markChanged("xsetid");
    }

    /** Returns the stored size of the fields and values of an entry, unless it is too large. */
    static int sizeOf(List<Bytes> fields, Keyspace keyspace) throws CommandException {
        long bytes = 0;
        for (Bytes field : fields) {
            bytes += BytePacker.sizeOf(field);
        }
        keyspace.checkHeap(bytes - ENTRY_MARGIN_BYTES);
        return (int) bytes;
    }

    void append(StreamId id, List<Bytes> fields) throws CommandException {
        int bytes = sizeOf(fields, keyspace);
        keyspace.hold(bytes);
        BytePacker packer = new BytePacker(bytes);
        fields.forEach(packer::string);
        entries.put(id.toBytes(), packer.toBytes());
        lastId = id;
        entriesAdded++;
        markChanged("xadd");
    }

    /** Returns the number of entries that existed. */
    long delete(List<StreamId> ids) {
        long before = length();
        PageUnavailable.forEach(ids, id -> {
            if (entries.remove(id.toBytes()).isPresent() && id.isAfter(maxDeletedId)) {
                maxDeletedId = id;
            }
        });
        if (length() < before && !events.contains("xdel")) {
            markChanged("xdel");
        }
        return before - length();
    }

    /** Returns the count. */
    long removeOldest(long count) {
        if (count > 0) {
            entries.removeRange(0, count);
            markChanged("xtrim");
        }
        return count;
    }

    /** Removes entries that exist; returns their number. As in Redis, trimming does not change {@link #maxDeletedId}. */
    long trim(List<StreamId> ids) {
        PageUnavailable.forEach(ids, id -> entries.remove(id.toBytes()));
        if (!ids.isEmpty() && !events.contains("xtrim")) {
            markChanged("xtrim");
        }
        return ids.size();
    }

    long countBefore(StreamId id) {
        return id.equals(StreamId.MIN) ? 0 : id.isAfter(lastId) ? length() : entries.rank(id.toBytes());
    }

    long countThrough(StreamId id) {
        return id.next().map(this::countBefore).orElse(length());
    }

    /** Returns the first entries of an inclusive range. */
    List<Entry> range(StreamId start, StreamId end, long limit) {
        long from = countBefore(start);
        return slice(from, from + Math.clamp(countThrough(end) - from, 0, limit));
    }

    /** Returns the last entries of an inclusive range, newest first. */
    List<Entry> reverseRange(StreamId start, StreamId end, long limit) {
        long to = countThrough(end);
        return slice(to - Math.clamp(to - countBefore(start), 0, limit), to).reversed();
    }

    List<Entry> after(StreamId id, long limit) {
        return id.next().map(start -> range(start, StreamId.MAX, limit)).orElse(List.of());
    }

    /** Returns an ID after which only the entry follows that was added last, unless it is deleted. */
    StreamId beforeLastEntry() {
        if (find(lastId).isEmpty()) {
            return lastId;
        }
        return length() < 2
                ? StreamId.MIN
                : slice(length() - 2, length() - 1).getFirst().id();
    }

    Optional<Entry> find(StreamId id) {
        return entries.find(id.toBytes()).map(fields -> {
            keyspace.budget().admitElements(CollectionType.STREAM, 1);
            return entry(id, fields);
        });
    }

    /** Returns entries by position. */
    List<Entry> slice(long from, long to) {
        return entries.range(from, to, (id, fields) -> entry(StreamId.read(new ByteUnpacker(id)), fields));
    }

    /** The budget counts a page once, but a command can name an entry many times. */
    private Entry entry(StreamId id, Bytes fields) {
        readBytes += fields.length();
        if (!keyspace.budget().hold(fields.length()) || !keyspace.budget().admit(Usage.READ_BYTES, readBytes)) {
            throw new PageUnavailable(true);
        }
        return new Entry(id, fields, keyspace.budget());
    }

    /** Whether XDEL may have left a gap at or after an ID. */
    boolean hasGapFrom(StreamId id) {
        return length() > 0 && !maxDeletedId.equals(StreamId.MIN) && !id.isAfter(maxDeletedId);
    }

    /** Returns how many entries were ever added up to an ID. As in Redis, that is known only at the ends of the stream. */
    long addedThrough(StreamId id) {
        if (entriesAdded == 0 || id.equals(lastId) || (length() == 0 && lastId.isAfter(id))) {
            return entriesAdded;
        }
        StreamId first = firstId();
        if (id.isAfter(first) || hasGapFrom(first) || (!id.equals(StreamId.MIN) && maxDeletedId.isAfter(id))) {
            return UNKNOWN;
        }
        return entriesAdded - length() + (id.equals(first) ? 1 : 0);
    }
}
