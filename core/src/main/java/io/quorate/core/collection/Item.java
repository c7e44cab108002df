package io.quorate.core.collection;

import io.quorate.api.Bytes;

/** An element of a {@link Tree}. Either part may be empty. */
public record Item(Bytes key, Bytes value) {

    /** Distinct from every other empty value. */
    private static final Bytes REMOVED = Bytes.EMPTY.view(0, 0);

    /** Returns what makes {@link Tree#putAll} remove a key. */
    public static Item removal(Bytes key) {
        return new Item(key, REMOVED);
    }

    @SuppressWarnings("ReferenceEquality")
    boolean isRemoval() {
        return value == REMOVED;
    }

    /** Returns an item that does not keep the page of these views in memory. */
    public static Item compact(Bytes key, Bytes value) {
        return new Item(key.compact(), value.compact());
    }
}
