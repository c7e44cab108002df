package io.quorate.transfer.load;

import io.quorate.api.Bytes;
import io.quorate.platform.files.Directories;
import io.quorate.platform.files.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/**
 * The file {@code snapshot-state} in a node's data directory. Release 0.6.0 ignores it.
 *
 * @param generation counts the writes of this file
 * @param isStopped whether the node has shut down gracefully since its last start
 * @param owner see {@link RedisFiles#owner}
 * @param home the identity of the data directory, which changes when that is copied
 * @param lockChanged changes with a recursive {@code chown} or {@code chmod} of the data directory
 * @param snapshots the file that the node has written; two while one replaces the other
 */
record SnapshotStateV1(
        long generation, boolean isStopped, String owner, String home, String lockChanged, List<Written> snapshots) {
    static final String NAME = "snapshot-state";

    private static final Pattern FORMAT = Pattern.compile(
            "format=1\ngeneration=(\\d{1,18})\nstopped=(true|false)\nowner=(.*)\nhome=(.*)\nlock=(.*)\n((?:snapshot=.*\n){0,2})checksum=.*\n");
    private static final Pattern SNAPSHOT = Pattern.compile("snapshot=([0-9a-f]{1,8}) (\\S+) (\\S+) (\\S+) (\\S+)");

    /** @param digest see {@link Dataset#digest} */
    record Written(long digest, FileStamp stamp) {}

    SnapshotStateV1 {
        snapshots = List.copyOf(snapshots);
    }

    /** Returns empty if the file is missing or unreadable. No snapshot then counts as the node's, which is safe. */
    static Optional<SnapshotStateV1> read(Path directory) throws IOException {
        Path file = directory.resolve(NAME);
        String text = Files.exists(file) ? new String(Files.readAllBytes(file), StandardCharsets.UTF_8) : "";
        return Optional.of(FORMAT.matcher(text))
                .filter(Matcher::matches)
                .map(lines -> new SnapshotStateV1(
                        Long.parseLong(lines.group(1)),
                        Boolean.parseBoolean(lines.group(2)),
                        lines.group(3),
                        lines.group(4),
                        lines.group(5),
                        SNAPSHOT.matcher(lines.group(6))
                                .results()
                                .map(line -> new Written(
                                        Long.parseLong(line.group(1), 16),
                                        new FileStamp(line.group(2), line.group(3), line.group(4), line.group(5))))
                                .toList()))
                .filter(state -> state.encode().equals(text));
    }

    /** Replaces the file atomically and durably. */
    void write(Path directory) throws IOException {
        DurableFiles.replace(directory.resolve(NAME), Bytes.utf8(encode()));
        Directories.sync(directory);
    }

    private String encode() {
        StringBuilder lines = new StringBuilder("format=1\ngeneration=" + generation + "\nstopped=" + isStopped
                + "\nowner=" + owner + "\nhome=" + home + "\nlock=" + lockChanged + "\n");
        for (Written each : snapshots) {
            FileStamp stamp = each.stamp();
            lines.append(String.join(
                    " ",
                    "snapshot=" + Long.toHexString(each.digest()),
                    stamp.identity(),
                    stamp.modified(),
                    stamp.changed(),
                    stamp.access() + "\n"));
        }
        CRC32C crc = new CRC32C();
        crc.update(lines.toString().getBytes(StandardCharsets.UTF_8));
        return lines + "checksum=" + Long.toHexString(crc.getValue()) + "\n";
    }
}
