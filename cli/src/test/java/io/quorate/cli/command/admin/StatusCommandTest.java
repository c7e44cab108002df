package io.quorate.cli.command.admin;

import static io.quorate.cli.command.AdminSamples.list;
import static io.quorate.cli.command.AdminSamples.parse;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.port.ControllerService.PartitionView;
import io.quorate.http.controller.AdminApi;
import io.quorate.http.controller.Verdict;
import io.quorate.http.monitor.ClusterMonitor;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class StatusCommandTest {

    private static String text(String health, String workers, String summary) {
        return text(health, workers, summary, "[]", "off");
    }

    private static String text(String health, String workers, String summary, String partitions, String security) {
        var facts = new Verdict.Facts(
                parse(health, AdminApi.Health.class),
                list(workers, AdminApi.Worker.class),
                new AdminApi.Partitions(parse(summary, AdminApi.Summary.class), list(partitions, PartitionView.class)),
                Optional.empty(),
                Optional.empty());
        return StatusCommand.text(new StatusCommand.Report(
                facts.health(),
                facts.workers(),
                facts.partitions().summary(),
                Optional.empty(),
                Map.of(),
                UnhealthyPartitions.group(facts.partitions().partitions()),
                security,
                List.of(),
                Verdict.of(facts)));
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
                .contains("Controller c3 is not responding", "'quorate controller remove ID'")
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

    private static String withPartition(String workers, String state, boolean... healthy) {
        String replicas = IntStream.range(0, healthy.length)
                .mapToObj(at -> "{\"worker\":\"%c\",\"healthy\":%b}".formatted('a' + at, healthy[at]))
                .collect(Collectors.joining(","));
        return text(
                "{\"id\":\"a.1\",\"address\":\"http://a:8000\",\"clusterLevel\":8,\"controllers\":[{\"id\":\"a.1\",\"version\":\"0.7.0\"}]}",
                workers,
                "{\"partitions\":1,\"replicas\":3,\"writeQuorum\":2}",
                "[{\"leader\":\"a\",\"established\":true,\"state\":\"%s\",\"detail\":\"why\",\"replicas\":[%s]}]"
                        .formatted(state, replicas),
                "off");
    }

    @Test
    void aDeadNodeIsOneFindingWhoseRemedyDependsOnWhatItHolds() {
        String dead = "[{\"id\":\"c\",\"status\":\"down\",\"voter\":false,\"holds\":%d}]";

        assertThat(withPartition(dead.formatted(1), "under-replicated", true, true, false))
                .containsOnlyOnce("* ")
                .contains("All keys can be written.", "Not responding: c.", "--join http://a:8000")
                .doesNotContain("forget");
        assertThat(withPartition(dead.formatted(0), "healthy", true, true, true))
                .containsOnlyOnce("* ")
                .contains("'quorate forget c'");
        assertThat(withPartition(dead.formatted(1), "under-replicated", true, false, false))
                .contains("No key can be written.", "docs/recovery.md");
    }

    @Test
    void aWorkerThatANewControllerHasNotHeardYetIsNotReportedAsFailed() {
        assertThat(withPartition(
                        "[{\"id\":\"c\",\"status\":\"suspected\",\"lastHeartbeatMillisAgo\":300}]",
                        "healthy",
                        true,
                        true,
                        true))
                .contains("Waiting for a heartbeat: c.")
                .doesNotContain("Not responding");
    }

    @Test
    void aStuckPartitionIsReportedWithItsCause() {
        assertThat(withPartition("[]", "stuck", false, true, true))
                .contains("No key can be written.", "* 1 partition is not writable. Cause: why.");
    }

    @Test
    void theSamplesOfTheWorkersAreJudged() {
        var overview = parse("""
            {"maintenance":{"awaitsSalvage":false},"nowMillis":9,"intervalMillis":5000,"workers":{"w1":{"sample":{"traffic":{"errors":0,"counts":[]},"freeBytes":5,"totalBytes":100,"certificateEndMillis":1,
             "backlogPercent":60,"redis":{"refusals":[{"command":"TS.ADD"}]},"transactions":{"oldestMillis":6000}}}}}
            """, ClusterMonitor.Overview.class);
        var partitions = new AdminApi.Partitions(
                parse("{\"partitions\":1,\"draining\":[\"w4\"]}", AdminApi.Summary.class), List.of());
        var facts = new Verdict.Facts(
                parse("{}", AdminApi.Health.class), List.of(), partitions, Optional.empty(), Optional.of(overview));

        assertThat(Verdict.of(facts).findings())
                .extracting(Verdict.Finding::kind)
                .containsExactly("disk", "store", "locks", "certificate", "refusals", "drain");
    }

    @Test
    void aFullDiskComesBeforeASkewedClock() {
        assertThat(withPartition(
                        "[{\"id\":\"a\",\"status\":\"up\",\"clockSkewMillis\":2500},{\"id\":\"b\",\"status\":\"up\",\"diskLow\":true}]",
                        "healthy",
                        true,
                        true,
                        true))
                .containsSubsequence(
                        "writes that add data fail", "* Disk full: b.", "* Clock skew: the clock of worker a");
    }
}
