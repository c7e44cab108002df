package io.quorate.redis.collection;

import io.quorate.api.Bytes;
import io.quorate.core.collection.BytePacker;
import io.quorate.core.collection.CollectionType;
import io.quorate.core.collection.DictionaryReader;
import io.quorate.core.collection.Item;
import io.quorate.core.collection.PackedStrings;
import io.quorate.core.collection.PageUnavailable;
import io.quorate.core.collection.SortedView;
import io.quorate.core.collection.StoredCollection;
import io.quorate.core.collection.TreeBuilder;
import io.quorate.core.collection.TreeReader;
import io.quorate.core.redis.Budget;
import io.quorate.core.redis.Budget.Usage;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Keyspace;
import io.quorate.core.redis.Reply;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ObjDoubleConsumer;

/**
 * A sorted set in a {@link StoredCollection}.
 *
 * <p>A key of the primary tree is the score, in 8 bytes that sort as the numbers do, followed by the member. The
 * dictionary maps a member to the IEEE 754 bytes of its score, most significant first and without trailing zeros. A
 * negative zero is stored as zero.
 */
public record StoredSortedSet(StoredCollection stored) {

    /** A dictionary of this many members is hashed. */
    private static final int MIN_UNRANKED = 256;

    /** A member with its score. */
    public record Entry(Bytes member, double score) implements Comparable<Entry> {

        static List<Map.Entry<Reply, Reply>> pairs(List<Entry> entries) {
            return Elements.map(entries, entry -> Map.entry(new Reply.Bulk(entry.member), Scores.reply(entry.score)));
        }

        @Override
        public int compareTo(Entry other) {
            return score == other.score ? member.compareTo(other.member) : Double.compare(score, other.score);
        }

        static List<Entry> ranked(List<Entry> entries) {
            return new SortedView<>(entries, Entry::orderedScore, Comparator.comparing(Entry::member));
        }

        /** Returns a signed number that sorts as the score does. */
        private long orderedScore() {
            long bits = Double.doubleToLongBits(score + 0.0);
            return bits < 0 ? bits ^ Long.MAX_VALUE : bits;
        }

        /** Returns the key in the primary tree. */
        Bytes key() {
            return new BytePacker(Long.BYTES + member.length())
                    .bigEndian(orderedScore() ^ Long.MIN_VALUE, Long.BYTES)
                    .raw(member)
                    .toBytes();
        }

        private static Entry ofKey(Bytes key) {
            return new Entry(key.slice(Long.BYTES, key.length()), scoreOfKey(key));
        }

        private static double scoreOfKey(Bytes key) {
            long ordered = key.wordAt(0, Long.BYTES);
            return Double.longBitsToDouble(ordered < 0 ? ordered ^ Long.MIN_VALUE : ~ordered);
        }
    }

    /** Returns an empty set if the key does not exist. */
    static StoredSortedSet open(Keyspace keyspace, Bytes key) throws CommandException {
        return new StoredSortedSet(keyspace.collectionOrEmpty(key, CollectionType.ZSET));
    }

    static Reply reply(List<Entry> entries, boolean withScores) {
        if (withScores) {
            return new Reply.PairArray(Entry.pairs(entries));
        }
        PackedStrings members = new PackedStrings();
        entries.forEach(entry -> members.add(entry.member()));
        return Elements.array(members);
    }

    /** Replaces a key with a set of these entries. It stops early if they are more than a command may write. */
    static Reply store(Keyspace keyspace, Bytes key, List<Entry> entries, String event) {
        long bytes = 0;
        for (Entry entry : entries) {
            bytes += 2L * (Long.BYTES + entry.member().length());
        }
        keyspace.budget().admit(Usage.SORTED_SET_BYTES, bytes);
        StoredSortedSet result = new StoredSortedSet(keyspace.newCollection(CollectionType.ZSET));
        if (!keyspace.budget().isExceeded()) {
            result.fill(entries);
        }
        return Elements.store(keyspace, key, result.stored, event);
    }

    /**
     * Fills an empty set with entries in any order.
     *
     * @return false if a member is repeated, in which case the set must not be saved
     */
    public boolean fill(List<Entry> entries) {
        List<Entry> ranked = Entry.ranked(entries);
        // A small dictionary shows its order. A large one is built faster from entries that are in its order already.
        List<Entry> inserted = entries.size() < MIN_UNRANKED ? ranked : entries;
        if (!stored.dictionary().fill(inserted, Entry::member, entry -> encode(entry.score()))) {
            return false;
        }
        TreeBuilder builder = new TreeBuilder(stored.primary());
        ranked.forEach(entry -> builder.add(entry.key(), Bytes.EMPTY));
        builder.finish();
        return true;
    }

    /** Decodes a value of the dictionary. */
    static double decode(Bytes value) {
        return Double.longBitsToDouble(value.wordAt(0, value.length()));
    }

