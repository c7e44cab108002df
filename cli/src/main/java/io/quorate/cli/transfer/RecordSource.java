package io.quorate.cli.transfer;

import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Where an import reads from, one after the other. */
public interface RecordSource extends AutoCloseable {
    /**
     * A line or file.
     *
     * @param where it is, for people
     */
    record Read(String where, Reading reading) {}

    /** The next one, after the last empty. */
    Optional<Read> next() throws IOException;

    /** What the source had that does not come along, in sentences. */
    default List<String> remarks() {
        return List.of();
    }

    @Override
    void close() throws IOException;
}
