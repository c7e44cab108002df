package io.quorate.platform.files;

import java.nio.file.AccessDeniedException;
import java.util.regex.Pattern;

/**
 * Recognizes the I/O errors that say nothing about a file's content, so that intact data is not discarded as corrupt.
 * Neither Java nor RocksDB exposes {@code errno}, so this matches the English messages of glibc, musl and macOS.
 */
public final class IoErrors {
    private static final Pattern DISK_FULL = Pattern.compile("No space left on device|[Qq]uota exceeded");

    private static final Pattern UNAVAILABLE = Pattern.compile(String.join(
            "|",
            "Too many open files",
            "No file descriptors available",
            "Cannot allocate memory",
            "Out of memory",
            "File too large",
            "Read-only file system",
            "Permission denied",
            "Operation not permitted",
            "Resource temporarily unavailable",
            "Stale (NFS )?file handle",
            "(Connection|Operation) timed out",
            "Host is down",
            "(Transport endpoint is|Socket( is)?) not connected"));

    private IoErrors() {}

    /** Whether the message reports a full disk or an exceeded quota. */
    public static boolean isDiskFull(String message) {
        return DISK_FULL.matcher(message).find();
    }

    /** Whether the message reports an exhausted resource, a missing permission or an unreachable file system. */
    public static boolean isEnvironmental(String message) {
        return isDiskFull(message) || UNAVAILABLE.matcher(message).find();
    }

    public static boolean isEnvironmental(Throwable failure) {
        return failure instanceof AccessDeniedException || isEnvironmental(String.valueOf(failure.getMessage()));
    }
}
