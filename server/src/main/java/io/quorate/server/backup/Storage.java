package io.quorate.server.backup;

import io.quorate.api.Bytes;
import java.util.List;
import java.util.Optional;

/** Files with names like {@code folder/name}. Thread-safe. */
interface Storage {
    /** Creates the folders, where there is such a thing. */
    default void create(List<String> directories) {}

    /** Writes or replaces a file, all of it or nothing. */
    void put(String name, Bytes content);

    Optional<Bytes> get(String name);

    /** The whole names of a folder's files, ascending. */
    List<String> list(String directory);

    /** Deletes the file if it is there. */
    void delete(String name);
}
