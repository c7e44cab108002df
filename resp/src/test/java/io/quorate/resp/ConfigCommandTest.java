package io.quorate.resp;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.cluster.Durability;
import io.quorate.core.cluster.RedisConfig;
import io.quorate.core.cluster.SizeLimit;
import io.quorate.core.key.Database;
import io.quorate.core.port.AccessService;
import io.quorate.resp.execution.RedisSettings;
import io.quorate.resp.execution.ServerOptions;
import io.quorate.resp.execution.ServerParameters;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** CONFIG SET, CONFIG REWRITE and SHUTDOWN. */
class ConfigCommandTest {
    private RedisConfig config =
            RedisConfig.NONE.with(new SizeLimit(new Database(2), 5_000_000, SizeLimit.Policy.NOEVICTION));
    private int failures;
    private int shutdowns;
    private final FakeKeyspace keyspace = new FakeKeyspace();
    private final FakeConnection connection = new FakeConnection(keyspace, settings(), FakeConnection.newRegistry());

    private RedisSettings settings() {
        RedisSettings plain = FakeConnection.settings(7_001, false, false, AccessService.OPEN);
        ServerOptions server = plain.server();
        return new RedisSettings(
                plain.host(),
                plain.port(),
                plain.requestTimeoutMillis(),
                plain.commandTimeoutMillis(),
                plain.maxValueBytes(),
                plain.strictMultikey(),
                () -> config,
                plain.keepAliveSeconds(),
                plain.redeliver(),
                plain.memory(),
                plain.connectionHook(),
                plain.access(),
                plain.user(),
                plain.shared(),
                plain.mode(),
                plain.discovery(),
                new ServerOptions(
                        server.listeners(),
                        server.described(),
                        server.users(),
                        this::change,
                        Optional.of(() -> shutdowns++),
                        server.link()));
    }

    private void change(Optional<Long> maxBytes, Optional<SizeLimit.Policy> policy, Consumer<Optional<String>> done) {
        if (failures-- > 0) {
            done.accept(Optional.of("no controller is reachable"));
        } else {
            config = config.withDefaultLimit(maxBytes, policy);
            done.accept(Optional.empty());
        }
    }

    @ParameterizedTest
    @CsvSource({"3000000, 3000000", "3m, 3000000", "3MB, 3145728", "2gb, 2147483648", "1, 1048576", "0, 0"})
    void maxmemoryHasTheUnitsOfRedisAndAppliesToOtherDatabases(String given, String bytes) {
        connection.call("SELECT 1");
        assertThat(connection.call("CONFIG SET maxmemory " + given + " maxmemory-policy ALLKEYS-lru"))
                .isEqualTo("+OK");

        connection.call("SELECT 3");
        assertThat(connection.call("CONFIG GET maxmemory*")).contains(" " + bytes + " ", "allkeys-lru");
    }

