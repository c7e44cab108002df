package io.quorate.cli.snapshot;

import io.quorate.api.Bytes;
import io.quorate.cli.load.RedisFiles;
import io.quorate.redis.rdb.RdbFormat;
import io.quorate.server.files.Directories;
import io.quorate.server.files.DurableFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** What a Redis that is started in the node's directory again needs, apart from the snapshot. */
record RedisDirectory(RedisFiles files) {
    /** Redis prints the line of a manifest that it cannot parse. A start of the node recognizes the first four words. */
    private static final String GUARD = "Quorate has the data of this directory, and writes no append-only file."
            + " Start Redis with --appendonly no on a snapshot (docs/redis-files.md).\n";

    private static final int HEADER_BYTES = 256;
    private static final int MAX_FORMER_FILES = 100;

    /** Returns the files that the node has loaded and moved aside. */
    private List<Path> formerFiles() throws IOException {
        List<Path> moved = DurableFiles.list(files.directory()).stream()
                .filter(each -> String.valueOf(each.getFileName()).startsWith("redis-files-"))
                .toList();
        if (moved.isEmpty()) {
            return List.of();
        }
        try (Stream<Path> all = Files.walk(moved.getLast(), 2)) {
            return all.filter(Files::isRegularFile).limit(MAX_FORMER_FILES).toList();
        }
    }

    boolean wasTakenOver() throws IOException {
        return !formerFiles().isEmpty();
    }

    /** Redis and Valkey store the TTLs of fields differently, so a snapshot is for the server that was replaced. */
    RdbFormat format() throws IOException {
        for (Path file : formerFiles()) {
            try (InputStream in = Files.newInputStream(file)) {
                String header = new String(in.readNBytes(HEADER_BYTES), StandardCharsets.ISO_8859_1);
                if (header.matches("(?s)REDIS.*redis-ver.*") && !header.contains("valkey-ver")) {
                    return RdbFormat.REDIS_7_4;
                }
            }
        }
        return RdbFormat.VALKEY_9;
    }

    /**
     * With {@code appendonly yes}, Redis ignores a snapshot, and starts empty unless it finds append-only files. So it gets
     * some that it refuses: a manifest for Redis 7 and later, and the file of earlier releases.
     */
    void guardAppendOnlyFiles() throws IOException {
        boolean hadAppendOnly = formerFiles().stream()
                .anyMatch(file -> String.valueOf(file.getFileName()).startsWith(files.appendFilename()));
        if (!files.appendOnly().orElse(hadAppendOnly)) {
            return;
        }
        Path directory = Files.createDirectories(files.directory().resolve(files.appendDirname()));
        for (Path file : List.of(
                directory.resolve(files.appendFilename() + ".manifest"),
                files.directory().resolve(files.appendFilename()))) {
            if (Files.notExists(file)) {
                DurableFiles.replace(file, Bytes.utf8(GUARD));
                Directories.sync(file.resolveSibling(""));
            }
        }
    }
}
