package io.quorate.acceptance.serve;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.cluster.Quorate;
import io.quorate.acceptance.cluster.ServedNode;
import io.quorate.acceptance.harness.ChildProcess;
import io.quorate.acceptance.redis.ExternalPrograms;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.RedisProtocol;

/** Published frameworks, with their default settings, search one node. For the last test, it grows into a cluster. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SearchFrameworksIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final ServedNode FIRST = ServedNode.serve("--id=a", "--partitions=4");
    private static final Map<String, ServedNode> NODES = new LinkedHashMap<>(Map.of("a", FIRST));

    @BeforeAll
    static void awaitNode() {
        FIRST.awaitReady();
    }

    @AfterEach
    void emptyDatabase() {
        if (NODES.size() == 1) {
            try (Jedis redis = FIRST.redis()) {
                redis.flushDB();
            }
        }
    }

    @AfterAll
    static void killNodes() {
        NODES.values().forEach(ServedNode::kill);
    }

    private static String url(ServedNode node) {
        return "redis://127.0.0.1:" + node.redisPort();
    }

    @Test
    void theCheckpointerOfLangGraphPassesItsValidationSuite() throws Exception {
        assertThat(ExternalPrograms.run("search/langgraph-validation.cjs", List.of(url(FIRST))))
                .containsPattern("Tests +([1-9]\\d*) passed \\(\\1\\)");
    }

    @ParameterizedTest
    @ValueSource(strings = {"langgraph.cjs", "langchain.cjs", "redis-om.cjs"})
    void aFrameworkFindsWhatItHasStored(String program) throws Exception {
        ExternalPrograms.run("search/" + program, List.of(url(FIRST)));
    }

    @ParameterizedTest
    @EnumSource(names = {"RESP2", "RESP3"})
    void jedisSearchesAndAggregates(RedisProtocol protocol) {
        try (JedisSearches jedis = new JedisSearches(FIRST.redisPort(), protocol)) {
            jedis.checkSearches();
            jedis.checkVectorsOfDocuments();
            jedis.checkAggregations();
            jedis.checkCursors();
            jedis.checkAdministration();
        }
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void aLangGraphRunContinuesFromItsCheckpointAfterTheLeaderIsKilled() throws Exception {
        for (String id : List.of("b", "c")) {
            NODES.put(id, ServedNode.serve("--id=" + id, "--join=" + FIRST.address()));
        }
        ClusterStatus.awaitCluster(FIRST, "3 replicas, quorum 2: a* b* c*");
        List<String> urls = NODES.values().stream().map(SearchFrameworksIT::url).toList();
        try (ChildProcess runs = new ChildProcess(
                "LangGraph",
                ExternalPrograms.program("search/langgraph-failover.cjs", urls),
                Quorate.freshDirectory("langgraph").resolve("output.txt"))) {
            runs.await(TIMEOUT, () -> runs.output().contains("waiting"));
            Objects.requireNonNull(NODES.get(leaderOfDatabase0())).kill();
            assertThat(runs.awaitExit(TIMEOUT)).as(runs.output()).isTrue();
            assertThat(runs.process().exitValue()).as(runs.output()).isZero();
        }
    }

    private static String leaderOfDatabase0() throws InterruptedException {
        int partition = ClusterStatus.get(FIRST, "/admin/databases")
                .requiredAt("/databases/0/partition")
                .asInt();
        return ClusterStatus.get(FIRST, "/partitions")
                .requiredAt("/partitions/" + partition + "/leader")
                .asString();
    }
}
