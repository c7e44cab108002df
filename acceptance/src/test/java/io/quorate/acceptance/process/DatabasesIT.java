package io.quorate.acceptance.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.cluster.ClusterUnderTest;
import io.quorate.acceptance.cluster.PortBlock;
import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Condition;
import io.quorate.api.Element;
import io.quorate.api.Lifetime;
import io.quorate.api.Limits;
import io.quorate.api.Revision;
import io.quorate.api.Value;
import io.quorate.client.KeyCodec;
import io.quorate.client.ListOptions;
import io.quorate.client.ListedKey;
import io.quorate.client.QuorateClient;
import io.quorate.client.ReadResult;
import io.quorate.client.Watch;
import io.quorate.client.WatchEvent;
import io.quorate.client.WatchOptions;
import io.quorate.client.WriteResult;
import io.quorate.client.lock.Lease;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import redis.clients.jedis.Jedis;

/** Redis clients, HTTP and the Java client know a key by one database and one name, in a cluster whose sharded database is 16. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(120)
class DatabasesIT {
    private final int ports = PortBlock.free();
    private final ClusterUnderTest cluster = ClusterUnderTest.inOneProcess(
            "databases",
            "--redis-profile",
            "--partitions=8",
            "--redis-port=" + ports,
            "--sentinel-port=" + (ports + 100));
    private final ContractClient http = new ContractClient(cluster);
    private final Jedis redis = new Jedis(
            URI.create("redis://"
                    + cluster.get("c1", "/map")
                            .json()
                            .at("/workers/w1/redis/standalone")
                            .asString()),
            30_000);
    private final QuorateClient client = QuorateClient.builder()
            .address(cluster.address("c1"))
            .deadline(Duration.ofSeconds(20))
            .build();
    private final QuorateClient first = client.database(0);

    @BeforeEach
    void empty() {
        redis.select(0);
        redis.flushAll();
    }

    @AfterAll
    void close() {
        client.close();
        redis.close();
        http.close();
        cluster.close();
    }

    private static List<String> names(QuorateClient database) {
        return database.list(ListOptions.of("").pageSize(1)).stream()
                .map(each -> each.key().asUtf8().orElseThrow())
                .toList();
    }

    private static Bytes nextKey(Iterator<WatchEvent> events) {
        return Stream.generate(events::next)
                .filter(WatchEvent.Change.class::isInstance)
                .map(event -> ((WatchEvent.Change) event).key())
                .findFirst()
                .orElseThrow();
    }

    @Test
    void aKeyOfARedisClientIsInDatabase0AndNowhereElse() {
        try (Watch sharded = client.watch(WatchOptions.of(""));
                Watch ofFirst = first.watch(WatchOptions.of("user:"))) {
            sharded.iterator().next();
            ofFirst.iterator().next();
            redis.set("user:42", "Ada");
            client.put("other", "v").orThrow();

            assertThat(nextKey(ofFirst.iterator())).isEqualTo(Bytes.utf8("user:42"));
            assertThat(nextKey(sharded.iterator())).isEqualTo(Bytes.utf8("other"));
        }

        assertThat(client.shardedDatabase()).isEqualTo(16);
        assertThat(first.get("user:42").text()).contains("Ada");
        assertThat(client.get("user:42")).isInstanceOf(ReadResult.Missing.class);
        assertThat(names(first)).containsExactly("user:42");
        assertThat(names(client)).containsExactly("other");
        assertThat(List.of(
                        first.count(""), client.count(""), client.database(16).count("")))
                .allMatch(count -> count.orThrow() == 1);
        assertThat(http.send("w2", "GET", "/kv/user:42").text()).contains("but it does in database 0. Add db=0.");
        assertThat(http.send("w2", "GET", "/kv?prefix=user:").text()).contains("but some in database 0 do");
        assertThat(http.send("c1", "GET", "/ui/api/kv?db=0&count=true").text()).isEqualTo("{\"count\":1}");
        assertThat(http.send("c1", "GET", "/ui/api/keys?db=0&worker=w1").text()).contains("\"keys\":[\"user:42\"]");
        assertThat(http.send("c1", "GET", "/map?key=user:42&db=0").text()).contains("\"key\":\"user:42\"");

        assertThat(client.deletePrefix(Bytes.EMPTY, Optional.empty()).orThrow().count())
                .isEqualTo(1);
        assertThat(redis.keys("*")).containsExactly("user:42");
    }

    @Test
    void transactionsAndLocksFollowTheDatabase() throws InterruptedException {
        first.update("visits", _ -> "7").orThrow();
        client.allDatabases(new Numbered())
                .commit(List.of(
                        new Command.Add(Bytes.utf8("0/visits"), -2), new Command.Add(Bytes.utf8("16/visits"), 2)))
                .orThrow();

        assertThat(redis.get("visits")).isEqualTo("5");
        assertThat(client.get("visits").text()).contains("2");
        try (Lease _ = first.lock("job").acquire();
                Lease _ = client.lock("job").tryAcquire(Duration.ZERO).orElseThrow()) {
            assertThat(first.lock("job").tryAcquire(Duration.ZERO)).isEmpty();
            assertThat(redis.keys("lock/{job}/*")).hasSize(1);
        }
    }

    @Test
    void theEmptyKeyTheLongestAndTheNamesOfInternalRecordsAreOrdinary() {
        String longest = "\u0001".repeat(Limits.MAX_KEY_BYTES - 1);
        List<String> names = List.of("", longest + "a", longest + "b", ".quorate-functions", ".quorate-search-indexes");
        List<Element> list = List.of(Element.of(Element.Kind.VALUE, Bytes.utf8("x")));
        for (int number : new int[] {0, 16}) {
            QuorateClient database = client.database(number);
            redis.select(number);
            // Each partition has a session, which the first of these names does not fit.
            names.forEach(name -> database.put(name, "v").orThrow());

            assertThat(names).allMatch(name -> "v".equals(redis.get(name)));
            assertThat(names(database).equals(names)).as("the listing").isTrue();
            for (String name : names) {
                Bytes key = Bytes.utf8(name);
                assertThat(database.getRecords(List.of(key)).orThrow().getFirst())
                        .isPresent();
                database.putCollection(key, list, Condition.ALWAYS, Lifetime.FOREVER)
                        .orThrow();
                assertThat(redis.lrange(name, 0, -1)).containsExactly("x");
                assertThat(database.elements(key, Optional.empty(), 10)
                                .orThrow()
                                .orElseThrow()
                                .elements())
                        .isEqualTo(list);
                assertThat(database.delete(name).orThrow().existed()).isTrue();
            }
        }
    }

    @Test
    void aLargeValueIsStagedInItsDatabaseWithoutShowing() {
        String large = "x".repeat(Limits.MAX_VALUE_BYTES + 1);
        for (QuorateClient database : List.of(client, first)) {
            for (String name : List.of("", "large")) {
                database.put(name, large).orThrow();
                assertThat(database.get(name).text().map(String::length)).contains(large.length());
            }
            assertThat(names(database)).containsExactly("", "large");
        }
        assertThat(redis.strlen("large")).isEqualTo(large.length());
    }

    @Test
    void aSnapshotOfAllDatabasesAlsoServesTheirCollections() {
        redis.rpush("jobs", "before");
        client.put(Bytes.utf8("jobs"), Value.json("sharded")).orThrow();
        QuorateClient all = client.allDatabases(new Numbered());
        ListOptions options = ListOptions.of("").withValues();
        Optional<String> snapshot = all.page(options.from("snapshot")).orThrow().cursor();
        redis.rpush("jobs", "after");
        redis.set("later", "v");

        List<ListedKey> listed =
                all.page(options.from(snapshot.orElseThrow())).orThrow().items();

        assertThat(listed).extracting(each -> each.key().toString()).containsExactly("16/jobs", "0/jobs");
        assertThat(first.elements(Bytes.utf8("jobs"), snapshot, 10)
                        .orThrow()
                        .orElseThrow()
                        .elements())
                .hasSize(1);
        assertThat(all.count("").orThrow()).isEqualTo(3);
    }

    @Test
    void functionsAndIndexesHaveRoutesOfTheirOwn() {
        QuorateClient all = client.allDatabases(new Numbered());
        redis.functionLoad("#!lua name=one\nredis.register_function('one', function() return 1 end)");
        redis.sendCommand(() -> "FT.CREATE".getBytes(StandardCharsets.UTF_8), "books", "SCHEMA", "title", "TEXT");
        ReadResult.Found found = all.functions().orElseThrow();
        Bytes dump = found.value().bytes();

        assertThat(dump.toArray()).isEqualTo(redis.functionDump());
        assertThat(all.putFunctions(dump, Revision.NONE)).isEqualTo(new WriteResult.ConditionFailed(found.revision()));
        assertThat(all.putFunctions(dump, found.revision()).orThrow().existed()).isTrue();
        assertThat(all.indexDefinitions()).containsOnlyKeys(0).isEqualTo(first.indexDefinitions());
        assertThat(all.count("").orThrow()).isZero();
        assertThat(http.send("w1", "GET", "/functions").status()).isEqualTo(200);
        assertThat(http.send("w1", "GET", "/indexes/definitions?db=1").text()).isEqualTo("{\"databases\":[]}");
    }

    /** A key is the number of its database, a slash, and its name. */
    private record Numbered() implements KeyCodec {
        @Override
        public int database(Bytes key) {
            return Integer.parseInt(key.toString().split("/", 2)[0]);
        }

        @Override
        public Bytes name(Bytes key) {
            return Bytes.utf8(key.toString().split("/", 2)[1]);
        }

        @Override
        public Bytes key(int database, Bytes name) {
            return Bytes.utf8(database + "/" + name);
        }
    }
}
