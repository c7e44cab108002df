package io.quorate.redis.transfer;

import io.quorate.api.Bytes;
import io.quorate.api.Element;
import io.quorate.api.Element.Kind;
import io.quorate.api.Record;
import io.quorate.core.collection.BytePacker;
import io.quorate.core.collection.ByteUnpacker;
import io.quorate.core.collection.ChunkedString;
import io.quorate.core.collection.CollectionType;
import io.quorate.core.collection.Item;
import io.quorate.core.collection.PageUnavailable;
import io.quorate.core.collection.StoredCollection;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Keyspace;
import io.quorate.redis.collection.Scores;
import io.quorate.redis.collection.StoredHash;
import io.quorate.redis.collection.StoredSortedSet;
import io.quorate.redis.stream.StreamElements;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.BiFunction;

/** Converts between a stored collection and its {@link Element}s. */
public final class Elements {

    /** The maximum number of elements in a slice. */
    public static final int MAX_LIMIT = 50_000;

    /** A slice ends once it has this many bytes. */
    private static final long SLICE_BYTES = 4 << 20;

    /**
     * The elements that are read between two checks of the size. Unless pages are stored in chunks, even the largest stay
     * within a short budget.
     */
    private static final int STEP = 4;

    private static final List<Kind> KINDS = List.of(Kind.values());

    /** @param next the cursor of the next slice; 0 if this is the last */
    public record Slice(List<Element> elements, long next) {}

    private Elements() {}

    /**
     * Returns up to {@code limit} elements.
     *
     * @param cursor the position of the first one
     */
    public static Slice read(StoredCollection collection, long cursor, int limit) {
        return read(collection, cursor, limit, STEP);
    }

    /** For a caller that reads all elements anyway. With a longer step, the slice may far exceed its usual size. */
    public static Slice read(StoredCollection collection, long cursor, int limit, int maxStep) {
        BiFunction<Long, Long, List<Element>> range = reader(collection);
        long size = switch (collection.type()) {
            case STREAM -> new StreamElements(collection).positions();
            case STRING -> 1 + collection.primary().size();
            default -> collection.length();
        };
        int step = collection.hasOverflows() ? 1 : maxStep;
        long at = Math.min(cursor, size);
        long end = Math.min(size, at + limit);
        List<Element> elements = new ArrayList<>();
        PageUnavailable unavailable = null;
        for (long bytes = 0; at < end && bytes < SLICE_BYTES; at = Math.min(end, at + step)) {
            try {
                for (Element element : range.apply(at, Math.min(end, at + step))) {
                    elements.add(element);
                    bytes += element.bytes();
                }
            } catch (PageUnavailable missed) {
                // The other missing pages must be found in the same round.
                unavailable = missed;
                bytes += collection.type() == CollectionType.STRING ? (long) step * ChunkedString.CHUNK_BYTES : 0;
            }
        }
        if (unavailable != null) {
            throw unavailable;
        }
        return new Slice(elements, at == size ? 0 : at);
    }

    /** Returns a function from a range of positions to its elements. */
    private static BiFunction<Long, Long, List<Element>> reader(StoredCollection collection) {
        return switch (collection.type()) {
            case HASH ->
                (from, to) -> collection.dictionary().range(from, to).stream()
                        .map(item -> field(StoredHash.timeless(collection), item))
                        .toList();
            case LIST ->
                (from, to) -> collection.primary().range(from, to).stream()
                        .map(item -> Element.of(Kind.VALUE, item.value()))
                        .toList();
            case SET ->
                (from, to) -> collection.dictionary().range(from, to).stream()
                        .map(item -> Element.of(Kind.MEMBER, item.key()))
                        .toList();
            case ZSET ->
                (from, to) -> new StoredSortedSet(collection)
                        .range(from, to).stream()
                                .map(entry -> Element.of(
                                        Kind.SCORED_MEMBER, entry.member(), Bytes.utf8(Scores.format(entry.score()))))
                                .toList();
            case STREAM -> new StreamElements(collection)::range;
            case STRING -> (from, to) -> StringElements.range(new ChunkedString(collection), from, to);
        };
    }

    static Element field(StoredHash hash, Item item) {
        long millis = hash.expiresMillis(item.key());
        return millis == Record.NEVER
                ? Element.of(Kind.FIELD, item.key(), item.value())
                : Element.of(Kind.EXPIRING_FIELD, item.key(), item.value(), Bytes.utf8(Long.toString(millis)));
    }

    /** Adds elements. A field or member that exists is replaced. After an exception the collection must not be saved. */
    public static void append(StoredCollection collection, List<Element> elements, Keyspace keyspace)
            throws CommandException {
        List<Runnable> insertions = new ArrayList<>();
        for (Element element : elements) {
            if (!element.kind().type().equals(collection.type().label())) {
                throw new CommandException("ERR the elements belong to different types of collections");
            }
            Bytes first = element.parts().getFirst();
            Bytes last = element.parts().getLast();
            switch (collection.type()) {
                case HASH -> {
                    long millis = element.kind() == Kind.FIELD
                            ? Record.NEVER
                            : Arguments.number(last)
                                    .filter(time -> time >= 0)
                                    .orElseThrow(() -> new CommandException(
                                            "ERR expiresMillis must be a Unix time in milliseconds"));
                    insertions.add(() -> collection.dictionary().put(first, element.part("value")));
                    insertions.add(() -> StoredHash.timeless(collection).expire(first, millis));
                }
                case SET -> insertions.add(() -> collection.dictionary().put(first, Bytes.EMPTY));
                case ZSET -> {
                    var entry = new StoredSortedSet.Entry(first, Scores.parse(last, Errors.NOT_A_FLOAT));
                    insertions.add(() -> new StoredSortedSet(collection).put(entry));
                }
                case LIST -> collection.primary().insert(collection.length(), new Item(Bytes.EMPTY, first));
                case STREAM -> new StreamElements(collection).append(element, keyspace);
                case STRING -> StringElements.append(new ChunkedString(collection), element);
            }
        }
        PageUnavailable.forEach(insertions, Runnable::run);
        if (collection.type() == CollectionType.HASH) {
            StoredHash.timeless(collection).finish();
        }
    }

    /** Returns the type of the collection to which an element belongs. */
    public static CollectionType typeOf(Element element) {
        return CollectionType.valueOf(element.kind().type().toUpperCase(Locale.ROOT));
    }

    /** Encodes elements: {@code (kind:varint count:varint part:string…)…}. */
    public static Bytes pack(List<Element> elements) {
        BytePacker packer = new BytePacker(
                Math.toIntExact(elements.stream().mapToLong(Element::bytes).sum()));
        for (Element element : elements) {
            packer.varint(KINDS.indexOf(element.kind())).varint(element.parts().size());
            element.parts().forEach(packer::string);
        }
        return packer.toBytes();
    }

    /** The inverse of {@link #pack}. The parts are views, so its time does not depend on their size. */
    public static List<Element> unpack(Bytes packed) {
        List<Element> elements = new ArrayList<>();
        for (ByteUnpacker from = new ByteUnpacker(packed); from.hasRemaining(); ) {
            Kind kind = KINDS.get((int) from.varint());
            List<Bytes> parts = new ArrayList<>();
            for (long left = from.varint(); left > 0; left--) {
                parts.add(from.stringInPlace());
            }
            elements.add(new Element(kind, parts));
        }
        return elements;
    }
}
