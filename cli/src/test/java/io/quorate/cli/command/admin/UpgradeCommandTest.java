package io.quorate.cli.command.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

class UpgradeCommandTest {
    private static final JsonMapper JSON = new JsonMapper();
    private static final String CONTROLLER = "{\"controllers\":[{\"id\":\"c1\",\"version\":\"0.1.0\"}]}";
    private static final String WORKER = "[{\"id\":\"w1\",\"status\":\"up\"}]";
    private static final String PARTITIONS = "{\"partitions\":64,\"replicas\":3,\"writeQuorum\":2}";

    private static List<String> obstacles(String health, String workers, String partitions) {
        return UpgradeCommand.blockers(new StatusCommand.Report(
                JSON.readTree(health),
                JSON.readTree(workers),
                JSON.readTree(partitions),
                JSON.nullNode(),
                Map.of(),
                List.of(),
                "off",
                List.of()));
    }

    @Test
    void aHealthyClusterIsReady() {
        assertThat(obstacles(CONTROLLER, WORKER, PARTITIONS)).isEmpty();
    }

    @Test
    void everyBlockerIsListed() {
        assertThat(obstacles(CONTROLLER.replace("0.1.0", ""), WORKER, PARTITIONS))
                .containsExactly("controller c1 does not answer: start it");
        assertThat(obstacles(CONTROLLER, WORKER.replace("up", "down"), PARTITIONS))
                .containsExactly("worker w1 is down: start it, or forget it");
        assertThat(obstacles(CONTROLLER, WORKER, PARTITIONS.replace("}", ",\"moving\":1}")))
                .hasSize(1);
        assertThat(obstacles(CONTROLLER, WORKER, PARTITIONS.replace("Quorum\":2", "Quorum\":3")))
                .first()
                .asString()
                .contains("all 3 replicas");
    }

    @Test
    void rollbackIsPossibleUntilTheLastNodeIsUpgraded() {
        assertThat(UpgradeCommand.rollbackAdvice(0, 2)).contains("until the last process is replaced");
        assertThat(UpgradeCommand.rollbackAdvice(2, 2)).contains("older ones are refused");
    }
}
