package io.quorate.cli.command.admin;

import static io.quorate.cli.command.AdminSamples.list;
import static io.quorate.cli.command.AdminSamples.parse;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.http.controller.AdminApi;
import io.quorate.http.controller.Verdict;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class UpgradeCommandTest {
    private static final String CONTROLLER =
            "{\"clusterLevel\":7,\"controllers\":[{\"id\":\"c1\",\"version\":\"0.6.0\",\"level\":7}]}";
    private static final String WORKER = "[{\"id\":\"w1\",\"status\":\"up\",\"version\":\"0.6.0\",\"level\":7}]";
    private static final String PARTITIONS = "{\"partitions\":64,\"replicas\":3,\"writeQuorum\":2}";

    private static List<String> blockers(String health, String workers, String partitions) {
        return UpgradeCommand.blockers(new StatusCommand.Report(
                parse(health, AdminApi.Health.class),
                list(workers, AdminApi.Worker.class),
                parse(partitions, AdminApi.Summary.class),
                Optional.empty(),
                Map.of(),
                List.of(),
                "off",
                List.of(),
                new Verdict("", List.of())));
    }

    @Test
    void aHealthyClusterIsReady() {
        assertThat(blockers(CONTROLLER, WORKER, PARTITIONS)).isEmpty();
    }

    @Test
    void everyBlockerIsListed() {
        assertThat(blockers(CONTROLLER.replace("0.6.0", "").replace("7}", "0}"), WORKER, PARTITIONS))
                .containsExactly("controller c1 is not responding: start it");
        assertThat(blockers(CONTROLLER, WORKER.replace("up", "down"), PARTITIONS))
                .containsExactly("worker w1 is down: start it, or forget it");
        assertThat(blockers(CONTROLLER, WORKER, PARTITIONS.replace("}", ",\"moving\":1}")))
                .hasSize(1);
        assertThat(blockers(CONTROLLER, WORKER, PARTITIONS.replace("Quorum\":2", "Quorum\":3")))
                .first()
                .asString()
                .contains("all 3 replicas");
    }

    @Test
    void aSingleReplicaHasNoWriteQuorumToLower() {
        assertThat(blockers(CONTROLLER, WORKER, PARTITIONS.replaceAll(":[23]", ":1")))
                .singleElement()
                .asString()
                .contains("one replica", "add nodes")
                .doesNotContain("write-quorum");
    }

    @Test
    void rollbackIsPossibleUntilTheLastNodeIsUpgraded() {
        assertThat(UpgradeCommand.rollbackAdvice(0, 2)).contains("until the last node is upgraded");
        assertThat(UpgradeCommand.rollbackAdvice(2, 2)).contains("only to a release that supports it");
    }

    @Test
    void aClusterBelowTheLevelOfThePreviousReleaseBlocks() {
        assertThat(blockers(CONTROLLER.replace(":7,", ":6,"), WORKER, PARTITIONS))
                .singleElement()
                .asString()
                .contains("below feature level 7", "install 0.6.0");
    }
}
