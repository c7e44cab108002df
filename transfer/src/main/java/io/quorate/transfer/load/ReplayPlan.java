package io.quorate.transfer.load;

import io.quorate.api.Limits;
import io.quorate.core.key.Database;
import io.quorate.core.redis.Arguments;
import io.quorate.platform.heap.HeapLimits;
import io.quorate.transfer.rdb.AppendOnlyFiles.LaterWrites;
import io.quorate.transfer.rdb.RdbReader;
import io.quorate.transfer.redis.RespReader;
import java.io.IOException;
import java.io.InputStream;
import java.net.ProtocolException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * What has to be known about a {@link Dataset} before its first key is written.
 *
 * @param databases for each database, the number that it has after the last SWAPDB. Its keys are loaded there at once.
 * @param expiry knows the keys that the commands use
 */
record ReplayPlan(List<Part> parts, List<Integer> databases, PostponedExpiry expiry) {
    /** The memory of one command: the largest value that the heap allows, and its other arguments. */
    private static final long MAX_COMMAND_BYTES = Math.min(
            Integer.MAX_VALUE,
            Math.max(HeapLimits.AFFORDABLE_VALUE_BYTES, Runtime.getRuntime().maxMemory() / 8)
                    + 2L * Limits.MAX_VALUE_BYTES);

    /**
     * A file, which may begin with a snapshot.
     *
     * @param start where its commands begin; 0 without a snapshot
     * @param end where its last complete command or transaction ends
     */
    record Part(Path file, long start, long end) {
        /** Passes on its commands, and returns the end of the last complete one, or of an annotation after it. */
        long forEachCommand(CommandHandler handler) throws IOException {
            try (FileChannel channel = FileChannel.open(file)) {
                RespReader reader = new RespReader(channel::read, start);
                for (Optional<Arguments> next = next(reader); next.isPresent(); next = next(reader)) {
                    handler.accept(next.get(), reader.position());
                }
                return reader.position();
            }
        }

        private Optional<Arguments> next(RespReader reader) throws IOException {
            try {
                return reader.command(end, MAX_COMMAND_BYTES, true);
            } catch (RespReader.TooLargeException e) {
                throw new LoadException(
                        file,
                        "the command at byte " + reader.position() + " needs more than " + MAX_COMMAND_BYTES
                                + " bytes of memory",
                        "raise the heap (QUORATE_JAVA_OPTS=-Xmx), or " + LoadException.REWRITE);
            } catch (ProtocolException e) {
                throw new LoadException(
                        file,
                        "the command at byte " + reader.position() + " is corrupt",
                        "restore the file, or keep a copy and cut off the rest with 'redis-check-aof --fix'");
            }
        }
    }

    interface CommandHandler {
        /** @param end the offset after the command */
        void accept(Arguments command, long end) throws IOException;
    }

    /** Reads all commands, and so also verifies them. */
    static ReplayPlan of(Dataset dataset, boolean loadsTruncated, Consumer<String> warnings) throws IOException {
        Scan scan = new Scan();
        List<Part> parts = new ArrayList<>();
        for (Path file : dataset.files()) {
            long size = Files.size(file);
            // Redis appends no commands to such a base.
            boolean isSnapshot =
                    !dataset.isAppendOnly() || (file.toString().endsWith(".base.rdb") && hasPreamble(file));
            Part part = isSnapshot ? new Part(file, size, size) : scan.read(file, size);
            if (size == 0 && !dataset.isAppendOnly()) {
                throw corruptSnapshot(file, new IOException("it is empty"));
            }
            if (part.end() < size) {
                String cause = "its last " + (size - part.end()) + " bytes are an incomplete command or transaction";
                if (parts.size() < dataset.files().size() - 1) {
                    throw new LoadException(file, cause + ", but it is not the last file", "restore the file");
                } else if (!loadsTruncated) {
                    throw new LoadException(file, cause, "set aof-load-truncated yes, which leaves them out");
                }
                warnings.accept(file + " is truncated: " + cause + ", which is left out, as in Redis.");
            }
            parts.add(part);
        }
        return new ReplayPlan(
                parts,
                IntStream.range(0, Database.COUNT)
                        .mapToObj(scan.origins::indexOf)
                        .toList(),
                scan.expiry);
    }

    long bytes() {
        return parts.stream().mapToLong(Part::end).sum();
    }

    /** Valkey's compressed files begin with VCS, and must not pass for commands that a repair could cut off. */
    static boolean hasPreamble(Path appendOnlyFile) throws IOException {
        try (InputStream in = Files.newInputStream(appendOnlyFile)) {
            return new String(in.readNBytes(5), StandardCharsets.ISO_8859_1).matches("(?s)REDIS|VALKE|VCS.*");
        }
    }

    /** Reads the header of a snapshot. */
    static RdbReader open(Path file, InputStream in, Path spoolDirectory) throws IOException {
        try {
            return new RdbReader(in, LaterWrites.IGNORED, spoolDirectory);
        } catch (IOException failure) {
            throw corruptSnapshot(file, failure);
        }
    }

    /** Keeps the failures of the file system, which have their own remedies. */
    static IOException corruptSnapshot(Path file, IOException failure) {
        return failure.getClass() == IOException.class
                ? new LoadException(
                        file, String.valueOf(failure.getMessage()), "check it with redis-check-rdb, or restore it")
                : failure;
    }

    /** Returns the number of a database, if a cluster has it. */
    static int database(Path file, Object number) throws LoadException {
        String text = number.toString();
        if (!text.matches("\\d{1,3}") || Integer.parseInt(text) >= Database.COUNT) {
            throw new LoadException(
                    file,
                    "it uses database " + text + ", but the highest is " + (Database.COUNT - 1),
                    "start Redis on these files, move the keys with SWAPDB, and run SAVE and BGREWRITEAOF");
        }
        return Integer.parseInt(text);
    }

    private static final class Scan {
        /** For each database, the number that its keys had at the beginning. */
        List<Integer> origins = IntStream.range(0, Database.COUNT).boxed().toList();

        final PostponedExpiry expiry = new PostponedExpiry();

        /** The same, with the swaps of a transaction that may remain incomplete. */
        private List<Integer> swapped = origins;

        private boolean isInTransaction;
        private long committed;

        Part read(Path file, long size) throws IOException {
            long start = snapshotBytes(file);
            committed = start;
            long end = new Part(file, start, size).forEachCommand((command, offset) -> {
                String name = command.keyword(0);
                expiry.expect(name, command);
                if (name.equals("SWAPDB") && command.count() == 3) {
                    swapped = new ArrayList<>(swapped);
                    Collections.swap(swapped, database(file, command.at(1)), database(file, command.at(2)));
                }
                isInTransaction = name.equals("MULTI") || (isInTransaction && !name.equals("EXEC"));
                if (!isInTransaction) {
                    origins = swapped;
                    committed = offset;
                }
            });
            return new Part(file, start, isInTransaction ? committed : end);
        }

        private static long snapshotBytes(Path file) throws IOException {
            if (!hasPreamble(file)) {
                return 0;
            }
            try (InputStream in = Files.newInputStream(file)) {
                return RdbReader.verify(in, LaterWrites.IGNORED);
            } catch (IOException failure) {
                throw corruptSnapshot(file, failure);
            }
        }
    }
}