    private static Bytes encode(double score) {
        long bits = Double.doubleToLongBits(score + 0.0);
        int omitted = Long.numberOfTrailingZeros(bits) / Byte.SIZE;
        return new BytePacker(Long.BYTES - omitted)
                .bigEndian(bits >>> (omitted * Byte.SIZE), Long.BYTES - omitted)
                .toBytes();
    }

    long size() {
        return stored.length();
    }

    public Optional<Double> score(Bytes member) {
        return stored.dictionary().get(member).map(StoredSortedSet::decode);
    }

    /** Returns the number of entries that sort before this one, which need not exist. */
    long rank(Entry entry) {
        return stored.primary().rank(entry.key());
    }

    /** Returns the entries from rank {@code from} to rank {@code to}, exclusive. */
    public List<Entry> range(long from, long to) {
        return stored.primary().range(from, to, (key, _) -> Entry.ofKey(key));
    }

    /** Like {@link #range}, without the scores. */
    PackedStrings members(long from, long to) {
        PackedStrings members = new PackedStrings();
        stored.primary().read(from, to, (key, _) -> members.add(key.view(Long.BYTES, key.length())));
        return members;
    }

    /** Like {@link #range}, but passes a view of each member. */
    void visit(long from, long to, ObjDoubleConsumer<Bytes> visitor) {
        stored.primary()
                .read(from, to, (key, _) -> visitor.accept(key.view(Long.BYTES, key.length()), Entry.scoreOfKey(key)));
    }

    /** Adds a member, or changes its score. */
    public void put(Entry entry) {
        Optional<Bytes> before = stored.dictionary().put(entry.member(), encode(entry.score()));
        before.ifPresent(score -> stored.primary().remove(new Entry(entry.member(), decode(score)).key()));
        stored.primary().put(entry.key(), Bytes.EMPTY);
    }

    /** Like {@link #put}, for entries with distinct members. */
    void putAll(List<Entry> entries) {
        if (entries.size() == 1) {
            put(entries.getFirst());
            return;
        }
        List<Item> changes = new ArrayList<>();
        stored.dictionary()
                .putAll(
                        entries,
                        entry -> new Item(entry.member(), encode(entry.score())),
                        (member, score) -> changes.add(removal(member, score)));
        entries.forEach(entry -> changes.add(new Item(entry.key(), Bytes.EMPTY)));
        stored.primary().putAll(changes, change -> change, (_, _) -> {});
    }

    private static Item removal(Bytes member, Bytes score) {
        return Item.removal(new Entry(member, decode(score)).key());
    }

    /** Returns how many of the members existed. */
    public int removeAll(List<Bytes> members) {
        List<Item> changes = new ArrayList<>();
        stored.dictionary().removeAll(members, (member, score) -> changes.add(removal(member, score)));
        stored.primary().putAll(changes, change -> change, (_, _) -> {});
        return changes.size();
    }

    /** Removes a range of ranks, and returns the collection to save. */
    StoredCollection without(IndexRange range, Keyspace keyspace) {
        return without(range, List.of(), keyspace);
    }

    /** @param entries those of the range if the caller has read them, and otherwise none */
    StoredCollection without(IndexRange range, List<Entry> entries, Keyspace keyspace) {
        if (range.size() == size()) {
            return keyspace.newCollection(CollectionType.ZSET);
        }
        if (Rebuilding.isCheaper(stored, range.size(), keyspace.budget())) {
            return rebuiltWithout(range, keyspace);
        }
        if (entries.isEmpty()) {
            stored.primary().forEach(range.from(), range.to(), this::removeFromDictionary);
        } else {
            stored.dictionary().putAll(entries, entry -> Item.removal(entry.member()), (_, _) -> {});
        }
        stored.primary().removeRange(range.from(), range.to());
        return stored;
    }

    private void removeFromDictionary(Item ranked) {
        stored.dictionary().remove(Entry.ofKey(ranked.key()).member());
    }

    private StoredCollection rebuiltWithout(IndexRange range, Keyspace keyspace) {
        Budget budget = keyspace.budget();
        if (!budget.admitElements(CollectionType.ZSET, size() - range.size())) {
            throw new PageUnavailable(true);
        }
        List<Entry> kept = new MemberList();
        PageUnavailable.forEach(
                List.of(new IndexRange(0, range.from()), new IndexRange(range.to(), size())),
                part -> new TreeReader(stored.primary(), part.from(), part.to()).forEachRemaining(item -> {
                    budget.borrow(DictionaryReader.FIELD_HEAP_BYTES
                            + (long) item.key().length());
                    kept.add(new Entry(item.key().view(Long.BYTES, item.key().length()), Entry.scoreOfKey(item.key())));
                }));
        StoredSortedSet rest = new StoredSortedSet(keyspace.newCollection(CollectionType.ZSET));
        rest.stored.dictionary().orderLike(stored.dictionary());
        rest.fill(kept);
        return rest.stored;
    }
}
