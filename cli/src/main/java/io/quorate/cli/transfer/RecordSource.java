package io.quorate.cli.transfer;

import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Where an import reads from, one after the other. */
public interface RecordSource extends AutoCloseable {
    /**
     * A line or file.
     *
     * @param location it is, for people
     */
    record Entry(String location, ParseResult result) {}

    /** The next one, after the last empty. */
    Optional<Entry> next() throws IOException;

    /** What the source had that does not come along, in sentences. */
    default List<String> warnings() {
        return List.of();
    }

    @Override
    void close() throws IOException;
}
