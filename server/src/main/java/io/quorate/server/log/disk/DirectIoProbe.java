package io.quorate.server.log.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds out by trying whether a file system takes aligned writes that go around the page cache. */
final class DirectIoProbe {
    private static final String NAME = "direct-probe.tmp";

    /**
     * The option that makes a file's reads and writes go around the page cache. It is the JDK's own and not part of Java
     * SE, so it is looked up by name: a runtime without the module jdk.unsupported still works, through the cache.
     */
    private static final Optional<OpenOption> DIRECT = find();

    private DirectIoProbe() {}

    /** The option to open the log's files with, if it works in this folder. */
    static Optional<OpenOption> workingIn(Path directory) throws IOException {
        return DIRECT.isPresent() && works(directory, DIRECT.get()) ? DIRECT : Optional.empty();
    }

    private static boolean works(Path directory, OpenOption direct) throws IOException {
        Path file = directory.resolve(NAME);
        try {
            ByteBuffer page = SegmentFile.buffer(SegmentFile.ALIGNMENT_BYTES);
            try (FileChannel channel = FileChannel.open(
                    file,
                    StandardOpenOption.CREATE,
                    StandardOpenOption.READ,
                    StandardOpenOption.WRITE,
                    StandardOpenOption.DSYNC,
                    direct)) {
                return channel.write(page, SegmentFile.ALIGNMENT_BYTES) == SegmentFile.ALIGNMENT_BYTES
                        && channel.read(page.clear(), SegmentFile.ALIGNMENT_BYTES) == SegmentFile.ALIGNMENT_BYTES;
            }
        } catch (IOException | UnsupportedOperationException unsupported) {
            return false;
        } finally {
            Files.deleteIfExists(file);
        }
    }

    private static Optional<OpenOption> find() {
        try {
            Object[] options =
                    Class.forName("com.sun.nio.file.ExtendedOpenOption").getEnumConstants();
            return Stream.ofNullable(options)
                    .flatMap(Stream::of)
                    .filter(option -> option.toString().equals("DIRECT"))
                    .filter(OpenOption.class::isInstance)
                    .map(OpenOption.class::cast)
                    .findFirst();
        } catch (ClassNotFoundException absent) {
            return Optional.empty();
        }
    }
}
