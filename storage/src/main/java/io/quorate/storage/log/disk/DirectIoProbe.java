package io.quorate.storage.log.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.stream.Stream;

/** Tests whether a file system supports direct I/O. */
final class DirectIoProbe {
    private static final String NAME = "direct-probe.tmp";

    /**
     * The {@code O_DIRECT} option. It is not part of Java SE, so it is looked up by name: a runtime without the module
     * jdk.unsupported falls back to buffered I/O.
     */
    private static final Optional<OpenOption> DIRECT = find();

    private DirectIoProbe() {}

    /** Returns the direct I/O option if it works in this directory. */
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
