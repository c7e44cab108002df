package io.quorate.search.aggregate;

import io.quorate.core.redis.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The result of {@code FT.AGGREGATE}. It is immutable and refers to no index or snapshot, so a cursor can keep it.
 *
 * @param rows one map for each row
 * @param total the first number of a reply: how many rows there were before the last step, if that is a limit
 * @param cursor the options of {@code WITHCURSOR}, if it was given
 * @param memoryBytes an estimate of the heap memory of the rows
 */
public record Aggregation(List<Reply> rows, long total, Optional<Cursor> cursor, long memoryBytes) {
    private static final Reply NONE = Reply.array();
    private static final Reply STRING_FORMAT = new Reply.Simple("STRING");
    private static final Reply EXTRA_ATTRIBUTES = Reply.bulk("extra_attributes");
    private static final Reply VALUES = Reply.bulk("values");

    /** Both numbers are positive. */
    public record Cursor(int count, long maxIdleMillis) {
        static final Cursor DEFAULT = new Cursor(1_000, 300_000);
    }

    public Aggregation {
        rows = List.copyOf(rows);
    }

    /** Returns the reply with all rows. */
    public Reply reply() {
        return reply(0, rows.size());
    }

    /**
     * Returns the reply with at most {@code count} rows, starting at {@code from}. The reply of a cursor is an array of this and
     * the cursor's ID. Redis closes a cursor only when a read returns fewer than {@code count} rows, and clients rely on that.
     */
    public Reply reply(int from, int count) {
        int start = Math.min(from, rows.size());
        List<Reply> page = rows.subList(start, start + Math.min(count, rows.size() - start));
        List<Reply> flat = new ArrayList<>(page.size() + 1);
        flat.add(new Reply.Int(total));
        flat.addAll(page);
        Reply results = Reply.array(
                page, row -> new Reply.MapReply(List.of(Map.entry(EXTRA_ATTRIBUTES, row), Map.entry(VALUES, NONE))));
        return new Reply.Versioned(
                new Reply.Array(flat),
                Reply.map(
                        "attributes format results total_results warning",
                        NONE,
                        STRING_FORMAT,
                        results,
                        flat.getFirst(),
                        NONE));
    }
}
