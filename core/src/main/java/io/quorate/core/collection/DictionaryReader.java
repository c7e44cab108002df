package io.quorate.core.collection;

import io.quorate.api.Bytes;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads dictionaries in bulk. All hashed dictionaries have the same order, so they are combined by merging.
 *
 * <p>A field or value that is passed to a function is only a view. The memory for a copy of the field is counted.
 */
public final class DictionaryReader {

    /** Combines the occurrences of a field, in the order of the inputs. */
    public interface Combiner<T> {
        /** @param earlier the result of the field's previous occurrence; null at the first */
        T combine(@Nullable T earlier, int input, Bytes field, Bytes value);
    }

    /** The heap memory of a field of a result without its bytes, with its slots in the lists that sort it. */
    public static final int FIELD_HEAP_BYTES = 104;

    /** Fewer lookups always descend the tree. */
    private static final int MIN_MERGED_LOOKUPS = 1_024;

    /** Passing this many items costs less than one descent. */
    private static final int ITEMS_PER_DESCENT = 8;

    /** A position in a dictionary's items, which have hashed keys and ascend. */
    private static final class Cursor {
        final int input;
        final Iterator<Item> rest;
        Item item;

        Cursor(int input, Iterator<Item> items) {
            this.input = input;
            this.rest = items;
            this.item = items.next();
        }

        boolean advance() {
            boolean hasNext = rest.hasNext();
            item = hasNext ? rest.next() : item;
            return hasNext;
        }

        /** Advances to a key that is not less than the previous one, and returns its value. */
        Optional<Bytes> find(Bytes key) {
            int order = item.key().compareTo(key);
            while (order < 0 && advance()) {
                order = item.key().compareTo(key);
            }
            return order == 0 ? Optional.of(item.value()) : Optional.empty();
        }
    }

    private DictionaryReader() {}

    /** Visits the fields from position {@code from} to {@code to}, exclusive, with their values. */
    public static void visit(Dictionary source, long from, long to, BiConsumer<Bytes, Bytes> visitor) {
        source.tree.pages.admit(to - from);
        int prefix = source.isHashed() ? Dictionary.HASH_BYTES : 0;
        new TreeReader(source.tree, from, to)
                .forEachRemaining(item -> visitor.accept(keep(source, item.key(), prefix), item.value()));
    }

    /** Passes on one result for each distinct field, in the order of a hashed dictionary. */
    public static <T> void union(List<Dictionary> inputs, Combiner<T> combiner, Consumer<T> results) {
        inputs.forEach(input -> input.tree.pages.admit(input.size()));
        List<Iterator<Item>> opened = new ArrayList<>();
        PageUnavailable.forEach(inputs, input -> opened.add(ascending(input)));
        PriorityQueue<Cursor> cursors = new PriorityQueue<>(DictionaryReader::compare);
        for (int input = 0; input < inputs.size(); input++) {
            if (opened.get(input).hasNext()) {
                cursors.add(new Cursor(input, opened.get(input)));
            }
        }
        while (!cursors.isEmpty()) {
            Bytes key = cursors.element().item.key();
            Bytes field = keep(inputs.get(cursors.element().input), key, Dictionary.HASH_BYTES);
            T result = null;
            do {
                Cursor least = cursors.remove();
                result = combiner.combine(result, least.input, field, least.item.value());
                if (least.advance()) {
                    cursors.add(least);
                }
            } while (!cursors.isEmpty() && cursors.element().item.key().equals(key));
            results.accept(result);
        }
    }

    /** Visits the fields from position {@code from} to {@code to}, exclusive, that the other has too. */
    public static void visitCommon(Dictionary source, long from, long to, Dictionary other, Consumer<Bytes> visitor) {
        source.tree.pages.admit(to - from);
        Iterator<Item> items = new TreeReader(source.tree, from, to);
        int prefix = source.isHashed() ? Dictionary.HASH_BYTES : 0;
        Function<Bytes, Optional<Bytes>> byKey = source.isHashed() && merges(other, to - from)
                ? new Cursor(0, ascending(other))::find
                : key -> other.get(key.view(prefix, key.length()));
        PageUnavailable.forEach(() -> items, item -> {
            if (byKey.apply(item.key()).isPresent()) {
                visitor.accept(keep(source, item.key(), prefix));
            }
        });
    }

    /**
     * Returns a function like {@link Dictionary#get} for {@code count} distinct fields, which must be in the order of
     * the dictionary that they come from. If they are many, that one is hashed, and they are merged with the source.
     */
    public static Function<Bytes, Optional<Bytes>> lookup(Dictionary source, long count) {
        if (!merges(source, count)) {
            return source::get;
        }
        Cursor cursor = new Cursor(0, ascending(source));
        return field -> cursor.find(Dictionary.hashed(field));
    }

    private static boolean merges(Dictionary source, long lookups) {
        return lookups >= MIN_MERGED_LOOKUPS && source.size() > 0 && source.size() <= lookups * ITEMS_PER_DESCENT;
    }

    private static int compare(Cursor one, Cursor other) {
        int order = one.item.key().compareTo(other.item.key());
        return order == 0 ? Integer.compare(one.input, other.input) : order;
    }

    private static Iterator<Item> ascending(Dictionary source) {
        if (source.isHashed()) {
            return new TreeReader(source.tree, 0, source.size());
        }
        List<Item> items = source.tree.examine(0, source.size());
        items.replaceAll(Dictionary::hashed);
        items.sort((one, other) -> one.key().compareTo(other.key()));
        return items.iterator();
    }

    private static Bytes keep(Dictionary source, Bytes key, int prefix) {
        source.tree.pages.hold(FIELD_HEAP_BYTES + (long) key.length());
        return key.view(prefix, key.length());
    }
}
