package io.quorate.server.store;

import io.quorate.api.Bytes;
import io.quorate.server.files.Directories;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Writes files so that a crash leaves the old content or the new. */
public final class DurableFiles {
    /** Ends the name of a file that is not finished. */
    public static final String UNFINISHED = ".new";

    /** Whether the group can read a file is decided by the permissions of its folder. */
    private static final FileAttribute<?> NOT_FOR_OTHERS = Directories.permissions("rw-r-----");

    private DurableFiles() {}

    /** Writes new files, at most a few hundred, and returns when their content is on disk; their names need a sync. */
    public static void writeAll(Map<Path, Bytes> contents) throws IOException {
        List<FileChannel> files = new ArrayList<>();
        try {
            // All are written before the first is synced: one commit of the file system then serves many.
            for (Map.Entry<Path, Bytes> each : contents.entrySet()) {
                FileChannel file = FileChannel.open(
                        each.getKey(),
                        Set.of(
                                StandardOpenOption.CREATE,
                                StandardOpenOption.TRUNCATE_EXISTING,
                                StandardOpenOption.WRITE),
                        NOT_FOR_OTHERS);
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

    /** Replaces the content of a file in one step; the name needs a sync. */
    public static void replace(Path file, Bytes content) throws IOException {
        Path unfinished = file.resolveSibling(file.getFileName() + UNFINISHED);
        writeAll(Map.of(unfinished, content));
        move(unfinished, file);
    }

    /** Appends to a file and returns when that is on disk. */
    public static void append(Path file, Bytes content) throws IOException {
        try (FileChannel channel = FileChannel.open(
                file, StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.APPEND)) {
            write(channel, content);
            channel.force(true);
        }
    }

    /** Moves a file within a file system in one step, and replaces one that is there. */
    public static void move(Path from, Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    /** Makes names that came, went or changed in the folder durable. */
    public static void syncDirectory(Path directory) throws IOException {
        Directories.sync(directory);
    }

    /** The files and folders in a folder, sorted. */
    public static List<Path> list(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.sorted().toList();
        }
    }

    /** Deletes a folder with the files in it, if it is there. */
    public static void deleteDirectory(Path directory) throws IOException {
        if (Files.exists(directory)) {
            for (Path file : list(directory)) {
                Files.delete(file);
            }
            Files.delete(directory);
        }
    }

    private static void write(FileChannel file, Bytes content) throws IOException {
        ByteBuffer buffer = content.asBuffer();
        while (buffer.hasRemaining()) {
            file.write(buffer);
        }
    }
}
