package io.quorate.storage.log.disk;

import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The log's file names, by the kind of file. Other files in the directory are ignored. */
public enum SegmentNames {
    SEGMENT,
    /** A recycled file, named after its last segment ID. Its content is ignored. */
    SPARE,
    /** A file that is still being zero-filled. */
    FILLING;

    private final String prefix = name().toLowerCase(Locale.ROOT);
    private final Pattern numbered = Pattern.compile(prefix + "-(\\d{16})\\.log");

    public String of(long segmentId) {
        return "%s-%016d.log".formatted(prefix, segmentId);
    }

    /** Returns the IDs of the files of this kind, in ascending order. */
    public List<Long> ids(List<String> names) {
        return names.stream()
                .map(numbered::matcher)
                .filter(Matcher::matches)
                .map(match -> Long.parseLong(match.group(1)))
                .sorted()
                .toList();
    }

    /** Returns an ID higher than any in these names. */
    public static long nextSegmentId(List<String> names) {
        return 1 + Stream.of(values()).flatMap(kind -> kind.ids(names).stream()).reduce(0L, Math::max);
    }
}
