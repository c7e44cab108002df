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

    /** Whether the caller has read or created too much. */
    default boolean isOverLimit() {
        return false;
    }
}
