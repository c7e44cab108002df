package io.quorate.search.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.redis.Arguments;
import io.quorate.search.Recordings;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RecordedSearchTest {

    @Test
    void searchesAgreeWithRedis() throws Exception {
        Recordings.Result result = Recordings.replay("FT.SEARCH", SearchCommand::run, RecordedSearchTest::agree);
        assertThat(result.cases()).isPositive();
        assertThat(result.differences()).isEmpty();
    }

    private static boolean agree(Arguments command, Object expected, Object actual) {
        boolean isSorted = command.argv().stream().map(Arguments::keyword).anyMatch("SORTBY"::equals);
        return isSorted
                ? Recordings.isClose(rows(expected), rows(actual))
                : Recordings.isCloseInAnyOrder(rows(expected), rows(actual));
    }

    /** Returns the total, and then each match with its fields ordered by name. */
    private static List<Object> rows(Object reply) {
        List<?> items = (List<?>) reply;
        List<Object> rows = new ArrayList<>(List.of(items.getFirst()));
        List<Object> row = new ArrayList<>();
        for (Object item : items.subList(1, items.size())) {
            row.add(item instanceof List<?> fields ? Recordings.sortedPairs(fields) : item);
            if (item instanceof List) {
                rows.add(row);
                row = new ArrayList<>();
            }
        }
        rows.addAll(row);
        return rows;
    }
}
