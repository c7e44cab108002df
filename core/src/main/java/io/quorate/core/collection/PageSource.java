package io.quorate.core.collection;

import io.quorate.api.Bytes;
import org.jspecify.annotations.Nullable;

/** Supplies the stored pages of collections, and decides how much a command may read. */
public interface PageSource {

    /**
     * Bounds the memory for pages. Only a source that can read a page again at any time has bounds.
     *
     * @param bufferedPages the unchanged pages that an open collection keeps
     * @param cachedBytes the unchanged pages that are kept from one command to the next
     * @param uncachedBytes a page or chunk of this size is not among them
     * @param hasOverflows whether a large page that is written gets an {@link Overflow}
     */
    record Bounds(int bufferedPages, long cachedBytes, long uncachedBytes, boolean hasOverflows) {
        public static final Bounds NONE = new Bounds(Integer.MAX_VALUE, Long.MAX_VALUE, Long.MAX_VALUE, false);
    }

    /** Returns a page's content; null if it is not available now, or if the caller has read too much. */
    @Nullable Bytes read(CollectionType type, Bytes pageKey);

    /** Like {@link #read}, for a page that is not worth caching. Only a source with {@link Bounds} is asked. */
    default @Nullable Bytes readOnce(CollectionType type, Bytes pageKey) {
        return read(type, pageKey);
    }

    default void countOpened() {}

    /** Counts elements that are about to be returned; returns whether the caller may have them. */
    default boolean admit(CollectionType type, long items) {
        return true;
    }

    /** Counts the bytes of a page that is about to be created. */
    default void countNew(int bytes) {}

    /** Counts the bytes of a page or field that is about to be copied, for a change or a lookup. */
    default void countCopied(int bytes) {}

    /**
     * Counts heap memory that the command is about to use; returns whether it may.
     *
     * @param bytes negative for memory that it no longer uses
     */
    default boolean hold(long bytes) {
        return true;
    }

    default Bounds bounds() {
        return Bounds.NONE;
    }

    /** Whether a removal may leave {@link Garbage} for the leader to delete. */
    default boolean acceptsGarbage() {
        return false;
    }

    /** Whether the caller has read or created too much. */
    default boolean isOverLimit() {
        return false;
    }
}
