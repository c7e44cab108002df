package io.quorate.client;

import java.util.List;
import java.util.Optional;

/**
 * The result of fetching one page of a listing.
 *
 * <pre>{@code
 * switch (client.page(ListOptions.of(prefix))) {
 *     case PageResult.Page(List<ListedKey> items, Optional<String> cursor) -> show(items, cursor);
 *     case PageResult.NotServed(Refusal why) -> report(why.detail());
 * }
 * }</pre>
 *
 * <p>Immutable and thread-safe.
 */
public sealed interface PageResult {
    /**
     * Returns the page.
     *
     * @throws QuorateException if the request failed
     */
    default Page orThrow() {
        if (this instanceof NotServed failed) {
            throw new QuorateException(failed.why());
        }
        return (Page) this;
    }

    /**
     * The next keys, in ascending byte order.
     *
     * @param items at most the page size; a page that is not the last may be shorter
     * @param cursor the start of the next page, for {@link ListOptions#from(String)}; it is valid on any worker and
     *     does not expire. Empty on the last page
     */
    record Page(List<ListedKey> items, Optional<String> cursor) implements PageResult {
        public Page {
            items = List.copyOf(items);
        }
    }

    /**
     * The request failed or timed out.
     *
     * @param why the most recent error
     */
    record NotServed(Refusal why) implements PageResult {}
}
