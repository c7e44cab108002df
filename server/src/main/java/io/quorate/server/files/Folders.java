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
public final class Folders {
    /** The permissions of a new file with data that is not in a private folder. */
    public static final FileAttribute<Set<PosixFilePermission>> PRIVATE_FILE = permissions("rw-------");

    private static final FileAttribute<Set<PosixFilePermission>> PRIVATE_FOLDER = permissions("rwx------");

    private static final int STICKY_BIT = 0b1_000_000_000;
    private static final int OTHERS_BITS = 0b111;

    private Folders() {}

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
    public static Path create(Path folder, FileAttribute<?>... attributes) throws IOException {
        Path parent = folder.toAbsolutePath().getParent();
        if (parent == null || Files.isDirectory(folder)) {
            return folder;
        }
        create(parent);
        try {
            Files.createDirectory(folder, attributes);
        } catch (FileAlreadyExistsException exists) {
            if (!Files.isDirectory(folder)) {
                throw exists;
            }
        }
        try {
            sync(parent);
        } catch (AccessDeniedException writeOnly) {
            // A folder that may be written but not read cannot be opened for a sync.
        }
        return folder;
    }

    /** Creates a folder that only its owner can enter. An existing folder may have other uses and is left as it is. */
    public static Path createPrivate(Path folder) throws IOException {
        return create(folder, PRIVATE_FOLDER);
    }

    /**
     * Like {@link #createPrivate}, for a folder that holds nothing but Quorate's files: an existing one that is open to
     * every account becomes private too. Access for the group alone is an operator's choice, and is kept.
     */
    public static Path ensurePrivate(Path folder) throws IOException {
        createPrivate(folder);
        int mode = (Integer) Files.getAttribute(folder, "unix:mode");
        if ((mode & OTHERS_BITS) == 0) {
            return folder;
        }
        if ((mode & STICKY_BIT) != 0) {
            warn(folder, "it is a shared folder");
            return folder;
        }
        try {
            Files.setPosixFilePermissions(folder, PRIVATE_FOLDER.value());
        } catch (FileSystemException refused) {
            warn(folder, String.valueOf(refused.getReason()));
        }
        return folder;
    }

    private static void warn(Path folder, String reason) {
        LoggerFactory.getLogger(Folders.class)
                .warn(
                        "Every local account has access to {}, and its permissions cannot be changed ({}). Use a folder"
                                + " that belongs to this account, or remove the access with 'chmod o-rwx'.",
                        folder,
                        reason);
    }

    /** Makes the creation, renaming and deletion of the folder's entries durable. */
    public static void sync(Path folder) throws IOException {
        try (FileChannel channel = FileChannel.open(folder)) {
            channel.force(true);
        }
    }
}
