package io.quorate.acceptance.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.cluster.ClusterUnderTest;
import io.quorate.acceptance.cluster.Quorate;
import io.quorate.acceptance.contract.DocumentedCall.Sample;
import io.quorate.acceptance.contract.RecordedExchange;
import io.quorate.acceptance.harness.RedisConnection;
import io.quorate.api.Bytes;
import io.quorate.api.Value;
import io.quorate.client.Codec;
import io.quorate.client.QuorateClient;
import io.quorate.client.ReadResult;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.RedisProtocol;
import redis.clients.jedis.json.Path2;

/**
 * JSON documents in the sharded database, whose keys are mostly led by other workers than the client's, and
 * searches over HTTP and from the command line.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(120)
class DocumentsIT {
    private static final String MERGE_PATCH = "application/merge-patch+json";
    private static final int KEYS = 12;

    private final ClusterUnderTest cluster = ClusterUnderTest.inOneProcess("documents", "--partitions", "4");
    private final ContractClient http = new ContractClient(cluster);

    @AfterAll
    void close() {
        http.close();
        cluster.close();
    }

    private RedisConnection redis() throws IOException {
        return new RedisConnection(cluster.redisPort("w1"));
    }

    private RecordedExchange send(String method, String target, String type, String body, String... header) {
        Map<String, String> headers = new HashMap<>(Map.of("Content-Type", type));
        if (header.length > 0) {
            headers.put(header[0], header[1]);
        }
        return http.send("w2", new Sample(method, target, headers, body));
    }

    @Test
    void jedisGetsTheRepliesOfItsProtocol() {
        for (RedisProtocol protocol : RedisProtocol.values()) {
            try (RedisClient jedis = RedisClient.builder()
                    .hostAndPort("127.0.0.1", cluster.redisPort("w3"))
                    .clientConfig(DefaultJedisClientConfig.builder()
                            .protocol(protocol)
                            .build())
                    .build()) {
                for (int number = 0; number < KEYS; number++) {
                    String key = "jedis:" + number;
                    jedis.jsonSet(key, "{\"n\": 9007199254740993, \"tags\": [\"é\"]}");
                    assertThat(jedis.jsonNumIncrBy(key, Path2.of("$.n"), 0))
                            .asString()
                            .contains("9007199254740993");
                    assertThat(jedis.jsonType(key, Path2.of("$.tags"))).containsExactly(List.class);
                    assertThat(jedis.jsonGet(key, Path2.of("$.tags[0]"))).hasToString("[\"é\"]");
                }
            }
        }
    }

    @Test
    void commandsAndTransactionsSpanPartitions() throws IOException {
        try (RedisConnection redis = redis();
                RedisConnection other = redis()) {
            assertThat(redis.callRaw("JSON.MSET a $ [1] b $ [2] c $ [3] d $ [4]"))
                    .isEqualTo("+OK\r\n");
            assertThat(redis.call("JSON.MSET", "a", "$", "0", "b", "$", "0", "c", "$", "{"))
                    .startsWith("-EOF");
            assertThat(redis.call("JSON.MGET", "a", "b", "none", "d", "[0]")).isEqualTo("[1, 2, $-1, 4]");
            assertThat(redis.callRaw("JSON.MGET " + "a b c d ".repeat(500) + "[0]"))
                    .isEqualTo("*2000\r\n" + "$1\r\n1\r\n$1\r\n2\r\n$1\r\n3\r\n$1\r\n4\r\n".repeat(500));
            assertThat(redis.call("RENAME", "d", "e")).isEqualTo("+OK");
            for (boolean interferes : List.of(true, false)) {
                redis.call("WATCH", "e");
                other.call(interferes ? "JSON.ARRAPPEND" : "JSON.ARRINDEX", "e", "$", "5");
                redis.call("MULTI");
                redis.call("JSON.NUMINCRBY", "a", "[0]", "1");
                redis.call("JSON.ARRPOP", "e");
                assertThat(redis.call("EXEC")).isEqualTo(interferes ? "[]" : "[2, 5]");
            }
            String script = "redis.setresp(tonumber(ARGV[1])); return redis.call('JSON.NUMINCRBY', KEYS[1], '$[0]', 1)";
            assertThat(redis.call("EVAL", script, "1", "b", "2")).isEqualTo("[3]");
            assertThat(redis.call("EVAL", script, "1", "b", "3")).isEqualTo("[:4]");
        }
    }

    @Test
    void theDeepestReplyReachesAnotherWorker() throws IOException {
        try (RedisConnection redis = redis()) {
            redis.call("HELLO", "3");
            for (int number = 0; number < KEYS; number++) {
                String key = "deep:" + number;
                redis.call("MULTI");
                redis.call("JSON.SET", key, "$", "[".repeat(127) + "1" + "]".repeat(127));
                redis.call("JSON.GET", key, "FORMAT", "EXPAND", "$");
                assertThat(redis.call("EXEC")).isEqualTo("[+OK, " + "[".repeat(129) + ":1" + "]".repeat(130));
            }
        }
    }

    @Test
    void aChangeNotifiesSubscribersAndInvalidatesCaches() throws IOException {
        try (RedisConnection redis = redis();
                RedisConnection listener = new RedisConnection(cluster.redisPort("w2"))) {
            redis.call("JSON.SET", "cached", "$", "{\"on\":true}");
            listener.call("HELLO", "3");
            listener.call("CLIENT", "TRACKING", "ON");
            assertThat(listener.call("JSON.GET", "cached", "on")).isEqualTo("true");
            send("PATCH", "/kv/cached", MERGE_PATCH, "{\"on\":false}");
            assertThat(listener.read()).isEqualTo("[invalidate, [cached]]");
            listener.call("SUBSCRIBE", "__keyspace@0__:cached");
            redis.call("CONFIG", "SET", "notify-keyspace-events", "Kd");
            redis.call("JSON.TOGGLE", "cached", "$.on");
            assertThat(listener.read()).endsWith("json.toggle]");
        }
    }

    @Test
    void httpCreatesPatchesAndSelects() throws IOException {
        assertThat(send("PUT", "/kv/h?ttl=1h", Value.DOCUMENT + "; charset=utf-8", "{ \"a\": {\"b\": 1, \"c\": 2} }")
                        .status())
                .isEqualTo(201);
        String tag = send("PATCH", "/kv/h", MERGE_PATCH, "{\"a\":{\"b\":null},\"d\":[]}", "If-Match", "*")
                .headers()
                .firstValue("ETag")
                .orElseThrow();
        assertThat(http.send("w1", "GET", "/kv/h").text()).isEqualTo("{\"a\":{\"c\":2},\"d\":[]}");
        assertThat(http.send("w3", "GET", "/kv/h?path=$..c").text()).isEqualTo("[2]");
        assertThat(send("PATCH", "/kv/h", MERGE_PATCH, "{}", "If-Match", tag).status())
                .isEqualTo(200);
        RecordedExchange stale = send("PATCH", "/kv/h", MERGE_PATCH, "{}", "If-Match", tag);
        assertThat(stale.status()).isEqualTo(412);
        assertThat(stale.headers().firstValue("ETag").orElseThrow()).isNotEqualTo(tag);
        assertThat(send("PATCH", "/kv/h-new", MERGE_PATCH, "{\"a\":null}").status())
                .isEqualTo(201);
        assertThat(http.send("w1", "GET", "/kv?prefix=h-new").text()).contains(Value.DOCUMENT);
        http.sendJson("w1", "PUT", "/kv/h-string", "{\"value\":{\"a\":1}}");
        assertThat(List.of(
                        send("PUT", "/kv/h", Value.DOCUMENT, "{"),
                        send("PATCH", "/kv/h", MERGE_PATCH, "{"),
                        send("PATCH", "/kv/h-string", MERGE_PATCH, "{}"),
                        http.send("w1", "GET", "/kv/h?path=$.."),
                        http.send("w1", "GET", "/kv/h-string?path=$")))
                .allMatch(rejected -> rejected.status() == 400);
        try (RedisConnection redis = redis()) {
            assertThat(redis.call("JSON.GET", "h", "a")).isEqualTo("{\"c\":2}");
            assertThat(redis.call("TTL", "h")).startsWith(":3");
            assertThat(redis.call("GET", "h-string")).isEqualTo("{\"a\":1}");
            assertThat(redis.call("SCAN", "0", "MATCH", "h-*", "COUNT", "1000", "TYPE", "ReJSON-RL"))
                    .isEqualTo("[0, [h-new]]");
        }
    }

    @Test
    void theJavaClientAndTheCommandLineCreateDocumentsOfAnySize() throws IOException {
        String padding = "x".repeat(3 << 20);
        try (QuorateClient client = QuorateClient.connect(cluster.address("c1"));
                RedisConnection redis = redis()) {
            client.typed(Codec.ofDocuments(text -> text, text -> text)).put("large", "{\"s\": \"" + padding + "\"}");
            assertThat(send("PATCH", "/kv/large", MERGE_PATCH, "{\"n\":1}").status())
                    .isEqualTo(200);
            assertThat(redis.call("JSON.MGET", "large", "none", "missing", "n")).isEqualTo("[1, $-1, $-1]");
            assertThat(redis.call("SCAN", "0", "MATCH", "large", "COUNT", "1000", "TYPE", "ReJSON-RL"))
                    .isEqualTo("[0, [large]]");
            Value read = ((ReadResult.Found) client.get("large")).value();
            assertThat(read.isDocument()).isTrue();
            assertThat(read.bytes()).isEqualTo(Bytes.utf8("{\"s\":\"" + padding + "\",\"n\":1}"));
            assertThat(quorate("put", "cli", "[1, 2]", "--document").exitCode()).isZero();
            assertThat(redis.call("JSON.ARRAPPEND", "cli", ".", "3")).isEqualTo(":3");
            assertThat(quorate("get", "cli").output()).contains("[1,2,3]");
            assertThat(quorate("put", "cli", "[1", "--document").output()).contains("EOF while parsing a list");
        }
    }

    private RedisConnection database(int number, String... commands) throws IOException {
        RedisConnection redis = redis();
        redis.call("SELECT", Integer.toString(number));
        for (String command : commands) {
            assertThat(redis.call(command.split(" ", -1))).as(command).matches("\\+?OK|:\\d+");
        }
        return redis;
    }

    /** Single quotes stand for double quotes, in the request and in the response. */
    private String search(int database, String members) {
        RecordedExchange found =
                http.sendJson("w2", "POST", "/search?db=" + database, "{" + members.replace('\'', '"') + "}");
        return found.status() + " "
                + found.text().replaceAll("\"score\":[\\d.]+", "SCORE").replace('"', '\'');
    }

    @Test
    void httpAndTheCommandLineSearchDocumentsAndListIndexes() throws IOException {
        database(
                        1,
                        "FT.CREATE books ON JSON PREFIX 1 book: SCHEMA $.title AS title TEXT $.year AS year NUMERIC",
                        "JSON.SET book:1 $ {\"title\":\"Dune\",\"year\":1965}",
                        "JSON.SET book:2 $ {\"title\":\"Solaris\",\"year\":1961}",
                        "JSON.SET book:3 $ {\"title\":\"Ubik\",\"year\":1969}",
                        "JSON.SET book:4 $ {\"year\":\"unknown\"}")
                .close();
        assertThat(
                        search(
                                1,
                                "'index':'books','query':'@year:[$from +inf]','params':{'from':1962},'sort':'year','descending':true,'offset':1"))
                .isEqualTo(
                        "200 {'total':2,'results':[{'key':'book:1',SCORE,'document':{'title':'Dune','year':1965},'fields':{'year':'1965'}}]}");
        assertThat(search(1, "'index':'books','query':'$word','params':{'word':'ubik'},'fields':['$.year']"))
                .endsWith("[{'key':'book:3',SCORE,'fields':{'$.year':'1969'}}]}");
        assertThat(search(1, "'index':'books','query':'dune','fields':[]")).endsWith("[{'key':'book:1',SCORE}]}");
        assertThat(http.send("w3", "GET", "/indexes?db=1").text().replace('"', '\''))
                .contains(
                        "{'name':'books','keyType':'JSON','prefixes':['book:']",
                        "{'name':'year','identifier':'$.year','type':'NUMERIC'}")
                .contains("'documents':3", "'building':false,'progress':1,'failures':1", "'lastFailureKey':'book:4'");
        assertThat(http.send("c1", "GET", "/ui/api/indexes?db=9").text()).isEqualTo("{\"indexes\":[]}");

        assertThat(quorate("search", "books", "@year:[1960 1966]", "--sort", "year", "--db", "1")
                        .lines())
                .containsExactly(
                        "KEY     title    year", "book:2  Solaris  1961", "book:1  Dune     1965", "Results: 2 of 2.");
        assertThat(quorate("indexes", "--db", "1").output())
                .containsPattern("books +JSON +book:\\* +3 .* 1 +ready")
                .contains("Last error of books, at book:4: ");
        assertThat(quorate("search", "none", "*", "--db", "1").exitCode()).isEqualTo(4);
    }

    @Test
    void aVectorOfEachTypeIsGivenAsAnArrayOfNumbers() throws IOException {
        try (RedisConnection redis = database(2, "JSON.SET near $ {\"v\":[1,2]}", "JSON.SET far $ {\"v\":[9,9]}")) {
            for (String type : List.of("FLOAT32", "FLOAT64", "FLOAT16", "BFLOAT16", "INT8", "UINT8")) {
                redis.call(("FT.CREATE " + type
                                + " ON JSON SCHEMA $.v AS v VECTOR FLAT 6 DIM 2 DISTANCE_METRIC L2 TYPE " + type)
                        .split(" ", -1));
                assertThat(search(
                                2,
                                "'index':'%s','vectorType':'%1$s','query':'*=>[KNN 1 @v $v AS d]','params':{'v':[1,5]},'fields':['d']"
                                        .formatted(type)))
                        .endsWith("[{'key':'near',SCORE,'fields':{'d':'9'}}]}");
            }
        }
        assertThat(quorate(
                                "search",
                                "FLOAT32",
                                "*=>[KNN 1 @v $v AS d]",
                                "--vector",
                                "v=[9,8.5]",
                                "--field",
                                "d",
                                "--db",
                                "2",
                                "-o",
                                "json")
                        .output())
                .contains("\"key\":\"far\"", "\"fields\":{\"d\":\"0.25\"}");
    }

    @Test
    void aHashIsAnObjectAndAnInvalidSearchSaysWhy() throws IOException {
        database(3, "FT.CREATE h SCHEMA tag TAG", "HSET a tag x raw \0\1 $ 1,\"injected\":2")
                .close();
        String all = "'index':'h','query':'*',";
        assertThat(search(3, all + "'limit':1"))
                .contains("'tag':'x'", "'$':'1,\\'injected\\':2'", "'fieldsBase64':{'raw':'AAE='}")
                .doesNotContain("document");
        Map.ofEntries(
                        Map.entry("'index':'h'", "query must be a string"),
                        Map.entry("'index':'h','query':'@tag:{'", "Syntax error"),
                        Map.entry("'index':'h','query':'\\ud800'", "Unicode"),
                        Map.entry(all, "malformed"),
                        Map.entry(all + "'order':1", "Unknown member"),
                        Map.entry(all + "'limit':-1", "limit must be"),
                        Map.entry(all + "'limit':2000000000", "exceeds maximum"),
                        Map.entry(all + "'descending':true", "requires sort"),
                        Map.entry(all + "'fields':[1]", "Each field"),
                        Map.entry(all + "'params':{'v':[[1]]}", "array of numbers"),
                        Map.entry(all + "'params':{'v':[128]},'vectorType':'INT8'", "cannot hold"))
                .forEach((members, why) ->
                        assertThat(search(3, members)).startsWith("400 ").contains(why));
        assertThat(search(3, "'index':'none','query':'*'")).startsWith("404 ");
        assertThat(search(4, all + "'limit':1")).startsWith("404 ");
        assertThat(search(0, all + "'limit':1")).startsWith("400 ").contains("spans all partitions");
        assertThat(http.send("w1", "GET", "/indexes").text()).contains("spans all partitions");
    }

    private Quorate.Ended quorate(String... arguments) {
        return Quorate.run(Map.of("CONTROLLER", cluster.address("c1")), List.of(arguments));
    }
}
