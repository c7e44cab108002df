package io.quorate.benchmarks.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.json.JsonMapper;

@Timeout(10)
class LeaderMapTest {
    private static final String MAP = """
            {"partitions": 2,
             "routes": {"0": {"leader": {"worker": "w1"}}, "1": {"leader": {"worker": "w2"}}},
             "workers": {"w1": {"http": "http://127.0.0.1:8001"}, "w2": {"http": "http://127.0.0.1:8002"}}}""";

    @Test
    void eachKeyGoesToTheLeaderOfItsPartition() {
        Routing routing = LeaderMap.of(new JsonMapper().readTree(MAP), -1_000, 100);
        assertThat(routing.groups())
                .extracting(group -> group.address().toString())
                .containsExactly("/127.0.0.1:7001", "/127.0.0.1:7002");
        assertThat(routing.groups())
                .flatExtracting(Routing.Group::keys)
                .containsExactlyInAnyOrderElementsOf(
                        IntStream.range(0, 100).boxed().toList());
        assertThat(routing.group(0).keys()).hasSizeBetween(30, 70);
        assertThat(routing.group(2)).isEqualTo(routing.group(0));
    }

    @Test
    void aPartitionWithoutALeaderIsRejected() {
        assertThatThrownBy(() -> LeaderMap.of(new JsonMapper().readTree("{\"partitions\": 1}"), 0, 1))
                .hasMessageContaining("no leader");
    }
}
