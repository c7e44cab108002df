package io.quorate.core.collection;

import io.quorate.api.Bytes;
import io.quorate.api.CollectionSummary;
import io.quorate.api.Record;
import io.quorate.api.Value;
import io.quorate.core.log.FieldTimes;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A collection that one command has opened. Its changes are private until it is {@linkplain #save saved}.
 *
 * <p>The value of a collection's key has the content type of its {@link CollectionType}, and this layout:
 * <pre>
 * value = version:u8 id:string nextPage:varint length:varint [overflows:varint] isHashed:u8 header:string
 *         primary:string secondary:string [fieldTimes]
 * </pre>
 *
 * <p>The primary and the secondary are the root {@link Page}s. The ID prefixes the keys of all other pages, and is empty if there are none.
 * So a small collection is one record, and renaming or deleting any collection touches only that record.
 */
public final class StoredCollection {

    /** The content type of the value that stands for a collection in reads, listings and watches. */
    private static final String SUMMARY_TYPE = CollectionSummary.CONTENT_TYPE;

    private static final int VERSION = 1;

    /** The version of a collection with {@link Overflow}s. Only it and {@link FieldTimes#VERSION} have their number. */
    private static final int OVERFLOW_VERSION = 2;

    /** The size up to which a hash or set has no pages. Most are records of some fields, which are used together. */
    private static final int INLINE_RECORD_BYTES = 1_024;

    /** The lists of a stream's consumer groups share one tree, and differ in size. */
    private static final int MIN_GROUP_SAMPLES = 48;

    private final CollectionType type;
    private final PageBuffer pages;
    private final Tree primary;
    private final Tree secondary;
    private final Dictionary dictionary;
    private Bytes header;
    private FieldTimes fieldTimes = FieldTimes.NONE;

    /** Creates an empty collection. */
    public StoredCollection(CollectionType type, PageSource source) {
        this(type, new PageBuffer(type, source, Bytes.EMPTY, 0, 0), 0, false, Bytes.EMPTY, Page.EMPTY, Page.EMPTY);
    }

    private StoredCollection(
            CollectionType type,
            PageBuffer pages,
            long length,
            boolean isHashed,
            Bytes header,
            Page first,
            Page second) {
        boolean isRecord = type == CollectionType.HASH || type == CollectionType.SET;
        this.type = type;
        this.pages = pages;
        this.header = header;
        this.primary = new Tree(
                pages,
                first,
                type == CollectionType.STRING ? Tree.UNCOUNTED : length,
                isRecord ? INLINE_RECORD_BYTES : Tree.PAGE_BYTES);
        this.secondary = new Tree(pages, second, Tree.UNCOUNTED, Tree.PAGE_BYTES);
        this.dictionary = new Dictionary(isRecord ? primary : secondary, isHashed);
    }

    /** @param stored the value of a collection's key */
    public static StoredCollection open(Value stored, PageSource source) {
        CollectionType type = CollectionType.of(stored).orElseThrow();
        ByteUnpacker from = afterVersion(stored);
        Bytes id = from.string();
        long nextPage = from.varint();
        long length = from.varint();
        long overflows = stored.bytes().at(0) >= OVERFLOW_VERSION ? from.varint() : 0;
        PageBuffer pages = new PageBuffer(type, source, id, nextPage, overflows);
        var opened = new StoredCollection(
                type,
                pages,
                length,
                from.varint() != 0,
                from.stringInPlace(),
                Page.of(from.stringInPlace()),
                Page.of(from.stringInPlace()));
        opened.fieldTimes = FieldTimes.of(stored);
        return opened;
    }

    private static ByteUnpacker afterVersion(Value stored) {
        ByteUnpacker from = new ByteUnpacker(stored.bytes());
        long version = from.varint();
        if (version < VERSION || version > FieldTimes.VERSION) {
            throw new IllegalStateException("a collection has the unknown format version " + version);
        }
        return from;
    }

    /** Returns the ID of the pages that a stored value owns; empty if it owns none, or is no collection. */
    public static Bytes idOf(Value stored) {
        return CollectionType.of(stored).isEmpty()
                ? Bytes.EMPTY
                : afterVersion(stored).string();
    }

    /** Returns the value of a collection whose pages are under another ID. */
    public static Value withId(Value stored, Bytes id) {
        ByteUnpacker from = afterVersion(stored);
        from.string();
        Bytes rest = from.rest();
        return Value.raw(
                new BytePacker(rest.length() + id.length())
                        .varint(stored.bytes().at(0))
                        .string(id)
                        .raw(rest)
                        .toBytes(),
                stored.contentType());
    }

    /** Whether a stored value is a JSON document, which may be in chunks. */
    public static boolean isDocument(Value stored) {
        return stored.contentType().equals(CollectionType.STRING.contentType())
                ? new ChunkedString(open(stored, (_, _) -> null)).contentType().equals(Value.DOCUMENT)
                : stored.isDocument();
    }

    /** Returns the length of a collection from the value of its key. */
    public static long lengthOf(Value stored) {
        ByteUnpacker from = afterVersion(stored);
        from.string();
        from.varint();
        return from.varint();
    }

    /** Returns a stored record as clients see it: the value of a collection is replaced by its type and length. */
    public static Record summarize(Record stored) {
        Optional<CollectionType> type = CollectionType.of(stored.value());
        if (type.isEmpty()) {
            return stored;
        }
        String label = isDocument(stored.value())
                ? CollectionSummary.DOCUMENT
                : type.get().label();
        return stored.withValue(new CollectionSummary(label, lengthOf(stored.value())).toValue());
    }

    /** Returns the Redis collection that a value from {@link #summarize} names; empty for any other value. */
    public static Optional<CollectionType> summarizedType(Value value) {
        return CollectionType.ALL.stream()
                .filter(type -> value.contentType().equals(SUMMARY_TYPE)
                        && value.bytes().startsWith(Bytes.utf8("{\"type\":\"" + type.label() + "\"")))
                .findFirst();
    }

    public CollectionType type() {
        return type;
    }

    /** The number of elements, or the bytes of a string. */
    public long length() {
        return type == CollectionType.STRING ? new ChunkedString(this).length() : primary.size();
    }

    /** The elements of a list by position, of a sorted set by score, or of a stream by ID. */
    public Tree primary() {
        return primary;
    }

    /** The consumer groups of a stream, or the expiry times of the fields of a hash. */
    public Tree secondary() {
        return secondary;
    }

    /** The fields of a hash, the members of a set, or the members of a sorted set with their scores. */
    public Dictionary dictionary() {
        return dictionary;
    }

    /** A few bytes that the type defines; empty at first. */
    public Bytes header() {
        return header;
    }

    public void header(Bytes newHeader) {
        header = newHeader;
    }

    public FieldTimes fieldTimes() {
        return fieldTimes;
    }

    public void fieldTimes(FieldTimes times) {
        fieldTimes = times;
    }

    /** Whether some pages are stored in chunks. */
    public boolean hasOverflows() {
        return pages.overflows() > 0;
    }

    public boolean hasPages() {
        return !primary.root().isLeaf() || !secondary.root().isLeaf();
    }

    /**
     * Estimates the size of the pages of an unchanged collection, from so many leaves of each kind.
     *
     * @param isCompact whether that is their {@link CompactSize}, instead of the stored one
     */
    public long pageBytes(int samples, boolean isCompact) {
        long[] bytes = {0};
        int ofSecondary = type == CollectionType.STREAM ? Math.max(samples, MIN_GROUP_SAMPLES) : samples;
        PageUnavailable.forEach(
                List.of(primary, secondary),
                tree -> bytes[0] += SizeEstimate.of(tree, tree == primary ? samples : ofSecondary, isCompact));
        return bytes[0];
    }

    /** Reads every page once, so that a check can tell which ones the collection owns. */
    public void readAll() {
        primary.visit(0, primary.size(), _ -> {});
        secondary.visit(0, secondary.size(), _ -> {});
    }

    /**
     * Returns the value of the collection's key.
     *
     * @param newId called if the collection needs an ID
     */
    public Value save(Supplier<Bytes> newId, PageSink sink) {
        primary.shrinkRoot();
        secondary.shrinkRoot();
        pages.save(hasPages() ? (pages.id().isEmpty() ? newId.get() : pages.id()) : Bytes.EMPTY, sink);
        Bytes first = primary.root().content;
        Bytes second = secondary.root().content;
        Bytes times = fieldTimes.encode();
        int version = !times.isEmpty() ? FieldTimes.VERSION : hasOverflows() ? OVERFLOW_VERSION : VERSION;
        // The exact size saves a copy. The version and isHashed take a byte each.
        int bytes = 2
                + BytePacker.sizeOf(pages.id())
                + BytePacker.sizeOf(pages.nextNumber())
                + BytePacker.sizeOf(length())
                + times.length()
                + (version > VERSION ? BytePacker.sizeOf(pages.overflows()) : 0)
                + BytePacker.sizeOf(header)
                + BytePacker.sizeOf(first)
                + BytePacker.sizeOf(second);
        BytePacker packer = new BytePacker(bytes)
                .varint(version)
                .string(pages.id())
                .varint(pages.nextNumber())
                .varint(length());
        if (version > VERSION) {
            packer.varint(pages.overflows());
        }
        packer.varint(dictionary.isHashed() ? 1 : 0)
                .string(header)
                .string(first)
                .string(second)
                .raw(times);
        return Value.raw(packer.toBytes(), type.contentType());
    }
}
