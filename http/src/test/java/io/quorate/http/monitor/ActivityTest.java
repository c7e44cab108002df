package io.quorate.http.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ActivityTest {
    private static Activity.HotKey hot(String key, double perSecond) {
        return new Activity.HotKey(Optional.of(key), Optional.empty(), 1, perSecond);
    }

    private static Activity worker(Activity.HotKey... keys) {
        return new Activity(List.of(keys), List.of(new Activity.HotPartition(1, 5)), List.of(), List.of());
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
                        List.of("w3")));
    }
}
