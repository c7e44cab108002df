package io.quorate.http.message;

import io.quorate.api.Condition;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.api.ValueForm;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** ETag, If-Match and If-None-Match. */
public final class EntityTags {
    private static final String ANY = "*";
    private static final String WEAK = "W/";

    private EntityTags() {}

    /**
     * Returns the ETag of a record: the revision for the stored form, and the revision with a leading zero for the
     * other form. Caches thus keep the two representations apart, while both tags parse to the same revision.
     */
    public static String of(Record record, ValueForm form) {
        return (form == record.value().form() ? "\"" : "\"0") + record.revision() + '"';
    }

    public static String of(Revision revision) {
        return "\"" + revision + '"';
    }

    /** Whether the header contains the tag or {@code *}, using weak comparison. */
    public static boolean match(Optional<String> header, String etag) {
        return header.filter(list -> tags(list).stream()
                        .anyMatch(tag -> tag.equals(ANY) || tag.equals(etag) || tag.equals(WEAK + etag)))
                .isPresent();
    }

    public static Condition required(Optional<String> header) {
        return header.map(EntityTags::required).orElse(Condition.ALWAYS);
    }

    /** Returns the condition for If-Match. Weak tags and foreign tags never match. */
    public static Condition required(String header) {
        List<String> tags = tags(header);
        return tags.contains(ANY)
                ? new Condition.Exists()
                : new Condition.AnyOf(revisions(validated(tags, "If-Match").stream()));
    }

    /** Returns the condition for If-None-Match on a write. */
    public static Condition excluded(String header) {
        List<String> tags = tags(header);
        return tags.contains(ANY)
                ? new Condition.Absent()
                : new Condition.NoneOf(revisions(validated(tags, "If-None-Match").stream()
                        .map(tag -> tag.startsWith(WEAK) ? tag.substring(WEAK.length()) : tag)));
    }

    private static List<String> validated(List<String> tags, String header) {
        if (tags.isEmpty() || !tags.stream().allMatch(tag -> tag.matches("(W/)?\"[^\"]*\""))) {
            throw ProblemException.badRequest(header + " must be * or a list of double-quoted ETag values.");
        }
        if (tags.size() > Condition.MAX_REVISIONS) {
            throw ProblemException.badRequest(header + " lists more than " + Condition.MAX_REVISIONS + " tags.");
        }
        return tags;
    }

    private static List<Revision> revisions(Stream<String> tags) {
        return tags.map(EntityTags::strong).flatMap(Optional::stream).toList();
    }

    private static Optional<Revision> strong(String tag) {
        return tag.startsWith("\"") ? Revision.parse(tag.substring(1, tag.length() - 1)) : Optional.empty();
    }

    private static List<String> tags(String header) {
        List<String> tags = new ArrayList<>();
        for (String tag : header.split(",", -1)) {
            if (!tag.isBlank()) {
                tags.add(tag.strip());
            }
        }
        return tags;
    }
}
