package io.quorate.node.snapshot;

import io.quorate.api.Bytes;
import io.quorate.platform.files.DurableFiles;
import io.quorate.redis.rdb.RdbFormat;
import io.quorate.transfer.load.FoundFiles;
import io.quorate.transfer.load.RedisFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;

/** What a Redis that is started in the node's directory again needs, apart from the snapshot. */
record RedisDirectory(RedisFiles files) {
    /** Redis prints the line of a manifest that it cannot parse. */
    private static final String REFUSAL =
            FoundFiles.GUARD + " of this directory, and Redis would start on old data or none."
                    + " Start Quorate, and stop it with SHUTDOWN SAVE (docs/backup.md#rdb-snapshots).\n";

    /** A shutdown copies no larger snapshot. */
    private static final long MAX_COPY_BYTES = 256 << 20;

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
     * Makes a Redis refuse to start here, as its files would be outdated or missing. From release 7 on, it reads the manifest
     * whatever {@code appendonly} says. Earlier releases read their single file only with {@code yes}.
     *
     * @param hasSnapshot whether the node has written a snapshot, or is about to
     */
    void refuseRedis(boolean hasSnapshot) throws IOException {
        if (files.hasGuard() || usedAppendOnlyFiles() || ((hasSnapshot || wasTakenOver()) && !isShared())) {
            guard(files.directory().resolve(files.appendFilename()), REFUSAL);
            guard(files.manifest(), REFUSAL);
        }
        if (files.hasGuard()) {
            Files.deleteIfExists(files.guardBase());
        }
    }

    /** Lets Redis start on a snapshot that has all data. With {@code appendonly yes}, it loads only what a manifest lists. */
    void admitRedis(Path snapshot) throws IOException {
        // A base file can only be one that somebody has put back while the node ran.
        if (!files.hasGuard() || files.hasGuardBase()) {
            return;
        }
        if (Files.size(snapshot) <= MAX_COPY_BYTES) {
            Path base = Files.copy(snapshot, files.guardBase(), StandardCopyOption.REPLACE_EXISTING);
            try (FileChannel copy = FileChannel.open(base)) {
                copy.force(true);
            }
            guard(files.manifest(), "# " + FoundFiles.GUARD + "\n" + files.guardBaseLine());
        } else if (usedAppendOnlyFiles()) {
            guard(
                    files.manifest(),
                    FoundFiles.GUARD + " in " + files.dbFilename()
                            + ". Delete this file, and start Redis with --appendonly no (docs/backup.md#rdb-snapshots).\n");
        } else {
            Files.delete(files.manifest());
        }
    }

    private boolean usedAppendOnlyFiles() throws IOException {
        return files.appendOnly()
                .orElse(formerFiles().stream()
                        .anyMatch(file -> String.valueOf(file.getFileName()).startsWith(files.appendFilename())));
    }

    /** Whether another server may have the same manifest, and must still start. */
    private boolean isShared() throws IOException {
        return FoundFiles.isShared(files)
                || DurableFiles.names(files.directory()).stream()
                        .anyMatch(name -> name.endsWith(".rdb") && !name.equals(files.dbFilename()));
    }

    /** Never replaces a file of Redis. */
    private static void guard(Path file, String text) throws IOException {
        if (Files.notExists(file) || FoundFiles.isGuard(file)) {
            Files.createDirectories(file.resolveSibling(""));
            DurableFiles.replaceDurably(file, Bytes.utf8(text));
        }
    }
}
