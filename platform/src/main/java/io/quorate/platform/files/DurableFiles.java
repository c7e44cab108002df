package io.quorate.platform.files;

import io.quorate.api.Bytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** File operations with explicit durability. */
public final class DurableFiles {
    /** The suffix of a temporary file. */
    public static final String TEMPORARY_SUFFIX = ".new";

    /** Group access is controlled by the permissions of the directory. */
    private static final FileAttribute<?> OWNER_AND_GROUP = Directories.permissions("rw-r-----");

    private DurableFiles() {}

    /** Writes and syncs up to a few hundred files. The caller must sync the directory. */
    public static void writeAll(Map<Path, Bytes> contents) throws IOException {
        List<FileChannel> files = new ArrayList<>();
        try {
            // Write all files before syncing any, so that one file system journal commit covers many.
            for (Map.Entry<Path, Bytes> each : contents.entrySet()) {
                FileChannel file = FileChannel.open(
                        each.getKey(),
                        Set.of(
                                StandardOpenOption.CREATE,
                                StandardOpenOption.TRUNCATE_EXISTING,
                                StandardOpenOption.WRITE),
                        OWNER_AND_GROUP);
                files.add(file);
                write(file, each.getValue());
            }
            for (FileChannel file : files) {
                file.force(true);
            }
        } finally {
            files.forEach(Closing::quietly);
        }
    }

    /** Writes and syncs a file. The caller must sync the directory. */
    public static void write(Path file, Bytes content) throws IOException {
        writeAll(Map.of(file, content));
    }

    /** Replaces a file atomically. The caller must sync the directory. */
    public static void replace(Path file, Bytes content) throws IOException {
        Path temporary = file.resolveSibling(file.getFileName() + TEMPORARY_SUFFIX);
        write(temporary, content);
        move(temporary, file);
    }

    /** Replaces a file atomically and durably. */
    public static void replaceDurably(Path file, Bytes content) throws IOException {
        replace(file, content);
        syncParent(file);
    }

    /** Like {@link #replaceDurably}, but only the owner can read the file. */
    public static void replacePrivately(Path file, Bytes content) throws IOException {
        Path temporary = file.resolveSibling(file.getFileName() + TEMPORARY_SUFFIX);
        Files.deleteIfExists(temporary);
        Files.createFile(temporary, Directories.PRIVATE_FILE);
        replaceDurably(file, content);
    }

    /** Appends to a file and syncs it. */
    public static void append(Path file, Bytes content) throws IOException {
        try (FileChannel channel = FileChannel.open(
                file, StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.APPEND)) {
            write(channel, content);
            channel.force(true);
        }
    }

    /** Renames a file atomically, replacing the target. */
    public static void move(Path from, Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    /** Like {@link #move}, and syncs both directories. */
    public static void moveDurably(Path from, Path to) throws IOException {
        move(from, to);
        syncParent(to);
        syncParent(from);
    }

    private static void syncParent(Path file) throws IOException {
        Directories.sync(file.toAbsolutePath().resolveSibling(""));
    }

    /** Returns the sorted names in a directory. */
    public static List<String> names(Path directory) throws IOException {
        return list(directory).stream()
                .map(file -> String.valueOf(file.getFileName()))
                .toList();
    }

    /** Returns the sorted entries of a directory. */
    public static List<Path> list(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.sorted().toList();
        }
    }

    /** Deletes a file or a directory with all that it has, if it exists. Links are not followed. */
    public static void deleteTree(Path root) throws IOException {
        if (Files.isDirectory(root, LinkOption.NOFOLLOW_LINKS)) {
            for (Path entry : list(root)) {
                deleteTree(entry);
            }
        }
        Files.deleteIfExists(root);
    }

    private static void write(FileChannel file, Bytes content) throws IOException {
        ByteBuffer buffer = content.asBuffer();
        while (buffer.hasRemaining()) {
            file.write(buffer);
        }
    }
}
