package io.quorate.acceptance.harness;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

class ClusterStatusTest {
    private static final JsonMapper MAPPER = new JsonMapper();
    private static final String TWO_UP = """
            {"workers": [{"id": "w1", "status": "up", "incarnation": 3, "holds": 7}, {"id": "w2", "status": "up"},
                         {"id": "w2~2", "status": "up"}, {"id": "w3", "status": "down"}]}""";

    @Test
    void theClusterIsHealthyWhenAllWorkersAndReplicasAreUp() {
        assertThat(standing(0, 0, 0).isHealthy(2)).isTrue();
        assertThat(standing(0, 0, 0).isHealthy(3)).isFalse();
        assertThat(standing(1, 0, 0).isHealthy(2)).isFalse();
        assertThat(standing(0, 1, 0).isHealthy(2)).isFalse();
        assertThat(standing(0, 0, 1).isHealthy(2)).isFalse();
    }

    @Test
    void theStatusIsEmptyWithoutAResponse() {
        ClusterStatus unknown = ClusterStatus.UNKNOWN;
        assertThat(unknown.isHealthy(0)).isFalse();
        assertThat(unknown.leaders()).isEmpty();
        assertThat(unknown.worker("w1")).isEmpty();
        assertThat(unknown.problem(0)).contains("no controller responds");
    }

    @Test
    void leadersAndWorkersAreFound() {
        ClusterStatus status = standing(0, 0, 0);
        assertThat(status.leaders()).isEqualTo(Map.of(0, "w1", 1, "w2"));
        assertThat(status.replicas(1)).containsExactly("w2", "w1");
        assertThat(standing(0, 1, 0).leaders()).containsOnlyKeys(1);
        assertThat(status.worker("w1")).contains(new ClusterStatus.Worker("up", 3, 7));
    }

    private static ClusterStatus standing(int underReplicated, int leaderless, int moving) {
        String partitions = """
                {"summary": {"partitions": 2, "underReplicated": %d, "leaderless": %d, "moving": %d},
                 "partitions": [{"partition": 0, "leader": %s},
                {"partition": 1, "leader": "w2~2", "replicas": [{"worker": "w2~2"}, {"worker": "w1"}]}]}""".formatted(underReplicated, leaderless, moving, leaderless > 0 ? "null" : "\"w1\"");
        return new ClusterStatus(MAPPER.readTree(TWO_UP), MAPPER.readTree(partitions));
    }
}