    @Test
    void aChangeOutlastsTheFailoverOfAController() {
        failures = 3;
        connection.call("SELECT 1");
        connection.send("CONFIG SET maxmemory 2mb");
        connection.runTimers();

        assertThat(connection.replies()).isEqualTo("+OK");
        assertThat(config.defaultLimit().maxBytes()).isEqualTo(2 << 20);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
        0; maxmemory 2mb;                       is sharded
        2; maxmemory-policy allkeys-lru;        a limit of its own
        1; maxmemory 2mb timeout -1;            between 0 and
        1; timeout 5 maxmemory 2tb;             memory value
        1; timeout 5 maxmemory-policy lru;      one of the following: noeviction
        1; timeout 5 TIMEOUT 6;                 duplicate parameter
        1; timeout 5 maxclients 0;              between 1 and
        1; search-default-scorer BM25;          cannot change
        1; timeout 5 port 1;                    cannot change
        1; timeout 5 requirepass secret;        cannot change
        1; timeout 5 appendfsync maybe;         cannot change
        1; timeout 5 min-replicas-to-write 2;   cannot change
        1; timeout 5 save 60;                   Invalid save parameters
        1; timeout 5 save '60 1';               writes snapshots
        1; timeout 5 dbfilename x;              Unknown option
        """)
    void oneRefusedParameterChangesNothing(int database, String parameters, String reason) {
        connection.call("SELECT " + database);

        assertThat(connection.call("CONFIG SET " + parameters))
                .startsWith("-ERR ")
                .contains(reason);
        assertThat(config.limits()).noneMatch(limit -> limit.database().isSharded());
        assertThat(connection.call("CONFIG GET timeout")).endsWith(" 0");
    }

    @Test
    void parametersThatOnlyTuneRedisKeepTheirValues() {
        assertThat(connection.call("CONFIG SET save '' appendonly yes hz 50 list-max-ziplist-size -2 maxmemory 0"
                        + " appendfsync EverySec auto-aof-rewrite-min-size 1kb"))
                .isEqualTo("+OK");
        assertThat(connection.call("CONFIG GET save hz append* auto-aof-*"))
                .isEqualTo("*10 $11 appendfsync $8 everysec $10 appendonly $2 no"
                        + " $25 auto-aof-rewrite-min-size $4 1024 $2 hz $2 50 $4 save $0");
        assertThat(connection.call("CONFIG REWRITE")).isEqualTo("+OK");
    }

    @Test
    void aRelaxedDatabaseDoesNotClaimToSyncEveryWrite() {
        config = config.withDurability(new Database(1), Optional.of(Durability.RELAXED));
        assertThat(connection.call("CONFIG SET appendfsync always")).isEqualTo("+OK");
        assertThat(connection.call("INFO persistence")).contains("durability:durable", "relaxed_databases:1");

        connection.call("SELECT 1");

        assertThat(connection.call("CONFIG GET appendfsync")).endsWith("everysec");
        assertThat(connection.call("CONFIG SET appendfsync always")).contains("the selected database is relaxed");
        assertThat(connection.call("INFO persistence")).contains("durability:relaxed");
    }

    @Test
    void infoOmitsTheSizeOfADatabaseThatCannotBeCounted() {
        connection.call("SELECT 1");
        connection.call("CONFIG SET maxmemory 2mb");
        assertThat(connection.call("INFO memory")).contains("used_memory:");

        keyspace.heldScans = Optional.of(new ArrayDeque<>());
        connection.send("INFO memory");
        connection.runTimers();
        assertThat(connection.replies()).contains("maxmemory:2097152").doesNotContain("used_memory:");
    }

    @Test
    void rewriteFailsWhileARestartWouldUndoAChange() {
        assertThat(connection.call("CONFIG SET timeout 7 maxclients 12")).isEqualTo("+OK");
        assertThat(connection.call("CONFIG GET timeout maxclients"))
                .isEqualTo("*4 $10 maxclients $2 12 $7 timeout $1 7");
        assertThat(connection.call("CONFIG REWRITE")).startsWith("-ERR").contains("maxclients");

        connection.client.shared().parameters().change(Map.of(ServerParameters.MAX_CLIENTS, "10000"));
        connection.call("CONFIG SET timeout 0");
        assertThat(connection.call("CONFIG REWRITE")).isEqualTo("+OK");
    }

    @Test
    void onlyAValidShutdownOfANodeStopsIt() {
        assertThat(new FakeConnection(new FakeKeyspace()).call("SHUTDOWN")).contains("SIGTERM");
        assertThat(connection.call("SHUTDOWN ABORT")).contains("No shutdown in progress");
        assertThat(connection.call("SHUTDOWN LATER")).contains("syntax error");
        connection.send("MULTI", "SHUTDOWN", "EXEC");
        assertThat(connection.replies()).contains("not allowed inside a transaction", "EXECABORT");
        assertThat(shutdowns).isZero();

        assertThat(connection.call("SHUTDOWN NOSAVE now")).isEmpty();
        assertThat(shutdowns).isOne();
    }
}
