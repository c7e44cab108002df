package io.quorate.core.collection;

import io.quorate.api.Bytes;
import io.quorate.core.log.PageKeys;

/** Receives the changed pages of a collection. */
public interface PageSink {

    /** @param content empty if the page was freed */
    void write(Bytes id, Bytes pageKey, Bytes content);

    default void free(Bytes id, long number) {
        write(id, PageKeys.page(id, number), Bytes.EMPTY);
    }
}
