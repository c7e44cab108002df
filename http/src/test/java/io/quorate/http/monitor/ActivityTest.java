package io.quorate.http.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ActivityTest {
    private static Activity.HotKey hot(String key, double perSecond) {
        return hot(0, key, perSecond);
    }

    private static Activity.HotKey hot(int database, String key, double perSecond) {
        return new Activity.HotKey(Optional.of(database), Optional.of(key), Optional.empty(), 1, perSecond);
    }

    private static Activity worker(Activity.HotKey... keys) {
        return new Activity(
                List.of(keys), List.of(new Activity.HotPartition(1, 5)), List.of(), Optional.empty(), List.of());
    }

    @Test
    void keysOfDifferentDatabasesStayApart() {
        Activity merged = Activity.merged(List.of(worker(hot(0, "a", 3)), worker(hot(1, "a", 2))), List.of());

        assertThat(merged.keys()).containsExactly(hot(0, "a", 3), hot(1, "a", 2));
        assertThat(merged.in(1).keys()).containsExactly(hot(1, "a", 2));
    }

    @Test
    void aKeyThatIsSpreadOverWorkersOutranksOneThatLeadsOnEach() {
        Activity merged = Activity.merged(
                List.of(worker(hot("a", 3), hot("spread", 2)), worker(hot("b", 2.5), hot("spread", 2))), List.of("w3"));

        assertThat(merged)
                .isEqualTo(new Activity(
                        List.of(hot("spread", 4), hot("a", 3), hot("b", 2.5)),
                        List.of(new Activity.HotPartition(1, 10)),
                        List.of(),
                        Optional.of(List.of()),
                        List.of("w3")));
    }
}
