package io.quorate.storage.backup;

import io.quorate.api.Bytes;
import java.util.List;
import java.util.Optional;

/** A backup target, with file names of the form {@code directory/name}. Thread-safe. */
interface Storage {
    /** Creates the directories, if the storage has directories. */
    default void create(List<String> directories) {}

    /** Creates or replaces a file atomically. */
    void put(String name, Bytes content);

    Optional<Bytes> get(String name);

    /** Returns the full names of a directory's files, in ascending order. */
    List<String> list(String directory);

    /** Deletes the file if it exists. */
    void delete(String name);
}
