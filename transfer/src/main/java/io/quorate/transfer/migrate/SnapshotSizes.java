package io.quorate.transfer.migrate;

import io.quorate.core.cluster.SizeLimit;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.transfer.key.Item;
import io.quorate.transfer.key.WholeKey;
import io.quorate.transfer.rdb.RdbReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Compares the snapshots of a migration with the size limits of the target, before any key is written (ADR 84). */
final class SnapshotSizes {
    private SnapshotSizes() {}

    /** It reads the snapshots only if a database has a limit. */
    static void check(Route route, List<Path> snapshots, Progress progress) throws IOException, CommandFailedException {
        Map<Integer, SizeLimit> limits =
                snapshots.isEmpty() ? Map.of() : route.limits(route.databases().keySet());
        Map<Integer, Long> sizes = new TreeMap<>();
        for (Path snapshot : limits.isEmpty() ? List.<Path>of() : snapshots) {
            try (InputStream in = Files.newInputStream(snapshot)) {
                new RdbReader(in).copyTo(item -> {
                    if (item instanceof Item.Key(int database, WholeKey whole)) {
                        try (whole) {
                            sizes.merge(database, whole.compactBytes(), Long::sum);
                        }
                    }
                });
            }
        }
        for (Map.Entry<Integer, Long> size : sizes.entrySet()) {
            SizeLimit limit = limits.get(size.getKey());
            if (limit != null && !limit.holds(size.getValue())) {
                String text =
                        ("Warning: database %1$d of Quorate has a size limit of %2$,d bytes, but the keys need %3$d MiB."
                                        + " Raise it with 'quorate database limit %1$d %3$dMiB'.")
                                .formatted(
                                        route.numbering().number(limit.database()),
                                        limit.maxBytes(),
                                        SizeLimit.mebibytesFor(size.getValue()));
                if (limit.policy().mayEvict(true)) {
                    progress.lost(text);
                } else {
                    // The migration waits for room.
                    progress.notes.accept(text);
                }
            }
        }
    }
}
