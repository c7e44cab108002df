package io.quorate.client.routing;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Partitioner;
import io.quorate.api.Partitioning;
import io.quorate.client.http.Address;
import io.quorate.client.json.JsonReader;
import io.quorate.client.protocol.Scope;
import io.quorate.client.protocol.Target;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Parsing the partition map, and routing by it. */
class RouteTableReaderTest {
    private static final Bytes KEY = Bytes.utf8("k");
    private static final String MAP = """
            {"version":9,"cluster":"7d1f","partitions":2,"replicas":2,"writeQuorum":2,"news":[],
             "routes":{
              "0":{"partition":0,"term":3,"leader":{"worker":"w2","disk":"d2"},"establishedTerm":3,"learners":[],
               "configuration":{"members":[{"worker":"w1","disk":"d1"},{"worker":"w2","disk":"d2"}],"writeQuorum":2}},
              "1":{"partition":1,"term":4,"leader":null,"establishedTerm":3,"learners":[],
               "configuration":{"members":[{"worker":"w3","disk":"d3"},{"worker":"w1","disk":"d1"}],"writeQuorum":2}}},
             "workers":{"w1":{"http":"http://h1:1","peer":"h1:2"},"w2":{"http":"http://h2:1/","peer":"h2:2"},
              "w3":{"http":"http://h3:1","peer":"h3:2"}}}""";

    private static Optional<RouteTable> read(String map) {
        return RouteTableReader.read(JsonReader.read(Bytes.utf8(map)).orElseThrow());
    }

    @Test
    void theLeaderComesFirstThenTheOtherReplicasThenAllOthers() {
        RouteTable table = read(MAP).orElseThrow();

        assertThat(table.candidates(Scope.DEFAULT.target(keyOf(0)), 0, ""))
                .extracting(worker -> worker.address().toString())
                .containsExactly("http://h2:1", "http://h1:1", "http://h3:1");
        assertThat(table.candidates(Scope.DEFAULT.target(keyOf(1)), 0, ""))
                .extracting(worker -> worker.id().orElseThrow())
                .containsExactly("w3", "w1", "w2");
    }

    @Test
    void theReplicasOfAKeyAreRotated() {
        RouteTable table = read(MAP).orElseThrow();
        Target key = Scope.DEFAULT.target(keyOf(0));
        List<KnownWorker> all = table.candidates(key, 0, "");

        assertThat(IntStream.of(0, 1, 2, -1).mapToObj(turn -> table.candidates(key, turn, "")))
                .extracting(inTurn ->
                        inTurn.stream().map(worker -> worker.id().orElseThrow()).toList())
                .containsExactly(
                        List.of("w2", "w1", "w3"),
                        List.of("w1", "w2", "w3"),
                        List.of("w2", "w1", "w3"),
                        List.of("w1", "w2", "w3"));
        assertThat(RouteTable.of(all).candidates(key, 1, "")).isEqualTo(all);
    }

    @Test
    void keysAreRoutedByTheMapsPartitionerIfItIsKnown() {
        String map = MAP.replace("\"partitions\":2", "\"partitions\":16384,\"partitioner\":\"crc16\"");
        RouteTable unknown = read(map.replace("crc16", "future")).orElseThrow();

        assertThat(read(map).orElseThrow().partition(Scope.DEFAULT.target(Bytes.utf8("foo"))))
                .hasValue(12_182);
        assertThat(unknown.partition(Scope.DEFAULT.target(KEY))).isEmpty();
        assertThat(unknown.candidates(Scope.DEFAULT.target(KEY), 0, "")).hasSize(3);
    }

    private static Bytes keyOf(int partition) {
        Partitioning two = new Partitioning(2);
        for (int i = 0; ; i++) {
            Bytes key = Bytes.utf8("k" + i);
            if (two.of(key) == partition) {
                return key;
            }
        }
    }

    @Test
    void aDatabaseIsRoutedToItsPartitionUnlessItIsSharded() {
        RouteTable without = read(MAP).orElseThrow();
        RouteTable table = read(MAP.replace("\"news\":[]", "\"databasePartitions\":[1,-1]"))
                .orElseThrow();

        assertThat(table.partition(new Target(0, keyOf(0)))).hasValue(1);
        assertThat(table.partition(new Target(1, keyOf(0)))).hasValue(0);
        assertThat(without.partition(new Target(0, keyOf(0)))).isEmpty();
        assertThat(table.replaces(without)).isTrue();
        assertThat(without.replaces(table)).isFalse();
    }

    @Test
    void aClusterWithoutPartitionsIsStillRouted() {
        String none = "{\"version\":1,\"cluster\":null,\"partitions\":0,\"routes\":{},"
                + "\"workers\":{\"w1\":{\"http\":\"http://h1:1\"}}}";

        assertThat(read(none).orElseThrow().candidates(Scope.DEFAULT.target(KEY), 0, ""))
                .hasSize(1);
    }

    @Test
    void aNewerMapOrAnotherClustersMapReplacesTheCurrentOne() {
        RouteTable table = read(MAP).orElseThrow();

        assertThat(table.replaces(table)).isFalse();
        assertThat(read(MAP.replace("\"version\":9", "\"version\":10"))
                        .orElseThrow()
                        .replaces(table))
                .isTrue();
        assertThat(read(MAP.replace("\"version\":9", "\"version\":8"))
                        .orElseThrow()
                        .replaces(table))
                .isFalse();
        assertThat(read(MAP.replace("\"version\":9", "\"version\":1").replace("7d1f", "8e20"))
                        .orElseThrow()
                        .replaces(table))
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "\"version\":9|\"version\":-1",
                "\"version\":9|\"other\":9",
                "\"partitions\":2|\"partitions\":3",
                "\"partitions\":2|\"partitions\":32768",
                "\"partitions\":2|\"partitions\":\"2\"",
                "\"partition\":1|\"partition\":2",
                "http://h1:1|ftp://h1:1",
                "http://h1:1|http://h1:1/path",
                "http://h1:1|http://",
                "http://h1:1|http://me@h1:1",
                "\"http\":\"http://h1:1\"|\"address\":1"
            })
    void anInvalidMapIsRejected(String part, String instead) {
        assertThat(MAP).contains(part);
        assertThat(read(MAP.replace(part, instead))).isEmpty();
    }

    @Test
    void replicasInTheClientsRegionAlwaysComeFirst() {
        List<KnownWorker> workers = Stream.of("eu1", "eu2", "us1", "us2")
                .map(host -> new KnownWorker(
                        Optional.empty(), Address.parse("http://" + host + ":1").orElseThrow(), host.substring(0, 2)))
                .toList();
        Map<String, KnownWorker> byId = new LinkedHashMap<>();
        workers.forEach(worker -> byId.put("w" + byId.size(), worker));
        var table = new RouteTable(
                "c", 1, 1, Optional.of(Partitioner.CRC16), Map.of(0, List.of("w0", "w1", "w2")), byId, List.of());
        for (int turn = 0; turn < 3; turn++) {
            assertThat(table.candidates(Scope.DEFAULT.target(KEY), turn, "us"))
                    .extracting(KnownWorker::region)
                    .containsExactly("us", "eu", "eu", "us");
        }
    }
}
