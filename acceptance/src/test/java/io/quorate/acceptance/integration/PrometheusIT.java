package io.quorate.acceptance.integration;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.cluster.PortBlock;
import io.quorate.api.Bytes;
import io.quorate.test.Quorate;
import io.quorate.test.TestCluster;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;
import redis.clients.jedis.Jedis;
import tools.jackson.databind.json.JsonMapper;

/** The alerts and dashboards of {@code deploy}, on a real Prometheus that scrapes a cluster through a failure. */
@Quorate
@Tag("extended")
class PrometheusIT {
    private static final Path DEPLOY = Path.of("../deploy").toAbsolutePath();

    private final String at = "127.0.0.1:" + PortBlock.free();

    @Test
    void everyPanelHasDataAndAKilledWorkerIsReported(TestCluster cluster) throws IOException {
        try (Programs programs = new Programs();
                Jedis redis = new Jedis(URI.create(cluster.redisAddress("w1")))) {
            programs.run(List.of("promtool", "test", "rules", DEPLOY + "/prometheus/alerts-test.yml"));
            List<String> targets = Stream.of("c1", "w1", "w2", "w3")
                    .map(id -> '"' + URI.create(cluster.address(id)).getAuthority() + '"')
                    .toList();
            Files.writeString(
                    programs.directory.resolve("p.yml"),
                    Files.readString(DEPLOY.resolve("prometheus/prometheus.yml"))
                            .replace("[../", "[" + DEPLOY + "/")
                            .replaceFirst("targets: .*", "targets: " + targets));
            programs.start(
                    "prometheus",
                    Map.of(),
                    Programs.words(
                            "prometheus --config.file=p.yml --storage.tsdb.path=data --web.listen-address=" + at));
            redis.set("a", "1");
            cluster.client().get(Bytes.utf8("a"));
            Map<String, List<String>> panels = new TreeMap<>();
            for (String board : List.of("cluster", "processes")) {
                new JsonMapper()
                        .readTree(DEPLOY.resolve("grafana/" + board + ".json"))
                        .path("panels")
                        .forEach(panel -> panels.put(panel.path("title").asString(), panel.findValuesAsString("expr")));
            }
            Programs.eventually(() -> assertThat(panels.values().stream().flatMap(List::stream))
                    .allSatisfy(query -> assertThat(ask(query)).isNotEmpty()));
            String down = Objects.requireNonNull(panels.get("Workers down")).getFirst();
            Programs.eventually(() -> assertThat(ask(down)).isEqualTo("0"));

            cluster.kill("w2");
            long killedNanos = System.nanoTime();

            Programs.eventually(() -> assertThat(ask(down)).isEqualTo("1"));
            LoggerFactory.getLogger(PrometheusIT.class)
                    .warn("A killed worker showed after {}", Duration.ofNanos(System.nanoTime() - killedNanos));
            Programs.eventually(
                    () -> assertThat(ask("count(ALERTS{alertname=~'QuorateWorkerDown|QuorateUnderReplicated'})"))
                            .isEqualTo("2"));
        }
    }

    /** The first value; empty if there is none. */
    private String ask(String query) throws IOException {
        String filled = query.replace("$job", "quorate").replace("$__rate_interval", "1m");
        return Programs.json(
                        "http://" + at + "/api/v1/query?query=" + URLEncoder.encode(filled, StandardCharsets.UTF_8))
                .at("/data/result/0/value/1")
                .asString("");
    }
}
