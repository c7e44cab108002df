package io.quorate.transfer.load;

import io.quorate.api.Bytes;
import io.quorate.platform.files.Directories;
import io.quorate.platform.files.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/**
 * The file {@code redis-files} in a node's data directory. It exists from the start of a load until the files have
 * been moved aside.
 *
 * @param isComplete whether the load has ended, so that clients may have written since
 * @param digest see {@link Dataset#digest}
 */
record LoadStateV1(boolean isComplete, long digest) {
    static final String NAME = "redis-files";

    private static final Pattern FORMAT =
            Pattern.compile("format=1\ncomplete=(true|false)\ndigest=([0-9a-f]{1,8})\nchecksum=.*\n");

    static Optional<LoadStateV1> read(Path directory) throws IOException {
        Path file = directory.resolve(NAME);
        if (Files.notExists(file)) {
            return Optional.empty();
        }
        String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
        Matcher lines = FORMAT.matcher(text);
        if (lines.matches()) {
            var state = new LoadStateV1(Boolean.parseBoolean(lines.group(1)), Long.parseLong(lines.group(2), 16));
            if (state.encode().equals(text)) {
                return Optional.of(state);
            }
        }
        throw new LoadException("File " + file + " is corrupt, or from a later release. If the node has ever served"
                + " clients, delete that file. Otherwise remove 'node', 'controller' and 'worker' too.");
    }

    /** Replaces the file atomically and durably. */
    void write(Path directory) throws IOException {
        DurableFiles.replace(directory.resolve(NAME), Bytes.utf8(encode()));
        Directories.sync(directory);
    }

    static void delete(Path directory) throws IOException {
        if (Files.deleteIfExists(directory.resolve(NAME))) {
            Directories.sync(directory);
        }
    }

    private String encode() {
        String lines = "format=1\ncomplete=" + isComplete + "\ndigest=" + Long.toHexString(digest) + "\n";
        CRC32C crc = new CRC32C();
        crc.update(lines.getBytes(StandardCharsets.UTF_8));
        return lines + "checksum=" + Long.toHexString(crc.getValue()) + "\n";
    }
}
