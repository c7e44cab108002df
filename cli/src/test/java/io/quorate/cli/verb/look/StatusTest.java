package io.quorate.cli.verb.look;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.NullNode;

class StatusTest {
    private static final JsonMapper JSON = new JsonMapper();

    private static String text(String health, String workers, String summary) {
        JsonNode[] read = {JSON.readTree(health), JSON.readTree(workers), JSON.readTree(summary)};
        return Status.text(new Status.Seen(read[0], read[1], read[2], NullNode.getInstance(), Map.of()));
    }

    @Test
    void aClusterWithoutWorkersIsNeitherHealthyNorUpgraded() {
        String text = text(
                "{\"id\":\"c1\",\"clusterLevel\":0,\"controllers\":[{\"id\":\"c1\",\"version\":\"0.2.0\",\"level\":1}]}",
                "[]",
                "{\"partitions\":0,\"replicas\":3,\"writeQuorum\":2}");

        assertThat(text).contains("no partitions yet").doesNotContain("healthy").doesNotContain("upgrade");
    }

    @Test
    void aClusterThatOthersReachWithoutSigningInSaysSo() {
        String summary = "{\"partitions\":64,\"replicas\":3,\"writeQuorum\":2}";

        assertThat(text("{\"id\":\"c1\",\"open\":true}", "[]", summary)).contains("nobody has to sign in");
        assertThat(text("{\"id\":\"c1\",\"open\":false}", "[]", summary)).doesNotContain("sign in");
    }

    @Test
    void whoHoldsAnUpgradeBackIsNamed() {
        String text = text(
                "{\"id\":\"c1\",\"clusterLevel\":0,\"controllers\":[{\"id\":\"c1\",\"version\":\"0.2.0\",\"level\":1}]}",
                "[{\"id\":\"w1\",\"version\":\"0.1.0\",\"level\":0}]",
                "{\"partitions\":64,\"replicas\":3,\"writeQuorum\":2}");

        assertThat(text).contains("all healthy").contains("upgraded, or forgotten: w1 (0.1.0, level 0)");
    }
}
