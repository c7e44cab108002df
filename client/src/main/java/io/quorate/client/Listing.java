package io.quorate.client;

import io.quorate.client.stream.PagedListing;
import java.util.Iterator;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/**
 * The keys with a prefix in ascending byte order, fetched lazily one page at a time.
 *
 * <pre>{@code
 * for (ListedKey each : client.list(ListOptions.of(Bytes.utf8("user/")))) {
 *     show(each.key());
 * }
 * long old = client.list(ListOptions.of(Bytes.EMPTY).withValues()).stream().filter(this::isOld).count();
 * }</pre>
 *
 * <p>Only one page is in memory, and no connection is held between pages, so a listing need not be closed and may take
 * any amount of time. Each page is a separate call with its own retries and deadline. If iteration ends normally, all
 * keys were returned. Otherwise {@link ListingEndedException} reports the page that failed and the cursor to resume
 * from. An interrupt also causes that exception, and the interrupt status stays set.
 *
 * <p>A listing is not a snapshot. A key that exists throughout is returned exactly once; a key that is created or
 * deleted meanwhile may be missing.
 *
 * <p>Thread-safe. Each iterator or stream starts from the beginning, and must be used by one thread.
 */
public final class Listing implements Iterable<ListedKey> {
    private final ListOptions options;
    private final Function<ListOptions, PageResult> pages;

    /** @param pages fetches one page, blocking */
    Listing(ListOptions options, Function<ListOptions, PageResult> pages) {
        this.options = options;
        this.pages = pages;
    }

    /** Returns a new iterator, whose methods may throw {@link ListingEndedException}. */
    @Override
    public Iterator<ListedKey> iterator() {
        return new PagedListing(options, pages);
    }

    /**
     * Returns the keys as a stream, which need not be closed. Even in a parallel stream, one thread fetches all pages.
     */
    public Stream<ListedKey> stream() {
        return StreamSupport.stream(spliterator(), false);
    }

    /** The spliterator never splits, because that would buffer more than one page. */
    @Override
    public Spliterator<ListedKey> spliterator() {
        Iterator<ListedKey> keys = iterator();
        int characteristics = Spliterator.ORDERED | Spliterator.DISTINCT | Spliterator.NONNULL;
        return new Spliterators.AbstractSpliterator<>(Long.MAX_VALUE, characteristics) {
            @Override
            public boolean tryAdvance(Consumer<? super ListedKey> action) {
                boolean hasNext = keys.hasNext();
                if (hasNext) {
                    action.accept(keys.next());
                }
                return hasNext;
            }

            @Override
            public @Nullable Spliterator<ListedKey> trySplit() {
                return null;
            }
        };
    }
}
