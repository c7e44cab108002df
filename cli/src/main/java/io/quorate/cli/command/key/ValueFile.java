package io.quorate.cli.command.key;

import io.quorate.api.Bytes;
import io.quorate.api.Limits;
import io.quorate.api.Problem;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.failure.FileFailure;
import io.quorate.platform.files.Directories;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/** A file that holds a value. The path {@code -} means standard input or output. */
record ValueFile(String path) {
    /** The largest value that a command reads or prints, regardless of the cluster's limit. It is copied a few times. */
    static final int MAX_BYTES =
            Math.clamp(Runtime.getRuntime().maxMemory() / 7, Limits.MAX_LARGE_VALUE_BYTES, Limits.MAX_STRING_BYTES);

    private static final int CHUNK_BYTES = 1 << 16;

    static final String STANDARD_STREAM = "-";

    Bytes read() throws CommandFailedException {
        try (InputStream in = open()) {
            byte[] bytes = in.readNBytes(MAX_BYTES + 1);
            if (bytes.length > MAX_BYTES) {
                throw tooLong(
                        MAX_BYTES,
                        MAX_BYTES < Limits.MAX_STRING_BYTES ? " Raise its heap with QUORATE_JAVA_OPTS=-Xmx." : "");
            }
            return Bytes.wrap(bytes);
        } catch (IOException | InvalidPathException e) {
            throw unreadable(e);
        }
    }

    /** Content that can be read more than once. */
    interface Repeatable {
        InputStream open() throws IOException;
    }

    /** A regular file of any size is reopened for each pass. A pipe is buffered in memory. */
    Repeatable repeatable() throws CommandFailedException {
        try {
            if (!isStandardStream() && Files.isRegularFile(Path.of(path))) {
                return this::open;
            }
            List<byte[]> chunks = chunks();
            return () -> new SequenceInputStream(Collections.enumeration(
                    chunks.stream().map(ByteArrayInputStream::new).toList()));
        } catch (IOException | InvalidPathException e) {
            throw unreadable(e);
        }
    }

    private List<byte[]> chunks() throws IOException, CommandFailedException {
        long maxBytes =
                Math.min(Limits.MAX_LARGE_VALUE_BYTES, Runtime.getRuntime().maxMemory() / 3);
        List<byte[]> chunks = new ArrayList<>();
        long bytes = 0;
        try (InputStream in = open()) {
            for (byte[] chunk = in.readNBytes(CHUNK_BYTES); chunk.length > 0; chunk = in.readNBytes(CHUNK_BYTES)) {
                bytes += chunk.length;
                if (bytes > maxBytes) {
                    throw tooLong(
                            maxBytes,
                            " Nothing was sent. Save the input to a file and pass its name; a file may"
                                    + " have any size.");
                }
                chunks.add(chunk);
            }
        }
        return chunks;
    }

    private InputStream open() throws IOException {
        return isStandardStream() ? System.in : Files.newInputStream(Path.of(path));
    }

    private CommandFailedException tooLong(long maxBytes, String advice) {
        return new CommandFailedException(
                Problem.VALUE_TOO_LARGE.exitCode(),
                displayName("standard input") + " exceeds this command's limit of " + maxBytes + " bytes." + advice);
    }

    private CommandFailedException unreadable(Exception e) {
        return CommandFailedException.usage(displayName("standard input") + " cannot be read: " + reason(e));
    }

    /** Replaces the content of the file with exactly these bytes. */
    void write(Bytes bytes) throws CommandFailedException {
        try {
            if (isStandardStream()) {
                System.out.write(bytes.toArray());
                System.out.flush();
            } else {
                Set<StandardOpenOption> options = Set.of(
                        StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE);
                try (OutputStream out = Channels.newOutputStream(
                        Files.newByteChannel(Path.of(path), options, Directories.PRIVATE_FILE))) {
                    out.write(bytes.toArray());
                }
            }
        } catch (IOException | InvalidPathException e) {
            throw new CommandFailedException(displayName("standard output") + " cannot be written: " + reason(e));
        }
    }

    boolean isStandardStream() {
        return path.equals(STANDARD_STREAM);
    }

    private String displayName(String standard) {
        return isStandardStream() ? "The " + standard : path;
    }

    private static String reason(Exception e) {
        return FileFailure.reason(e) + ".";
    }
}
