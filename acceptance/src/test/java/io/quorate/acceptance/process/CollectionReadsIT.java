package io.quorate.acceptance.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.cluster.ClusterUnderTest;
import io.quorate.acceptance.cluster.Quorate;
import io.quorate.acceptance.contract.RecordedExchange;
import io.quorate.api.Bytes;
import io.quorate.api.CollectionSummary;
import io.quorate.api.Command;
import io.quorate.api.Condition;
import io.quorate.api.Element;
import io.quorate.api.Problem;
import io.quorate.api.Record;
import io.quorate.api.Value;
import io.quorate.client.ElementsResult;
import io.quorate.client.ListOptions;
import io.quorate.client.QuorateClient;
import io.quorate.client.RecordsResult;
import io.quorate.client.Watch;
import io.quorate.client.WatchEvent;
import io.quorate.client.WatchOptions;
import io.quorate.client.WriteResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.StreamEntryID;

/** Redis collections as HTTP, the Java client and the command line see them. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(120)
@Tag("extended")
class CollectionReadsIT {
    private final ClusterUnderTest cluster = ClusterUnderTest.inOneProcess("collection-reads", "--partitions", "4");
    private final ContractClient http = new ContractClient(cluster);
    private final Jedis redis = new Jedis("127.0.0.1", cluster.port() - 999, 10_000);
    private final QuorateClient client =
            QuorateClient.builder().address(cluster.address("c1")).build();

    @AfterAll
    void close() {
        client.close();
        redis.close();
        http.close();
        cluster.close();
    }

    private List<String> fill(String key, int length) {
        List<String> values =
                IntStream.range(0, length).mapToObj("job %d"::formatted).toList();
        redis.rpush(key, values.toArray(String[]::new));
        return values;
    }

    private ElementsResult.Page page(String key, Optional<String> cursor) {
        return (ElementsResult.Page) client.elements(Bytes.utf8(key), cursor, 700);
    }

    @Test
    void onlyAReaderThatAsksSeesTheTtlOfAField() {
        Bytes key = Bytes.utf8("expiring");
        redis.hset("expiring", "expiring", "expiring");
        redis.hpexpireAt("expiring", 4_000_000_000_000L, "expiring");
        assertThat(page("expiring", Optional.empty()).elements())
                .containsExactly(Element.of(Element.Kind.FIELD, key, key));
        assertThat(((ElementsResult.Page) client.elementsWithTtls(key, Optional.empty(), 1)).elements())
                .containsExactly(Element.of(Element.Kind.EXPIRING_FIELD, key, key, Bytes.utf8("4000000000000")));
    }

    @Test
    void everyTypeIsReadAsJsonAtEveryWorker() {
        redis.hset(
                Bytes.utf8("hash").toArray(), new byte[] {-1}, Bytes.utf8("\"é").toArray());
        redis.rpush("list", "b", "a");
        redis.sadd("set", "m");
        redis.zadd("zset", Map.of("high", Double.POSITIVE_INFINITY, "low", 1.5));
        redis.xadd("stream", new StreamEntryID(1, 2), Map.of("f", "v"));
        Map<String, String> elements = Map.of(
                "hash", "[{\"fieldBase64\":\"/w==\",\"value\":\"\\\"é\"}]",
                "list", "[{\"value\":\"b\"},{\"value\":\"a\"}]",
                "set", "[{\"member\":\"m\"}]",
                "zset", "[{\"member\":\"low\",\"score\":\"1.5\"},{\"member\":\"high\",\"score\":\"inf\"}]",
                "stream", "[{\"id\":\"1-2\",\"fields\":[{\"field\":\"f\",\"value\":\"v\"}]},{\"lastId\":\"1-2\"");
        for (String worker : cluster.workers()) {
            elements.forEach((type, json) -> assertThat(
                            http.send(worker, "GET", "/collections/" + type).text())
                    .contains("\"type\":\"" + type + "\"", "\"elements\":" + json)
                    .doesNotContain("cursor"));
        }
        assertThat(http.send("c1", "GET", "/ui/api/collections/list?limit=1&cursor=1")
                        .text())
                .contains("\"elements\":[{\"value\":\"a\"}]");
    }

    @Test
    void theWrongRouteAndBadParametersAreRejected() {
        fill("wrong", 3);
        redis.set("string", "v");
        for (String target : List.of("/kv/wrong", "/kv/wrong?consistency=bounded", "/kv/wrong?explain=true")) {
            RecordedExchange read = http.send("w2", "GET", target);
            assertThat(read.status()).isEqualTo(400);
            assertThat(read.text()).contains("holds a list", "\"length\":3").doesNotContain("job");
        }
        assertThat(http.send("c1", "GET", "/ui/api/kv/wrong").status()).isEqualTo(400);
        assertThat(http.send("w2", "POST", "/kv/wrong?add=1").text()).contains("not-an-integer", "holds a list");
        assertThat(http.send("w2", "GET", "/collections/string").text()).contains("holds a string");
        assertThat(http.send("w2", "GET", "/collections/wrong?cursor=-1").status())
                .isEqualTo(400);
        assertThat(http.send("w2", "GET", "/collections/wrong?limit=0").status())
                .isEqualTo(400);
        assertThat(client.elements(Bytes.utf8("absent"), Optional.empty(), 1)).isEqualTo(new ElementsResult.Missing());
    }

    @Test
    void pagesSurviveATtlChangeAndEndWithAConditionalDeletion() {
        List<String> values = fill("paged", 2_000);
        Bytes key = Bytes.utf8("paged");
        WriteResult.Applied expiring = (WriteResult.Applied) client.expire(key, Duration.ofHours(1));
        List<String> read = new ArrayList<>();
        Optional<String> cursor = Optional.empty();
        do {
            ElementsResult.Page page = page("paged", cursor);
            assertThat(page.summary()).isEqualTo(new CollectionSummary("list", 2_000));
            assertThat(page.revision()).isEqualTo(expiring.revision());
            assertThat(page.expiresMillis().orElseThrow() - System.currentTimeMillis())
                    .isBetween(3_000_000L, 3_601_000L);
            page.elements().forEach(element -> read.add(element.part("value").toString()));
            cursor = page.cursor();
        } while (cursor.isPresent());
        assertThat(read).isEqualTo(values);

        Command stale = new Command.Delete(key, new Condition.AnyOf(List.of(expiring.revision())));
        redis.lpop("paged");
        WriteResult.ConditionFailed failed = (WriteResult.ConditionFailed) client.write(stale);
        assertThat(failed.current()).isEqualTo(page("paged", Optional.empty()).revision());
        client.write(new Command.Delete(key, new Condition.AnyOf(List.of(failed.current()))));
        assertThat(redis.exists("paged")).isFalse();
    }

    @Test
    void listingsWatchesAndRecordsHaveTheSummaryWhichCannotBeWritten() {
        Bytes key = Bytes.utf8("summarized");
        CollectionSummary summary = new CollectionSummary("list", 1_000);
        try (Watch watch = client.watch(WatchOptions.of(key))) {
            Iterator<WatchEvent> events = watch.iterator();
            events.next();
            fill("summarized", 1_000);
            WatchEvent change = Stream.generate(events::next)
                    .filter(WatchEvent.Put.class::isInstance)
                    .findFirst()
                    .orElseThrow();
            assertThat(((WatchEvent.Put) change).value()).contains(summary.toValue());
        }
        assertThat(client.list(ListOptions.of(key)).iterator().next().collection())
                .contains(summary);
        assertThat(((RecordsResult.Records) client.getRecords(List.of(key)))
                        .records()
                        .getFirst()
                        .map(Record::value))
                .contains(summary.toValue());

        assertThat(((WriteResult.NotApplied) client.put(key, summary.toValue()))
                        .why()
                        .problem())
                .contains(Problem.BAD_REQUEST);
        client.put(key, Value.json("text"));
        assertThat(redis.get("summarized")).isEqualTo("text");
    }

    @Test
    void theCommandLinePrintsAndListsACollectionOfAnotherDatabase() {
        redis.select(1);
        List<String> values = fill("jobs", 10_001);
        redis.select(0);
        assertThat(quorate("get", "--db=1", "jobs")).isEqualTo(values);
        assertThat(quorate("get", "--db=1", "jobs", "-o", "json"))
                .hasSize(2)
                .last()
                .asString()
                .contains("\"length\":10001", "\"elements\":[{\"value\":\"job 10000\"}]");
        assertThat(quorate("keys", "--db=1", "j", "-o", "json"))
                .containsExactly("{\"key\":\"jobs\",\"collection\":{\"type\":\"list\",\"length\":10001}}");
        assertThat(quorate("scan", "--db=1", "j")).containsExactly("jobs");
    }

    private List<String> quorate(String... arguments) {
        List<String> all = new ArrayList<>(List.of(arguments));
        all.addAll(List.of("--controller", cluster.address("c1")));
        Quorate.Ended ended = Quorate.run(Map.of(), all);
        assertThat(ended.exitCode()).as(ended.output()).isZero();
        return ended.lines();
    }
}
