package io.quorate.benchmarks.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

class ClusterStatusTest {
    private static final JsonMapper MAPPER = new JsonMapper();
    private static final String TWO_UP = """
            {"workers": [{"id": "w1", "status": "up", "incarnation": 3, "holds": 7}, {"id": "w2", "status": "up"},
                         {"id": "w3", "status": "down"}]}""";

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
        ClusterStatus unknown = new ClusterStatus(MAPPER.createObjectNode(), MAPPER.createObjectNode());
        assertThat(unknown.isHealthy(0)).isFalse();
        assertThat(unknown.leader(0)).isEmpty();
        assertThat(unknown.worker("w1")).isEmpty();
        assertThat(unknown.partitionCount()).isZero();
    }

    @Test
    void leadersAndWorkersAreFound() {
        ClusterStatus status = standing(0, 0, 0);
        assertThat(status.leader(1)).contains("w2");
        assertThat(status.leader(0)).isEmpty();
        assertThat(status.worker("w1")).contains(new ClusterStatus.Worker("up", 3, 7));
    }

    private static ClusterStatus standing(int underReplicated, int leaderless, int moving) {
        String partitions = """
                {"summary": {"partitions": 2, "underReplicated": %d, "leaderless": %d, "moving": %d},
                 "partitions": [{"partition": 0, "leader": null}, {"partition": 1, "leader": "w2"}]}""".formatted(underReplicated, leaderless, moving);
        return new ClusterStatus(MAPPER.readTree(TWO_UP), MAPPER.readTree(partitions));
    }
}
