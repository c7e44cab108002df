package io.quorate.acceptance.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.RedisProtocol;
import redis.clients.jedis.args.SortingOrder;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.json.Path2;
import redis.clients.jedis.search.Document;
import redis.clients.jedis.search.FTCreateParams;
import redis.clients.jedis.search.FTSearchParams;
import redis.clients.jedis.search.IndexDataType;
import redis.clients.jedis.search.RediSearchUtil;
import redis.clients.jedis.search.SearchResult;
import redis.clients.jedis.search.aggr.AggregateIterator;
import redis.clients.jedis.search.aggr.AggregationBuilder;
import redis.clients.jedis.search.aggr.AggregationResult;
import redis.clients.jedis.search.aggr.Reducers;
import redis.clients.jedis.search.schemafields.GeoField;
import redis.clients.jedis.search.schemafields.NumericField;
import redis.clients.jedis.search.schemafields.TagField;
import redis.clients.jedis.search.schemafields.TextField;
import redis.clients.jedis.search.schemafields.VectorField;

/** Checks that Jedis parses the replies of the search commands, whose layout depends on the protocol version. */
final class JedisSearches implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final String INDEX = "bikes";

    private final RedisClient redis;

    JedisSearches(int port, RedisProtocol protocol) {
        redis = RedisClient.builder()
                .hostAndPort("127.0.0.1", port)
                .clientConfig(DefaultJedisClientConfig.builder()
                        .protocol(protocol)
                        .timeoutMillis((int) TIMEOUT.toMillis())
                        .build())
                .build();
        redis.ftCreate(
                INDEX,
                FTCreateParams.createParams().prefix("bike:"),
                TextField.of("name"),
                TagField.of("kind"),
                NumericField.of("price").sortable(),
                GeoField.of("shop"));
        add(1, "Folding bike", "city", 300, "13.40,52.52");
        add(2, "Racing bike for races", "road", 900, "13.06,52.40");
        add(3, "Cargo bike", "city", 500, "2.35,48.86");
        add(4, "Tandem that won a race long ago", "road", 700, "2.35,48.86");
        add(5, "Scooter", "kids", 50, "2.35,48.86");
    }

    private void add(int id, String name, String kind, int price, String shop) {
        redis.hset("bike:" + id, Map.of("name", name, "kind", kind, "price", "" + price, "shop", shop, "id", "" + id));
    }

    private List<String> find(String index, String query) {
        return redis.ftSearch(index, query, new FTSearchParams().noContent()).getDocuments().stream()
                .map(Document::getId)
                .toList();
    }

    void checkSearches() {
        assertThat(redis.ftSearch(INDEX, "@kind:{city} @shop:[13.4 52.5 50 km]").getDocuments())
                .extracting(Document::getId, bike -> bike.get("name"), bike -> bike.get("id"))
                .containsExactly(tuple("bike:1", "Folding bike", "1"));

        SearchResult page = redis.ftSearch(
                INDEX,
                "@price:[$least +inf]",
                new FTSearchParams()
                        .addParam("least", 100)
                        .sortBy("price", SortingOrder.DESC)
                        .limit(1, 2)
                        .returnFields("price"));
        assertThat(page.getTotalResults()).isEqualTo(4);
        assertThat(page.getDocuments())
                .extracting(bike -> bike.get("price"), bike -> bike.hasProperty("name"))
                .containsExactly(tuple("700", false), tuple("500", false));

        List<Document> ranked =
                redis.ftSearch(INDEX, "race", new FTSearchParams().withScores()).getDocuments();
        assertThat(ranked).extracting(Document::getId).containsExactly("bike:2", "bike:4");
        assertThat(ranked.getFirst().getScore()).isGreaterThan(ranked.getLast().getScore());
        assertThat(redis.ftTagVals(INDEX, "kind")).containsExactlyInAnyOrder("city", "road", "kids");
    }

    void checkVectorsOfDocuments() {
        redis.ftCreate(
                "points",
                FTCreateParams.createParams().on(IndexDataType.JSON).prefix("point:"),
                TagField.of("$.color").as("color"),
                new VectorField(
                                "$.at",
                                VectorField.VectorAlgorithm.HNSW,
                                Map.of("TYPE", "FLOAT32", "DIM", 2, "DISTANCE_METRIC", "L2"))
                        .as("at"));
        for (int x = 0; x < 5; x++) {
            String color = x % 2 == 0 ? "red" : "blue";
            redis.jsonSet("point:" + x, Path2.ROOT_PATH, "{\"color\":\"%s\",\"at\":[%d,0]}".formatted(color, x));
        }
        FTSearchParams nearest = new FTSearchParams()
                .addParam("origin", RediSearchUtil.toByteArray(new float[] {3.5f, 0}))
                .sortBy("distance", SortingOrder.ASC);
        assertThat(redis.ftSearch("points", "@color:{red}=>[KNN 2 @at $origin AS distance]", nearest)
                        .getDocuments())
                .extracting(point -> point.get("distance"), point -> point.get("$"))
                .containsExactly(
                        tuple("0.25", "{\"color\":\"red\",\"at\":[4,0]}"),
                        tuple("2.25", "{\"color\":\"red\",\"at\":[2,0]}"));
        assertThat(redis.ftDropIndexDD("points")).isEqualTo("OK");
        assertThat(redis.keys("point:*")).isEmpty();
    }

    void checkAggregations() {
        AggregationBuilder totals = new AggregationBuilder()
                .groupBy(
                        "@kind",
                        Reducers.count().as("bikes"),
                        Reducers.sum("@price").as("total"))
                .apply("@total / @bikes", "mean")
                .filter("@bikes > 1")
                .sortByDesc("@mean");
        assertThat(redis.ftAggregate(INDEX, totals).getRows())
                .extracting(row -> row.getString("kind"), row -> row.getLong("bikes"), row -> row.getDouble("mean"))
                .containsExactly(tuple("road", 2L, 800.0), tuple("city", 2L, 400.0));
    }

    void checkCursors() {
        AggregationBuilder byPrice =
                new AggregationBuilder().sortByAsc("@price").cursor(2);
        List<List<Long>> pages = new ArrayList<>();
        try (AggregateIterator cursor = redis.ftAggregateIterator(INDEX, byPrice)) {
            cursor.forEachRemaining(page -> pages.add(prices(page)));
        }
        assertThat(pages).containsExactly(List.of(50L, 300L), List.of(500L, 700L), List.of(900L));

        long cursor = redis.ftAggregate(INDEX, byPrice).getCursorId();
        assertThat(prices(redis.ftCursorRead(INDEX, cursor, 1))).containsExactly(500L);
        assertThat(redis.ftCursorDel(INDEX, cursor)).isEqualTo("OK");
        assertThatThrownBy(() -> redis.ftCursorRead(INDEX, cursor, 1))
                .isInstanceOf(JedisDataException.class)
                .hasMessageContaining("Cursor not found");
    }

    private static List<Long> prices(AggregationResult page) {
        return page.getRows().stream().map(row -> row.getLong("price")).toList();
    }

    void checkAdministration() {
        assertThat(redis.ftAliasAdd("stock", INDEX)).isEqualTo("OK");
        assertThat(redis.ftAlter(INDEX, NumericField.of("id"))).isEqualTo("OK");
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(redis.ftInfo("stock")).containsEntry("indexing", 0L));
        assertThat(find("stock", "@id:[3 3]")).containsExactly("bike:3");
        assertThat(redis.ftInfo(INDEX)).containsEntry("index_name", INDEX).containsEntry("num_docs", 5L);
        assertThat(redis.ftList()).containsExactly(INDEX);

        assertThat(redis.ftDropIndex(INDEX)).isEqualTo("OK");
        assertThat(redis.dbSize()).isEqualTo(5);
        assertThatThrownBy(() -> find("stock", "*"))
                .isInstanceOf(JedisDataException.class)
                .hasMessageContaining("no such index");
    }

    @Override
    public void close() {
        redis.close();
    }
}
