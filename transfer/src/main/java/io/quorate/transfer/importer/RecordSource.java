package io.quorate.transfer.importer;

import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** A sequence of entries to import. */
public interface RecordSource extends AutoCloseable {
    /**
     * One entry of the input.
     *
     * @param location identifies it in messages, such as {@code line 7}
     */
    record Entry(String location, ParseResult result) {}

    /** Returns the next entry, or empty at the end of the input. */
    Optional<Entry> next() throws IOException;

    /** Returns warnings about data in the source that was not imported. */
    default List<String> warnings() {
        return List.of();
    }

    /** Whether a warning is about data that is certainly lost or changed. */
    default boolean isIncomplete() {
        return !warnings().isEmpty();
    }

    /** Returns remarks that report no loss, such as a better option. */
    default List<String> advice() {
        return List.of();
    }

    /** Whether the source has the marker of this Redis database, although the marker is not among its entries. */
    default boolean isMarked(int database) {
        return false;
    }

    @Override
    default void close() throws IOException {}
}
