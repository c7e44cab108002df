package io.quorate.server.log.disk;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The names of a log's files. Any other file in the folder is left alone. */
public final class SegmentNames {
    private static final Pattern NUMBERED = Pattern.compile("(segment|spare|filling)-(\\d{16})\\.log");

    private SegmentNames() {}

    /** The name of a segment of the log in a use of its file. */
    public static String segment(long segmentId) {
        return numbered("segment", segmentId);
    }

    /** The name of a file that is out of use, after its last use; its content does not count. */
    public static String spare(long segmentId) {
        return numbered("spare", segmentId);
    }

    /** The name of a file that is still being filled. */
    public static String filling(long segmentId) {
        return numbered("filling", segmentId);
    }

    /** The uses of all names of one kind, ascending. */
    public static List<Long> segments(List<String> names) {
        return ids("segment", names);
    }

    public static List<Long> spares(List<String> names) {
        return ids("spare", names);
    }

    public static List<Long> fillings(List<String> names) {
        return ids("filling", names);
    }

    /** A use number greater than every one that a name speaks of. */
    public static long nextSegmentId(List<String> names) {
        return 1
                + names.stream()
                        .map(NUMBERED::matcher)
                        .filter(Matcher::matches)
                        .mapToLong(SegmentNames::segmentId)
                        .max()
                        .orElse(0);
    }

    private static List<Long> ids(String kind, List<String> names) {
        return names.stream()
                .map(NUMBERED::matcher)
                .filter(match -> match.matches() && match.group(1).equals(kind))
                .map(SegmentNames::segmentId)
                .sorted()
                .toList();
    }

    private static long segmentId(Matcher match) {
        return Long.parseLong(match.group(2));
    }

    private static String numbered(String kind, long segmentId) {
        return "%s-%016d.log".formatted(kind, segmentId);
    }
}
