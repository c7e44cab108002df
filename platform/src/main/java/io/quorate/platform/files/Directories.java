package io.quorate.platform.files;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import org.slf4j.LoggerFactory;

/**
 * Creates directories durably and restricts access to data directories.
 *
 * <p>RocksDB, Ratis and Logback create files according to the umask, so only the enclosing directory protects them.
 */
public final class Directories {
    /** Permissions for a new data file outside a private directory. */
    public static final FileAttribute<Set<PosixFilePermission>> PRIVATE_FILE = permissions("rw-------");

    private static final FileAttribute<Set<PosixFilePermission>> PRIVATE_DIRECTORY = permissions("rwx------");

    private static final int STICKY_BIT = 0b1_000_000_000;
    private static final int OTHERS_BITS = 0b111;

    private Directories() {}

    /** Parses permissions in {@code ls} notation for a new file or directory. The umask still applies. */
    public static FileAttribute<Set<PosixFilePermission>> permissions(String text) {
        return PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(text));
    }

    /**
     * Creates the directory and any missing parents, and syncs each parent: syncing a file does not make its path
     * durable.
     *
     * @param attributes applied to the directory if it is new, but not to its parents
     */
    public static Path create(Path directory, FileAttribute<?>... attributes) throws IOException {
        Path parent = directory.toAbsolutePath().getParent();
        if (parent == null || Files.isDirectory(directory)) {
            return directory;
        }
        create(parent);
        try {
            Files.createDirectory(directory, attributes);
        } catch (FileAlreadyExistsException exists) {
            if (!Files.isDirectory(directory)) {
                throw exists;
            }
        }
        try {
            sync(parent);
        } catch (AccessDeniedException writeOnly) {
            // A parent without read permission cannot be opened for fsync.
        }
        return directory;
    }

    /** Creates an owner-only directory. An existing directory may have other uses and is left unchanged. */
    public static Path createPrivate(Path directory) throws IOException {
        return create(directory, PRIVATE_DIRECTORY);
    }

    /**
     * Like {@link #createPrivate}, for a directory that only Quorate uses: an existing world-accessible directory is
     * also made private. Group-only access is the operator's choice and is preserved.
     */
    public static Path ensurePrivate(Path directory) throws IOException {
        createPrivate(directory);
        int mode = (Integer) Files.getAttribute(directory, "unix:mode");
        if ((mode & OTHERS_BITS) == 0) {
            return directory;
        }
        if ((mode & STICKY_BIT) != 0) {
            warn(directory, "it is a shared directory");
            return directory;
        }
        try {
            Files.setPosixFilePermissions(directory, PRIVATE_DIRECTORY.value());
        } catch (FileSystemException e) {
            warn(directory, String.valueOf(e.getReason()));
        }
        return directory;
    }

    private static void warn(Path directory, String reason) {
        LoggerFactory.getLogger(Directories.class)
                .warn(
                        "Every local user has access to {}, and its permissions cannot be changed ({})."
                                + " Use a directory that this user owns, or remove the access with 'chmod o-rwx'.",
                        directory,
                        reason);
    }

    /** Syncs the directory, which makes creations, renames and deletions of its entries durable. */
    public static void sync(Path directory) throws IOException {
        try (FileChannel channel = FileChannel.open(directory)) {
            channel.force(true);
        }
    }
}
