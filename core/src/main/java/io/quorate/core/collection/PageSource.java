package io.quorate.core.collection;

import io.quorate.api.Bytes;
import org.jspecify.annotations.Nullable;

/** Supplies the stored pages of collections, and decides how much a command may read. */
public interface PageSource {

    /** Returns a page's content; null if it is not available now, or if the caller has read too much. */
    @Nullable Bytes read(CollectionType type, Bytes pageKey);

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

    /** Whether a long request reads the pages. They can then be read again at any time, and may be stored in chunks. */
    default boolean isLong() {
        return false;
    }

    /** Whether the caller has read or created too much. */
    default boolean isOverLimit() {
        return false;
    }
}
