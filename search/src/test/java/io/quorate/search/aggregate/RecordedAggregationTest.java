package io.quorate.search.aggregate;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.redis.Arguments;
import io.quorate.search.Recordings;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Test;

class RecordedAggregationTest {
    @Test
    void aggregationsAgreeWithRedis() throws Exception {
        Recordings.Result result = Recordings.replay(
                "FT.AGGREGATE",
                (command, corpus) -> AggregateCommand.run(command, corpus).reply(),
                RecordedAggregationTest::agree);
        assertThat(result.cases()).isPositive();
        assertThat(result.differences()).isEmpty();
    }

    private static boolean agree(Arguments command, Object expected, Object actual) {
        boolean isSorted = command.argv().stream().map(Arguments::keyword).anyMatch("SORTBY"::equals);
        return isSorted
                ? Recordings.isClose(rows(expected), rows(actual))
                : Recordings.isCloseInAnyOrder(rows(expected), rows(actual));
    }

    /** Leaves out the total, which Redis does not define, and sorts the lists of {@code TOLIST}, which have no order. */
    private static List<?> rows(Object reply) {
        return ((List<?>) reply)
                .stream()
                        .skip(1)
                        .map(row -> ((List<?>) row)
                                .stream()
                                        .map(RecordedAggregationTest::sortedIfList)
                                        .toList())
                        .toList();
    }

    private static Object sortedIfList(Object value) {
        return value instanceof List<?> items
                ? items.stream().sorted(Comparator.comparing(Object::toString)).toList()
                : value;
    }
}
