package io.quorate.node.redisconf;

import static io.quorate.node.redisconf.Configs.settings;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.node.access.DeclaredUser;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.config.Setting;
import io.quorate.node.config.Settings;
import io.quorate.transfer.load.RedisFiles;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NodeSettingsTest {
    private static final String TLS = "tls-port 6380; tls-cert-file c; tls-key-file k;";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        hz 1                                 | REDIS_PORT             | 6379
        hz 1                                 | REDIS_BIND             | *,-::*
        hz 1                                 | PROTECTED_MODE         | yes
        bind "127.0.0.1 -::1"                | REDIS_BIND             | 127.0.0.1,-::1
        maxmemory 1k                         | MAXMEMORY              | 1000
        maxmemory 1KB                        | MAXMEMORY              | 1024
        maxmemory 3m                         | MAXMEMORY              | 3000000
        maxmemory 2Gb                        | MAXMEMORY              | 2147483648
        maxmemory 7b                         | MAXMEMORY              | 7
        maxmemory-policy allkeys-lru         | MAXMEMORY_POLICY       | allkeys-lru
        notify-keyspace-events Ex            | NOTIFY_KEYSPACE_EVENTS | Ex
        timeout 300                          | REDIS_IDLE_TIMEOUT     | 300
        tcp-keepalive 0                      | REDIS_KEEPALIVE        | 7200
        maxclients 4000                      | REDIS_MAX_CLIENTS      | 4000
        unixsocket r.sock; dir /usr          | REDIS_SOCKET           | /usr/r.sock
        unixsocketperm 770                   | REDIS_SOCKET_MODE      | 770
        unixsocketperm 0                     | REDIS_SOCKET_MODE      | 700
        logfile ""                           | LOG_FILE               | ''
        logfile r.log                        | LOG_FILE               | /r.log
        loglevel WARNING                     | LOG_LEVEL              | warn
        loglevel warning; log-level trace    | LOG_LEVEL              | trace
        rename-command KEYS ""; rename-command a b= | RENAMED_COMMANDS | KEYS= a=b=
        search-default-scorer BM25STD        | SEARCH_SCORER          | BM25STD
        loadmodule redisearch.so default_scorer DISMAX | SEARCH_SCORER | DISMAX
        search-default-dialect 2             | SEARCH_DIALECT         | 2
        loadmodule redisearch.so default_dialect 3 | SEARCH_DIALECT   | 3
        log-format json                      | LOG_FORMAT             | json
        availability-zone a                  | ZONE                   | a
        cluster-port 7000                    | CLUSTER_PORT           | off
        redis-cluster-port 7000              | CLUSTER_PORT           | 7000
        tls-cert-file c                      | TLS_CERT_FILE          | ''
        """)
    void aDirectiveBecomesASetting(String lines, Setting setting, String expected) throws Exception {
        assertThat(settings(lines).text(setting)).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "port 65536",
                "port 0",
                "bind \"\"",
                "maxmemory 1.5gb",
                "maxmemory 1tb",
                "maxmemory 999999999999999999gb",
                "maxmemory-policy lru",
                "protected-mode true",
                "databases 0",
                "rename-command KEYS",
                "notify-keyspace-events Q",
                "password \" \"",
                "tls-port 6380",
                "dir /no/such/directory",
                "memory much"
            })
    void anInvalidValueNamesItsLine(String line) {
        assertThatThrownBy(() -> settings("hz 1;" + line))
                .hasMessageStartingWith("Standard input, line 2: '" + line.split(" ", 2)[0] + "' ");
    }

    @Test
    void tlsClientsNeedCertificatesByDefaultAndPlaintextEndsWithItsPort() throws Exception {
        assertThatThrownBy(() -> settings(TLS)).hasMessageContaining("needs tls-ca-cert-file");

        Settings both = settings(TLS + "tls-ca-cert-file ca");
        assertThat(both.text(Setting.TLS_AUTH_CLIENTS)).isEqualTo("yes");
        assertThat(both.text(Setting.TLS_CA_FILE)).isEqualTo("/ca");
        assertThat(both.isTrue(Setting.REQUIRE_TLS)).isFalse();

        Settings only = settings(TLS + "port 0; tls-auth-clients no");
        assertThat(only.text(Setting.REDIS_PORT)).isEqualTo("off");
        assertThat(only.text(Setting.REDIS_TLS_PORT)).isEqualTo("6380");
        assertThat(only.isTrue(Setting.REQUIRE_TLS)).isTrue();
    }

    @Test
    void theFilesAreThoseThatRedisWouldLoad() throws Exception {
        assertThat(Configs.ofLines("").files())
                .isEqualTo(new RedisFiles(
                        Path.of("/"), "dump.rdb", Optional.of(false), "appendonly.aof", "appendonlydir", true));
        assertThat(Configs.ofLines(
                                "dir /usr; dbfilename a; appendonly yes; appendfilename b; appenddirname c; aof-load-truncated no")
                        .files())
                .isEqualTo(new RedisFiles(Path.of("/usr"), "a", Optional.of(true), "b", "c", false));
        assertThatThrownBy(() -> Configs.ofLines("dbfilename /a").files()).hasMessageContaining("not a path");
    }

    @Test
    void instancesThatShareADirectoryHaveTheirOwnData() throws Exception {
        assertThat(new NodeSettings(Configs.ofLines("dir /usr"), false).config().directory())
                .hasToString("/usr/quorate");
        assertThat(new NodeSettings(Configs.ofLines("dir /usr; dbfilename dump-b.rdb"), false)
                        .config()
                        .directory())
                .hasToString("/usr/quorate-dump-b");
    }

    @ParameterizedTest
    @CsvSource({
        "hz 1, 8000",
        "port 6380, 8010",
        "port 16379, 8090",
        "port 6380; http-port 7000, 7000",
        "port 6380; address http://localhost:7000, 7000"
    })
    void theHttpPortFollowsThatOfRedisUnlessItIsChosen(String lines, int port) throws Exception {
        assertThat(Configs.node(lines).network().port()).isEqualTo(port);
    }

    @Test
    void theOtherPortsNeverIncludeThatOfRedis() throws Exception {
        for (int port = 7_990; port < 10_000; port++) {
            int http = Configs.node("port " + port).network().port();
            assertThat(port).isNotIn(http, http + 1, http + 1_000, http + 1_001);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        hz 1                                                   | 127.0.0.1
        bind 0.0.0.0                                           | 127.0.0.1
        protected-mode no                                      | 127.0.0.1
        protected-mode no; host 0.0.0.0                        | 0.0.0.0
        protected-mode no; join http://192.0.2.1:8000          | 0.0.0.0
        protected-mode no; bind 127.0.0.1 -::1                 | 127.0.0.1
        protected-mode no; bind 127.0.0.1 192.0.2.1; join http://192.0.2.2:8000 | 192.0.2.1
        protected-mode no; bind ::*                            | 127.0.0.1
        protected-mode no; host 127.0.0.1                      | 127.0.0.1
        protected-mode no; port 0; unixsocket s; http-port 8000 | 127.0.0.1
        join http://127.0.0.1:8100                             | 127.0.0.1
        requirepass x                                          | 0.0.0.0
        user default off                                       | 0.0.0.0
        password-file p                                        | 0.0.0.0
        requirepass x; bind 127.0.0.1                          | 127.0.0.1
        rename-command KEYS ""; requirepass x                  | 127.0.0.1
        requirepass x; bind 127.0.0.1; address http://192.0.2.1:8000 | 0.0.0.0
        """)
    void theOtherPortsFollowBindAndProtectedMode(String lines, String host) throws Exception {
        assertThat(Configs.node(lines).network().host()).isEqualTo(host);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        join http://192.0.2.1:8000                                | Protected mode keeps
        bind 0.0.0.0; protected-mode yes; host 0.0.0.0            | line 2: 'protected-mode' keeps
        bind 127.0.0.1; protected-mode no; address http://a:8000  | line 1: 'bind' keeps
        bind 192.0.2.1; protected-mode no; host 0.0.0.0           | line 1: 'bind' keeps
        secret-file s; bind 127.0.0.1; host 0.0.0.0               | line 2: 'bind' keeps
        user app on >pw; bind 127.0.0.1; host 0.0.0.0             | line 2: 'bind' keeps
        port 0; unixsocket s; join http://127.0.0.1:8100          | line 2: 'unixsocket' is the only way
        """)
    void withoutAPasswordNoPortIsMoreExposedThanRedis(String lines, String message) {
        assertThatThrownBy(() -> settings(lines)).hasMessageContaining(message).hasMessageContaining("requirepass");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        port 0                                           | true
        port 0; bind 0.0.0.0; requirepass x              | true
        bind ""                                          | true
        port 6379                                        | false
        port 0; http-port 8000                           | false
        port 0; requirepass x; host 0.0.0.0              | false
        port 0; requirepass x; join http://127.0.0.1:8100 | false
        """)
    void aSocketAloneMeansNoPortsUnlessOneIsAskedFor(String lines, boolean hasNoPorts) throws Exception {
        for (boolean inImage : List.of(false, true)) {
            assertThat(new NodeSettings(Configs.ofLines("unixsocket s;" + lines), inImage)
                            .config()
                            .member()
                            .hasNoPorts())
                    .isEqualTo(hasNoPorts);
        }
    }

    @Test
    void theImageOpensOnlyThePortOfRedis() throws Exception {
        NodeConfig image = new NodeSettings(Configs.ofLines(""), true).config();

        assertThat(image.security().isProtected()).isFalse();
        assertThat(image.network().host()).isEqualTo("127.0.0.1");
        assertThatThrownBy(() -> new NodeSettings(Configs.ofLines("join http://192.0.2.1:8000"), true).config())
                .hasMessageContainingAll("requirepass", "'protected-mode no'");
    }

    @Test
    void theVariablesOfOtherProgramsChangeNothing() throws Exception {
        Map<String, String> environment = Map.of(
                "PORT", "3000",
                "HOST", "0.0.0.0",
                "PASSWORD", "other",
                "REDIS_PASSWORD", "other",
                "REDIS_PORT", "tcp://192.0.2.1:6379",
                "QUORATE_PORT", "tcp://192.0.2.1:6379",
                "QUORATE_HTTP_PORT", "tcp://192.0.2.1:8000",
                "QUORATE_ZONE", "a");
        Settings settings = new NodeSettings(
                        RedisConf.read(List.of(), environment, InputStream.nullInputStream(), Path.of("/")), false)
                .given();
        Settings expected = settings("zone a");

        assertThat(Setting.values())
                .allSatisfy(setting -> assertThat(settings.text(setting)).isEqualTo(expected.text(setting)));
    }

    @Test
    void anErrorThatNamesASettingSaysHowToGiveIt() {
        assertThat(OwnSettings.withFlags("Set SECRET."))
                .isEqualTo("Set SECRET. For redis-server, SECRET is --secret or QUORATE_SECRET.");
        assertThat(OwnSettings.withFlags("REDIS_PORT is off.")).isEqualTo("--port is off.");
    }

    /** In the style of the Compose files and charts of popular applications. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "--save,60,1,--loglevel,warning",
                "--appendonly,yes,--requirepass,secret",
                "--save,,--appendonly,no,--maxmemory,256mb,--maxmemory-policy,allkeys-lru",
                "--save 20 1,--loglevel warning,--requirepass secret",
                "--maxmemory,0,--maxmemory-policy,volatile-lru,--tcp-backlog,511,--databases,16",
                "--port,6379,--protected-mode,no,--requirepass,secret,--masterauth,secret",
                "--bind,0.0.0.0,::,--appendfsync,everysec,--io-threads,4,--client-output-buffer-limit,pubsub 0 0 0"
            })
    void commonCommandLinesAreAccepted(String arguments) throws Exception {
        NodeConfig config =
                new NodeSettings(Configs.ofArguments(Path.of("/"), arguments.split(",", -1)), true).config();

        assertThat(config.security().users())
                .isEqualTo(
                        arguments.contains("requirepass") ? List.of(DeclaredUser.withPassword("secret")) : List.of());
    }
}
