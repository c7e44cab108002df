package io.quorate.cli.command.admin;

import static io.quorate.cli.command.AdminSamples.list;
import static io.quorate.cli.command.AdminSamples.parse;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.port.ControllerService.PartitionView;
import io.quorate.http.controller.AdminApi;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class StatusCommandTest {

    private static String text(String health, String workers, String summary) {
        return text(health, workers, summary, "[]", "off");
    }

    private static String text(String health, String workers, String summary, String partitions, String security) {
        return StatusCommand.text(new StatusCommand.Report(
                parse(health, AdminApi.Health.class),
                list(workers, AdminApi.Worker.class),
                parse(summary, AdminApi.Summary.class),
                Optional.empty(),
                Map.of(),
                UnhealthyPartitions.group(list(partitions, PartitionView.class)),
                security,
                List.of()));
    }

    @Test
    void aClusterWithoutWorkersIsNeitherHealthyNorUpgrading() {
        String text = text(
                "{\"id\":\"c1\",\"clusterLevel\":0,\"controllers\":[{\"id\":\"c1\",\"version\":\"0.2.0\",\"level\":1}]}",
                "[]",
                "{\"partitions\":0,\"replicas\":3,\"writeQuorum\":2}");

        assertThat(text).contains("no partitions yet").doesNotContain("healthy").doesNotContain("upgrade");
    }

    @Test
    void votersAreMarkedAndALostOneIsReplacedByANode() {
        String text = text(
                "{\"id\":\"a.1\",\"controllers\":[{\"id\":\"b.2\",\"version\":\"\"}]}",
                "[{\"id\":\"a\",\"status\":\"up\",\"voter\":true},{\"id\":\"d\",\"status\":\"up\",\"voter\":false}]",
                "{\"partitions\":64,\"replicas\":3,\"writeQuorum\":2}");

        assertThat(text)
                .containsOnlyOnce("up, voter")
                .contains("join a new node")
                .doesNotContain("controller replace");
    }

    @Test
    void aClusterReachableWithoutAuthenticationIsReported() {
        String summary = "{\"partitions\":64,\"replicas\":3,\"writeQuorum\":2}";

        assertThat(text("{\"id\":\"c1\",\"open\":true}", "[]", summary)).contains("authentication is not required");
        assertThat(text("{\"id\":\"c1\",\"open\":false}", "[]", summary)).doesNotContain("authentication");
    }

    @Test
    void nodesThatBlockAnUpgradeAreListed() {
        String text = text(
                "{\"id\":\"c1\",\"clusterLevel\":0,\"controllers\":[{\"id\":\"c1\",\"version\":\"0.2.0\",\"level\":1}]}",
                "[{\"id\":\"w1\",\"version\":\"0.1.0\",\"level\":0}]",
                "{\"partitions\":64,\"replicas\":3,\"writeQuorum\":2}");

        assertThat(text).contains("all healthy").contains("upgraded or removed: w1 (0.1.0, feature level 0)");
    }

    @Test
    void anUnreachableControllerIsNotReportedAsAnUpgrade() {
        String text = text("""
            {"clusterLevel":0,"controllers":[{"id":"c1","version":"0.3.0","level":4},{"id":"c3","version":""}]}
            """, "[]", "{}");

        assertThat(text)
                .contains("controller c3 is not responding", "'quorate controller remove ID'")
                .doesNotContain("upgrade");
    }

    @Test
    void unhealthyPartitionsAreGroupedByReasonWithTheWorstFirst() {
        String text = text("{}", "[]", "{\"partitions\":4,\"underReplicated\":3}", """
            [{"partition":0,"state":"under-replicated","detail":"start w2"},
             {"partition":1,"state":"healthy","detail":""},
             {"partition":2,"state":"stuck","detail":"salvage"},
             {"partition":3,"state":"under-replicated","detail":"start w2"}]
            """, "off");

        assertThat(text.lines().filter(line -> line.startsWith("  ")))
                .containsExactly("  partition 2 (stuck): salvage", "  partitions 0, 3 (under-replicated): start w2");
    }

    @Test
    void securityIsReportedUnlessItIsOff() {
        assertThat(text("{\"certified\":true}", "[]", "{}", "[]", "required")).contains("security is on", "use TLS");
        assertThat(text("{}", "[]", "{}", "[]", "required"))
                .contains("security is on")
                .doesNotContain("TLS");
        assertThat(text("{}", "[]", "{}", "[]", "optional")).contains("security is optional");
        assertThat(text("{}", "[]", "{}", "[]", "off")).doesNotContain("security");
    }

    @Test
    void clockWarningsFollowThePartitions() {
        StatusCommand.Report seen = new StatusCommand.Report(
                parse("{}", AdminApi.Health.class),
                List.of(),
                parse("{}", AdminApi.Summary.class),
                Optional.empty(),
                Map.of(),
                List.of(),
                "off",
                List.of("w1 is ahead"));

        assertThat(StatusCommand.text(seen).lines()).element(3).isEqualTo("w1 is ahead");
    }
}
