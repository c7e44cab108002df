package io.quorate.storage.log.disk;

/** Whether the log uses direct I/O, which bypasses the page cache. */
public enum DirectWrites {
    /** If the file system supports it. */
    WHEN_POSSIBLE,
    /** Blocks are written through the page cache and then synced. */
    NEVER
}
