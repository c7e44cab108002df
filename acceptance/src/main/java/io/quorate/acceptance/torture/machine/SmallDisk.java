package io.quorate.acceptance.torture.machine;

import io.quorate.acceptance.harness.SystemCommand;
import io.quorate.acceptance.harness.Unchecked;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** A small tmpfs that holds one worker's data and can be filled up. */
public record SmallDisk(Path directory) implements AutoCloseable {
    private static final int SIZE_MIB = 384;
    private static final int CHUNK_BYTES = 1 << 20;

    /** Mounts the file system, or throws {@link IllegalStateException}. */
    public static SmallDisk mount(RunTag tag, Path directory) {
        SystemCommand.requireRoot("mounting a small file system", "mount");
        Unchecked.io(() -> Files.createDirectories(directory));
        SystemCommand.runOrThrow(
                "mount", "-t", "tmpfs", "-o", "mode=700,size=" + SIZE_MIB + "m", tag.text(), directory.toString());
        return new SmallDisk(directory);
    }

    /** Fills the disk once, until at most {@code leftBytes} are free. */
    public void fill(long leftBytes) {
        ByteBuffer zeros = ByteBuffer.allocate(CHUNK_BYTES);
        try (FileChannel out = FileChannel.open(ballast(), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            out.position(out.size());
            for (int i = 0; i < SIZE_MIB; i++) {
                long freeBytes = directory.toFile().getUsableSpace();
                if (freeBytes <= leftBytes) {
                    return;
                }
                out.write(zeros.clear().limit((int) Math.min(CHUNK_BYTES, freeBytes - leftBytes)));
            }
        } catch (IOException full) {
            // A full disk is the intended result.
        }
    }

    /** Frees the space used by {@link #fill}. */
    public void free() {
        Unchecked.io(() -> Files.deleteIfExists(ballast()));
    }

    private Path ballast() {
        return directory.resolve("ballast");
    }

    @Override
    public void close() {
        SystemCommand.run("umount", "-l", directory.toString());
    }
}
