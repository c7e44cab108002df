package io.quorate.transfer.load;

import io.quorate.api.Bytes;
import io.quorate.platform.files.DurableFiles;
import io.quorate.transfer.rdb.AppendOnlyFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/**
 * The files that Redis would load.
 *
 * @param files a snapshot, or append-only files in their order
 */
record Dataset(List<Path> files, boolean isAppendOnly) {
    /** A snapshot ends with its checksum, and an append-only file with its latest writes. */
    private static final int DIGESTED_BYTES = 4 << 10;

    /** The auxiliary field {@code ctime}, which follows those that name the server, as a 32-bit integer. */
    private static final Pattern CREATION_TIME = Pattern.compile("(?s)^.{9,128}?\\xfa\\x05ctime\\xc2(.{4})");

    Dataset {
        files = List.copyOf(files);
    }

    static Dataset ofSnapshot(RedisFiles config, Consumer<String> warnings) {
        Path dump = config.snapshot();
        if (!config.appendOnly().orElse(true)) {
            ignored(config, dump).ifPresent(warnings);
        }
        return new Dataset(List.of(dump), false);
    }

    /** Falls back to the snapshot if the manifest lists no file. */
    static Dataset ofAppendOnlyFiles(RedisFiles config, Consumer<String> warnings) throws IOException {
        List<Path> files = appendOnlyFiles(config, warnings);
        return files.isEmpty() ? ofSnapshot(config, warnings) : new Dataset(files, true);
    }

    /** Returns when the server began this snapshot. Unlike the times of the file, that survives a copy. */
    static Optional<Instant> begun(Path snapshot) throws IOException {
        try (InputStream in = Files.newInputStream(snapshot)) {
            byte[] header = in.readNBytes(DIGESTED_BYTES);
            Matcher field = CREATION_TIME.matcher(new String(header, StandardCharsets.ISO_8859_1));
            return field.find()
                    ? Optional.of(Instant.ofEpochSecond(ByteBuffer.wrap(header)
                            .order(ByteOrder.LITTLE_ENDIAN)
                            .getInt(field.start(1))))
                    : Optional.empty();
        }
    }

    /** Whether this file or directory has the data. */
    boolean isIn(Path path) {
        return files.getFirst().startsWith(path);
    }

    /** Unlike {@link Files#exists}, it does not take a file without permission for a missing one. A guard counts as missing. */
    static boolean exists(Path file) throws IOException {
        try {
            return Files.readAttributes(file, BasicFileAttributes.class).isDirectory() || !FoundFiles.isGuard(file);
        } catch (NoSuchFileException missing) {
            return false;
        }
    }

    private static List<Path> appendOnlyFiles(RedisFiles config, Consumer<String> warnings) throws IOException {
        Path single = config.directory().resolve(config.appendFilename());
        Path directory = config.directory().resolve(config.appendDirname());
        Path manifest = config.manifest();
        List<Path> listed = exists(manifest) ? listed(manifest) : List.of();
        if (!exists(single)) {
            if (listed.isEmpty() && exists(directory) && hasData(directory)) {
                throw new LoadException(
                        directory,
                        "it has append-only files, but no " + manifest.getFileName() + " that lists them",
                        "correct appendfilename, restore the manifest, or move the directory away");
            }
            return listed;
        }
        // Redis 7 converts the single file by writing the manifest first, and then moving the file.
        if (listed.isEmpty()
                || (listed.equals(List.of(directory.resolve(config.appendFilename()))) && !exists(listed.getFirst()))) {
            return List.of(single);
        }
        warnings.accept(single + " is ignored, as in Redis 7 and later, because " + manifest + " exists.");
        return listed;
    }

    private static List<Path> listed(Path manifest) throws IOException {
        try {
            return AppendOnlyFiles.listed(manifest);
        } catch (IOException failure) {
            throw failure.getClass() == IOException.class
                    ? new LoadException(manifest, String.valueOf(failure.getMessage()), "correct it or restore it")
                    : failure;
        }
    }

    static boolean hasData(Path directory) throws IOException {
        return DurableFiles.names(directory).stream()
                .filter(name -> name.matches("(?!temp-|" + FoundFiles.GUARD_BASE + ").*\\.(aof|rdb)"))
                .anyMatch(name -> directory.resolve(name).toFile().length() > 0);
    }

    /** Redis saves its snapshot last when it shuts down, so later append-only files have writes that the snapshot lacks. */
    private static Optional<String> ignored(RedisFiles config, Path dump) {
        List<Path> files;
        try {
            files = appendOnlyFiles(config, _ -> {});
        } catch (IOException unusable) {
            return Optional.of("The append-only files in " + config.directory() + " are ignored: appendonly is no.");
        }
        return files.reversed().stream()
                .filter(file -> file.toFile().lastModified() > dump.toFile().lastModified())
                .findFirst()
                .map(file -> file + " is ignored, as in Redis, because appendonly is no. It may have writes that "
                        + dump.getFileName() + " lacks. It is kept, and can be restored.");
    }

    /** Returns a number that changes when Redis writes to the files, but not when they are copied. */
    long digest() throws IOException {
        return digest(files, file -> String.valueOf(file.getFileName()));
    }

    static long digest(List<Path> files, Function<Path, String> name) throws IOException {
        CRC32C crc = new CRC32C();
        for (Path file : files) {
            long size = Files.size(file);
            crc.update(Bytes.utf8(name.apply(file) + " " + size).asBuffer());
            try (InputStream in = Files.newInputStream(file)) {
                in.skipNBytes(Math.max(0, size - DIGESTED_BYTES));
                crc.update(in.readNBytes(DIGESTED_BYTES));
            }
        }
        return crc.getValue();
    }

    @Override
    public String toString() {
        return files.size() == 1
                ? files.getFirst().toString()
                : String.valueOf(files.getFirst().getParent());
    }
}
