package io.quorate.node.redisconf;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.node.config.InvalidSettingsException;
import java.io.ByteArrayInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The syntax of Redis's configuration. */
class RedisConfTest {
    @TempDir
    Path directory = Path.of("");

    private RedisConf read(String... arguments) throws InvalidSettingsException {
        return Configs.ofArguments(directory, arguments);
    }

    private void write(String name, String text) throws Exception {
        Files.createDirectories(directory.resolve(name).getParent());
        Files.writeString(directory.resolve(name), text);
    }

    private static String password(RedisConf config) {
        return config.text(Directive.REQUIREPASS, "none");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        RequirePass AbC                | AbC
        requirepass a#b                | a#b
        requirepass "a b\\"\\x41\\q"   | a b"Aq
        requirepass "\\xc3\\xa4"       | ä
        requirepass à                  | à
        requirepass 'a\\'b\\n'         | a'b\\n
        requirepass a; requirepass b   | b
        requirepass a; requirepass ""  | ``
        `  # requirepass "a`           | none
        """)
    void valuesAreQuotedAsInRedisAndTheLastLineWins(String lines, String expected) throws Exception {
        assertThat(password(Configs.ofLines(lines))).isEqualTo(expected);
    }

    @Test
    void aFileMayHaveAByteOrderMarkWindowsLineEndsAndCommentsInAnyEncoding() throws Exception {
        Files.writeString(
                directory.resolve("r.conf"), "\u00EF\u00BB\u00BFport 1\r\n# \u00FC\r\nrequirepass x\r\n", ISO_8859_1);

        assertThat(read("r.conf").port(Directive.PORT, 0)).isEqualTo(1);
        assertThat(password(read("r.conf"))).isEqualTo("x");

        Files.writeString(directory.resolve("r.conf"), "port 1", UTF_16);
        assertThatThrownBy(() -> read("r.conf")).hasMessageContaining("save it as UTF-8");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        --requirepass,a "b\\                       | a "b\\
        --requirepass x                            | x
        --requirepass "x y",--hz,1                 | x y
        --requirepass,--x                          | --x
        --requirepass,-h                           | -h
        --requirepass=a=b                          | a=b
        --requirepass,x,--requirepass,             | ``
        --save,--requirepass,x                     | x
        --requirepass,x,--save                     | x
        --save,,--save,60,1,--save,9 1,--REQUIREPASS,x | x
        """)
    void argumentsAreReadAsRedisReadsThem(String arguments, String expected) throws Exception {
        assertThat(password(read(arguments.split(",", -1)))).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--requirepass",
                "--requirepass --appendonly yes",
                "--appendfsync --requirepass x",
                "--oom-score-adj-values --requirepass x",
                "--save 60"
            })
    void aMissingValueIsAnError(String arguments) {
        assertThatThrownBy(() -> read(arguments.split(" ", -1))).hasMessageMatching("Command line: '[a-z-]+' needs .*");
    }

    @Test
    void precedenceRisesFromTheFileOverStandardInputAndTheEnvironmentToTheArguments() throws Exception {
        write("r.conf", "id file\nzone file\nmemory 1\nhost file");
        RedisConf config = RedisConf.read(
                List.of("r.conf", "--host", "argument", "-"),
                Map.of("QUORATE_MEMORY", "3", "QUORATE_HOST", "variable", "ID", "other"),
                new ByteArrayInputStream("zone input\nmemory 2".getBytes(UTF_8)),
                directory);

        assertThat(Stream.of("id", "zone", "memory", "host")
                        .flatMap(name -> config.line(name).orElseThrow().values().stream()))
                .containsExactly("file", "input", "3", "argument");
    }

    @Test
    void anIncludedFileCountsAtItsPlaceAndIsRelativeToTheDirSoFar() throws Exception {
        write("r.conf", "port 1\ntimeout 1\ndir data\ninclude c*/*.conf\ninclude none/*.conf\ntimeout 4");
        write("data/conf.d/b.conf", "port 3\ntimeout 3");
        write("data/conf.d/a.conf", "port 2\nrequirepass a");
        write("data/conf.d/.hidden.conf", "nonsense");
        write("data/conf.d/c.conf.bak", "nonsense");

        RedisConf config = read("r.conf");

        assertThat(config.port(Directive.PORT, 0)).isEqualTo(3);
        assertThat(config.text(Directive.TIMEOUT, "")).isEqualTo("4");
        assertThat(password(config)).isEqualTo("a");
        assertThat(config.directory()).isEqualTo(directory.resolve("data"));
    }

    @Test
    void anErrorInAnIncludedFileNamesThatFile() throws Exception {
        write("r.conf", "include other.conf");
        assertThatThrownBy(() -> read("r.conf")).hasMessageContaining("r.conf, line 1: 'include' cannot read ");

        write("other.conf", "\n\nmaxmemroy 1gb");
        assertThatThrownBy(() -> read("r.conf"))
                .hasMessageStartingWith(directory.resolve("other.conf") + ", line 3: 'maxmemroy' is not a directive");

        write("other.conf", "include r.conf");
        assertThatThrownBy(() -> read("r.conf")).hasMessageContaining("includes itself");
    }

    @ParameterizedTest
    @ValueSource(strings = {"requirepass \"hunter2", "requirepass \"hunter2\"x", "requirepass hunter2 # mine"})
    void anErrorHasTheLineNumberButNotThePassword(String line) {
        assertThatThrownBy(() -> Configs.ofLines("port 1;" + line))
                .hasMessageStartingWith("Standard input, line 2: ")
                .hasMessageNotContaining("hunter2");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "loadmodule /modules/rejson.so;loadmodule libjson.so;loadmodule ./modules/redisearch/redisearch.so",
                "loadmodule ./modules/redisbloom/redisbloom.so",
                "loadmodule /lib/redistimeseries.so RETENTION_POLICY 20",
                "loadmodule /lib/rediscompat.so;loadmodule /lib/redisgears.so v8-plugin-path /lib/v8.so",
                "loadmodule /lib/libvalkey_bloom.so;loadmodule /lib/libsearch.so;loadmodule /lib/libvalkey_ldap.so",
                "backupdirname b;backup-sealed-ttl 0;off-cpu-tracking yes;hash-min-template-entries 0",
                "search-workers 4;search-_numeric-compress no;search.reader-threads 2;json.max-path-limit 64",
                "bf-error-rate 0.01;cf-bucket-size 2;ts-compaction-policy \"\"",
                "io-threads-client-types normal pubsub;preload-file \"\";tls-groups-mode strict",
                "forkless-policy prefer-forkless;repl-compression lz4;maxmemory-scripts 0;hotkeys-top-k 8",
                "notify-keyspace-events AKEocSTIV;maxclients 4294967295",
                "databases 1024;user app on ~* +@all"
            })
    void theDirectivesOfCurrentReleasesAndTheirModulesAreAccepted(String lines) {
        assertThatCode(() -> Configs.settings(lines)).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "replicaof a 1",
                "slaveof a 1",
                "loadmodule a.so;loadmodule /modules/rejson.so",
                "loadmodule a.so /modules/rejson.so",
                "cluster-enabled yes",
                "min-replicas-to-write 1",
                "min-slaves-to-write 2",
                "sentinel",
                "sentinel monitor m a 1 2",
                "import-mode yes",
                "preload-file rdb:/backup/dump.rdb",
                "tls-groups-mode strict"
            })
    void aDirectiveThatCannotBeIgnoredStopsTheStart(String line) {
        assertThatThrownBy(() -> Configs.ofLines("tls-port 1;" + line))
                .hasMessageStartingWith("Standard input, line 2: '" + line.split(" ", 2)[0] + "' ")
                .hasMessageNotContaining("not a directive");
    }

    @Test
    void suchADirectiveIsAcceptedIfItAsksForNothing() throws Exception {
        RedisConf config = Configs.ofLines("slaveof a 1; replicaof NO ONE; cluster-enabled no; hz 1; save 1 1; hz 2;"
                + "min-replicas-to-write 0; tls-ciphers HIGH; port 1");

        assertThat(config.ignored()).containsExactly("hz");
    }

    @Test
    void appendfsyncOnlySuggestsARelaxedDurability() throws Exception {
        assertThat(Configs.ofLines("appendfsync everysec; hz 1").suggestsRelaxed())
                .isTrue();
        assertThat(Configs.ofLines("appendfsync no; appendfsync always").suggestsRelaxed())
                .isFalse();
        assertThat(Configs.ofLines("appendfsync everysec; durability durable").suggestsRelaxed())
                .isFalse();
    }

    @Test
    void savePointsAddUpUntilAnEmptyLine() throws Exception {
        assertThat(Configs.ofLines("").savePoints()).isEqualTo("3600 1 300 100 60 10000");
        assertThat(Configs.ofLines("save 9 9; save ''; save 60 1; save 5 2").savePoints())
                .isEqualTo("60 1 5 2");
    }

    @Test
    void everyNameHasOneMeaning() {
        assertThat(Stream.of(
                                RedisConf.IGNORED.stream(),
                                Stream.of(Directive.values()).map(Directive::text),
                                Stream.of(Refusal.values()).flatMap(refusal -> refusal.names.stream()),
                                OwnSettings.byName().keySet().stream())
                        .flatMap(names -> names))
                .doesNotHaveDuplicates();
    }
}
