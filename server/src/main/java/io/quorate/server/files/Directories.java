package io.quorate.server.files;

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
 * Creates folders durably, and keeps other accounts out of those that hold data.
 *
 * <p>RocksDB, Ratis and Logback create their files with the permissions of the umask, so it is the folder around them
 * that protects them.
 */
public final class Directories {
    /** The permissions of a new file with data that is not in a private folder. */
    public static final FileAttribute<Set<PosixFilePermission>> PRIVATE_FILE = permissions("rw-------");

    private static final FileAttribute<Set<PosixFilePermission>> PRIVATE_DIRECTORY = permissions("rwx------");

    private static final int STICKY_BIT = 0b1_000_000_000;
    private static final int OTHERS_BITS = 0b111;

    private Directories() {}

    /** Permissions for a new file or folder, written as {@code ls} prints them. The umask may reduce them. */
    public static FileAttribute<Set<PosixFilePermission>> permissions(String text) {
        return PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(text));
    }

    /**
     * Creates the folder and its missing parents, and syncs their names: syncing a file does not make the path to it
     * durable.
     *
     * @param attributes apply to the folder itself if it is new, and not to its parents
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
            // A folder that may be written but not read cannot be opened for a sync.
        }
        return directory;
    }

    /** Creates a folder that only its owner can enter. An existing folder may have other uses and is left as it is. */
    public static Path createPrivate(Path directory) throws IOException {
        return create(directory, PRIVATE_DIRECTORY);
    }

    /**
     * Like {@link #createPrivate}, for a folder that holds nothing but Quorate's files: an existing one that is open to
     * every account becomes private too. Access for the group alone is an operator's choice, and is kept.
     */
    public static Path ensurePrivate(Path directory) throws IOException {
        createPrivate(directory);
        int mode = (Integer) Files.getAttribute(directory, "unix:mode");
        if ((mode & OTHERS_BITS) == 0) {
            return directory;
        }
        if ((mode & STICKY_BIT) != 0) {
            warn(directory, "it is a shared folder");
            return directory;
        }
        try {
            Files.setPosixFilePermissions(directory, PRIVATE_DIRECTORY.value());
        } catch (FileSystemException refused) {
            warn(directory, String.valueOf(refused.getReason()));
        }
        return directory;
    }

    private static void warn(Path directory, String reason) {
        LoggerFactory.getLogger(Directories.class)
                .warn(
                        "Every local account has access to {}, and its permissions cannot be changed ({}). Use a folder"
                                + " that belongs to this account, or remove the access with 'chmod o-rwx'.",
                        directory,
                        reason);
    }

    /** Makes the creation, renaming and deletion of the folder's entries durable. */
    public static void sync(Path directory) throws IOException {
        try (FileChannel channel = FileChannel.open(directory)) {
            channel.force(true);
        }
    }
}
