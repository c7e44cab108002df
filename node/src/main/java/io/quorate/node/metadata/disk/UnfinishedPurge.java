package io.quorate.node.metadata.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Completes an interrupted purge of log segments that a snapshot covers.
 *
 * <p>Ratis deletes them from last to first and rejects a log with a gap. Segments before a gap that the snapshot covers
 * are therefore left over from an interrupted purge.
 */
public final class UnfinishedPurge {
    private static final Pattern CLOSED = Pattern.compile("log_(\\d+)-(\\d+)");
    private static final Pattern OPEN = Pattern.compile("log_inprogress_(\\d+)");

    private UnfinishedPurge() {}

    private record Segment(Path file, long first, long last) {
        static Optional<Segment> of(Path file) {
            String name = String.valueOf(file.getFileName());
            Matcher closed = CLOSED.matcher(name);
            Matcher open = OPEN.matcher(name);
            if (closed.matches()) {
                return Optional.of(new Segment(file, Long.parseLong(closed.group(1)), Long.parseLong(closed.group(2))));
            }
            return open.matches()
                    ? Optional.of(new Segment(file, Long.parseLong(open.group(1)), Long.MAX_VALUE))
                    : Optional.empty();
        }
    }

    /** {@code storage} need not exist. */
    public static void finish(Path storage) throws IOException {
        if (!Files.isDirectory(storage)) {
            return;
        }
        try (Stream<Path> walk = Files.walk(storage, 3)) {
            List<Path> files = walk.toList();
            List<Segment> segments = files.stream()
                    .flatMap(file -> Segment.of(file).stream())
                    .sorted(Comparator.comparingLong(Segment::first))
                    .toList();
            for (Segment obsolete : segments.subList(0, afterGap(segments, newestSnapshot(files)))) {
                Files.delete(obsolete.file());
            }
        }
    }

    private static long newestSnapshot(List<Path> files) {
        return SnapshotFiles.byIndex(files).keySet().stream().reduce(-1L, Math::max);
    }

    /** Returns the position of the first segment after the last gap that the snapshot covers, or 0. */
    private static int afterGap(List<Segment> segments, long snapshot) {
        for (int i = segments.size() - 1; i > 0; i--) {
            long first = segments.get(i).first();
            if (segments.get(i - 1).last() < first - 1 && first <= snapshot + 1) {
                return i;
            }
        }
        return 0;
    }
}
