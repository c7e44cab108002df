package io.quorate.storage.log.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * The directory that holds the log's files. Any thread may open files; only one thread at a time may create, rename or
 * delete them.
 */
public interface LogFiles {
    List<String> names() throws IOException;

    /** Opens an existing file for reading and in-place writes. */
    SegmentFile open(String name) throws IOException;

    /** Creates an empty file, replacing any existing file of that name. */
    SegmentFile create(String name) throws IOException;

    /**
     * Maps an existing file into memory. What is put into the buffer survives the process. After a power failure, each page
     * has any of its past contents.
     */
    ByteBuffer map(String name) throws IOException;

    /** Renames a file atomically. */
    void rename(String name, String newName) throws IOException;

    void delete(String name) throws IOException;

    /** Makes all creations, renames and deletions durable. Until then a crash may undo any of them. */
    void sync() throws IOException;

    /** The usable space of the file system, or -1 if unknown. */
    long freeBytes();
}
