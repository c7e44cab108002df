package io.quorate.storage.log.disk;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The log's file names. Other files in the directory are ignored. */
public final class SegmentNames {
    private static final Pattern NUMBERED = Pattern.compile("(segment|spare|filling)-(\\d{16})\\.log");

    private SegmentNames() {}

    public static String segment(long segmentId) {
        return numbered("segment", segmentId);
    }

    /** A recycled file, named after its last segment ID. Its content is ignored. */
    public static String spare(long segmentId) {
        return numbered("spare", segmentId);
    }

    /** A file that is still being zero-filled. */
    public static String filling(long segmentId) {
        return numbered("filling", segmentId);
    }

    /** Returns the IDs of the segment files, in ascending order. */
    public static List<Long> segments(List<String> names) {
        return ids("segment", names);
    }

    public static List<Long> spares(List<String> names) {
        return ids("spare", names);
    }

    public static List<Long> fillings(List<String> names) {
        return ids("filling", names);
    }

    /** Returns an ID higher than any in these names. */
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
