package io.quorate.client;

import io.quorate.api.CollectionSummary;
import io.quorate.api.Element;
import io.quorate.api.Revision;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The result of reading one page of a Redis collection.
 *
 * <pre>{@code
 * if (client.elements(key, Optional.empty(), 100) instanceof ElementsResult.Page page) {
 *     page.elements().forEach(element -> show(element.part("field"), element.part("value")));
 * }
 * }</pre>
 *
 * <p>Immutable and thread-safe.
 */
public sealed interface ElementsResult {
    /**
     * Returns the page; empty if the key does not exist.
     *
     * @throws QuorateException if the request failed
     */
    default Optional<Page> orThrow() {
        if (this instanceof NotServed failed) {
            throw new QuorateException(failed.why());
        }
        return this instanceof Page page ? Optional.of(page) : Optional.empty();
    }

    /**
     * Consecutive elements, read atomically.
     *
     * @param summary the type and length of the whole collection
     * @param revision the key's revision. If it differs between two pages, elements may be skipped or repeated
     * @param expiresMillis the expiry time by the cluster's clock, in milliseconds since 1970; empty without a TTL
     * @param elements at most the limit; a page that is not the last may be shorter
     * @param cursor the start of the next page; empty on the last page
     */
    record Page(
            CollectionSummary summary,
            Revision revision,
            OptionalLong expiresMillis,
            List<Element> elements,
            Optional<String> cursor)
            implements ElementsResult {
        public Page {
            elements = List.copyOf(elements);
        }

        /** Returns the expiry time by the cluster's clock; empty without a TTL. */
        public Optional<Instant> expiresAt() {
            return expiresMillis.stream().mapToObj(Instant::ofEpochMilli).findFirst();
        }
    }

    /** The key does not exist. */
    record Missing() implements ElementsResult {}

    /**
     * The read failed or timed out.
     *
     * @param why the most recent error; {@code bad-request} if the key holds a string
     */
    record NotServed(Refusal why) implements ElementsResult {}
}
