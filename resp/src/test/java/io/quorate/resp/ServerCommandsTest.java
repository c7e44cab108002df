package io.quorate.resp;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.resp.client.ClientRegistry;
import io.quorate.resp.command.CommandTable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** INFO, CONFIG, COMMAND and CLIENT. */
class ServerCommandsTest {
    private final FakeKeyspace cluster = new FakeKeyspace();
    private final ClientRegistry registry = FakeConnection.newRegistry();
    private final FakeConnection connection = new FakeConnection(cluster, FakeConnection.SETTINGS, registry);

    @Test
    void infoReturnsTheRequestedSection() {
        assertThat(connection.call("INFO server"))
                .contains("# Server redis_version:7.")
                .doesNotContain("# Stats");
        assertThat(connection.call("INFO CPU memory"))
                .contains("# Memory used_memory:", "# CPU used_cpu_sys:")
                .doesNotContain("used_memory:0", "# Keyspace");
        assertThat(connection.call("INFO nosuch")).isEqualTo("$0");
    }

    /** {@code redis-cli --stat} reads these fields. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "db0:keys=",
                "used_memory:",
                "connected_clients:1",
                "blocked_clients:0",
                "total_commands_processed:3",
                "total_connections_received:1",
                "bgsave_in_progress:0",
                "aof_rewrite_in_progress:0",
                "loading:0",
                "# Quorate partitions:16",
            })
    void infoWithoutASectionReturnsAllSections(String figure) {
        connection.call("SET a 1");
        connection.call("SET b 1 EX 100");
        assertThat(connection.call("INFO")).contains(figure);
    }

    @Test
    void infoHasTheFieldsThatDashboardsRead() {
        connection.call("WATCH a");
        assertThat(connection.call("INFO"))
                .contains(
                        "arch_bits:64",
                        "watching_clients:1",
                        "maxmemory_human:0B",
                        "rdb_last_bgsave_status:ok",
                        "aof_last_write_status:ok",
                        "pubsubshard_channels:0",
                        "connected_slaves:0",
                        "# Modules")
                .containsPattern("server_time_usec:\\d{16} ")
                .containsPattern("total_system_memory:[1-9]")
                .containsPattern("used_memory_peak_perc:[\\d.]+% ")
                .containsPattern("used_cpu_user_children:\\d");
    }

    @Test
    void infoReportsAFullDiskAsAFailedWrite() {
        cluster.checks.put("disk has room", false);
        assertThat(connection.call("INFO persistence")).contains("aof_last_write_status:err");
    }

    @Test
    void infoReportsTheTrafficSinceThePreviousSample() {
        registry.stats().inputBytes = 1 << 20;
        registry.stats().sample(2_000);
        registry.stats().inputBytes += 3_072;
        registry.stats().outputBytes += 1_024;
        registry.stats().sample(2_000);
        assertThat(connection.call("INFO stats"))
                .contains("instantaneous_input_kbps:1.50", "instantaneous_output_kbps:0.50");
    }

    @Test
    void memoryStatsDescribesTheProcess() {
        assertThat(connection.call("MEMORY STATS"))
                .containsPattern("peak.allocated :[1-9]\\d+ \\$15 total.allocated :[1-9]")
                .contains("clients.normal :", "fragmentation $");
        assertThat(connection.call("MEMORY STATS more")).startsWith("-ERR wrong number of arguments");
        connection.call("SET a 1");
        assertThat(connection.call("MEMORY USAGE a")).matches(":\\d+");
    }

    @Test
    void theKeyCountCoversTheWholeCluster() {
        connection.call("MSET a 1 b 2 c 3 d 4");
        connection.call("EXPIRE a 100");
        assertThat(connection.call("INFO keyspace"))
                .contains("db0:keys=4,expires=1")
                .doesNotContain("avg_ttl");
        assertThat(new FakeConnection(new FakeKeyspace()).call("INFO keyspace")).endsWith("# Keyspace");
    }

    @Test
    void someSettingsCanBeRead() {
        assertThat(connection.call("CONFIG GET save appendonly")).isEqualTo("*4 $10 appendonly $2 no $4 save $0");
        assertThat(connection.call("CONFIG SET save x")).startsWith("-ERR CONFIG SET failed");
    }

    @Test
    void commandsAreDescribed() {
        assertThat(connection.call("COMMAND COUNT"))
                .isEqualTo(":" + CommandTable.all().size());
        assertThat(connection.call("COMMAND INFO get nosuch"))
                .isEqualTo(
                        "*2 *10 $3 get :2 *1 +readonly :1 :1 :1 *3 +@string +@read +@fast *0 *1 *6 $5 flags *2 +RO +access"
                                + " $12 begin_search *4 $4 type $5 index $4 spec *2 $5 index :1 $9 find_keys *4 $4 type $5 range"
                                + " $4 spec *6 $7 lastkey :0 $7 keystep :1 $5 limit :0 *0 $-1");
        assertThat(connection.call("COMMAND DOCS get")).contains("summary", "Returns the value of a key.");
        assertThat(connection.call("COMMAND INFO bitop"))
                .contains(":-4 *1 +write :2 :-1 :1 *3 +@bitmap +@write +@slow");
    }

    @ParameterizedTest
    @CsvSource({
        "BITOP AND d a, *2 $1 d $1 a",
        "COPY a b REPLACE, *2 $1 a $1 b",
        "OBJECT ENCODING a, *1 $1 a",
        "EVAL s 1 a b, *1 $1 a",
        "PING, -ERR The command has no key arguments",
        "GET, -ERR Invalid number of arguments specified for command",
        "NOSUCH, -ERR Invalid command specified",
    })
    void theKeysOfACommandAreFound(String command, String expected) {
        assertThat(connection.call("COMMAND GETKEYS " + command)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "PATTERN GETE*, *1 $5 getex",
        "PATTERN nosuch, *0",
        "ACLCAT transaction, *5 $7 discard $4 exec $5 multi $7 unwatch $5 watch",
        "ACLCAT nosuch, *0",
        "MODULE json, *0",
        "FOO x, -ERR syntax error",
        "PATTERN, -ERR syntax error",
    })
    void commandsAreListedByAFilter(String filter, String expected) {
        assertThat(connection.call("COMMAND LIST FILTERBY " + filter)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "'', 1 2",
        "ID 2 7, 2",
        "TYPE normal, 1 2",
        "TYPE pubsub, ''",
    })
    void clientsAreListedByAFilter(String filter, String ids) {
        new FakeConnection(cluster, FakeConnection.SETTINGS, registry).call("PING");
        String expected = connection.call("CLIENT LIST " + filter);
        assertThat(expected.lines().map(line -> line.replaceFirst(".*\\bid=(\\d+) .*|.*", "$1")))
                .filteredOn(id -> !id.isEmpty())
                .containsExactly(ids.isEmpty() ? new String[0] : ids.split(" ", -1));
    }

    /** BullMQ finds its workers by names that contain the name of the queue. */
    @Test
    void aLongClientNameIsListedWhole() {
        String name = "n".repeat(200);
        connection.call("CLIENT SETNAME " + name);
        assertThat(connection.call("CLIENT LIST")).contains(" name=" + name + " ");
    }

    @ParameterizedTest
    @CsvSource({
        "ID, ERR syntax error",
        "ID x, ERR Invalid client ID",
        "TYPE, ERR syntax error",
        "TYPE foo, ERR Unknown client type 'foo'",
        "FOO bar, ERR syntax error",
    })
    void anUnknownFilterIsRejectedAsInRedis(String filter, String expected) {
        assertThat(connection.call("CLIENT LIST " + filter)).isEqualTo("-" + expected);
    }
}
