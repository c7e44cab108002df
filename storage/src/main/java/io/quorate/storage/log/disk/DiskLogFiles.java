package io.quorate.storage.log.disk;

import io.quorate.platform.files.Directories;
import io.quorate.platform.files.DurableFiles;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The log directory on a real file system. */
public record DiskLogFiles(Path directory, FileStore store, Optional<OpenOption> direct, boolean synchronousWrites)
        implements LogFiles {
    /** Creates the directory if necessary and probes it for direct I/O. */
    public static DiskLogFiles in(Path directory, DirectWrites writes) throws IOException {
        return in(directory, writes, System.getProperty("os.name"));
    }

    /**
     * An {@code O_DSYNC} write flushes the drive cache only on Linux. macOS requires {@code F_FULLFSYNC}, which the JDK
     * issues in {@link FileChannel#force}, so all other systems use that call.
     */
    static DiskLogFiles in(Path directory, DirectWrites writes, String operatingSystem) throws IOException {
        Path absolute = Directories.create(directory.toAbsolutePath());
        Optional<OpenOption> direct = switch (writes) {
            case NEVER -> Optional.empty();
            case WHEN_POSSIBLE -> DirectIoProbe.workingIn(absolute);
        };
        return new DiskLogFiles(
                absolute, Files.getFileStore(absolute), direct, direct.isPresent() && operatingSystem.equals("Linux"));
    }

    boolean isDirect() {
        return direct.isPresent();
    }

    @Override
    public List<String> names() throws IOException {
        return DurableFiles.names(directory);
    }

    @Override
    public SegmentFile open(String name) throws IOException {
        Set<OpenOption> options = new HashSet<>(Set.of(StandardOpenOption.READ, StandardOpenOption.WRITE));
        if (synchronousWrites) {
            options.add(StandardOpenOption.DSYNC);
        }
        return new DiskSegmentFile(channel(name, options), synchronousWrites);
    }

    /** Opens without {@code O_DSYNC}, so that zero-filling needs only one sync at the end. */
    @Override
    public SegmentFile create(String name) throws IOException {
        Files.deleteIfExists(directory.resolve(name));
        return new DiskSegmentFile(
                channel(name, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)), false);
    }

    /** Reads the pages in advance, so that their first use does not wait for the disk. */
    @Override
    public ByteBuffer map(String name) throws IOException {
        try (FileChannel channel =
                FileChannel.open(directory.resolve(name), StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            return channel.map(FileChannel.MapMode.READ_WRITE, 0, channel.size())
                    .load();
        }
    }

    @Override
    public void rename(String name, String newName) throws IOException {
        Files.move(directory.resolve(name), directory.resolve(newName), StandardCopyOption.ATOMIC_MOVE);
    }

    @Override
    public void delete(String name) throws IOException {
        Files.deleteIfExists(directory.resolve(name));
    }

    @Override
    public void sync() throws IOException {
        Directories.sync(directory);
    }

    @Override
    public long freeBytes() {
        try {
            return store.getUsableSpace();
        } catch (IOException e) {
            return -1;
        }
    }

    private FileChannel channel(String name, Set<OpenOption> options) throws IOException {
        Set<OpenOption> all = new HashSet<>(options);
        direct.ifPresent(all::add);
        return FileChannel.open(directory.resolve(name), all);
    }

    /** {@code syncsEachWrite} is true if the channel was opened with {@code O_DSYNC}. */
    private record DiskSegmentFile(FileChannel channel, boolean syncsEachWrite) implements SegmentFile {
        @Override
        public long sizeBytes() throws IOException {
            return channel.size();
        }

        @Override
        public void read(ByteBuffer target, long position) throws IOException {
            long at = position;
            while (target.hasRemaining()) {
                int count = channel.read(target, at);
                if (count <= 0) {
                    throw new EOFException("the file ends at byte " + at);
                }
                at += count;
            }
        }

        @Override
        public void write(ByteBuffer source, long position) throws IOException {
            long at = position;
            while (source.hasRemaining()) {
                at += channel.write(source, at);
            }
        }

        @Override
        public void sync() throws IOException {
            channel.force(false);
        }

        @Override
        public void close() throws IOException {
            channel.close();
        }
    }
}
