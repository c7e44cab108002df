package io.quorate.core.collection;

import io.quorate.api.Bytes;

/** Receives the changed pages of a collection. */
public interface PageSink {

    /** @param content empty if the page was freed */
    void write(Bytes id, Bytes pageKey, Bytes content);
}
