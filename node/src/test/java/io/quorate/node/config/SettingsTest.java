package io.quorate.node.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.node.metadata.ControllerPeer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Precedence and validation of settings. */
class SettingsTest {

    @TempDir
    Path directory;

    /** An empty string means that the source does not set the value. */
    @ParameterizedTest
    @CsvSource({
        "1.5, 3, 4, 1500",
        "'',  3, 4, 3000",
        "'', '', 4, 4000",
        "'', '', '', 2000",
        "'  ', '  ', 0.25, 250",
        "0.5, '', 4, 500"
    })
    void precedenceIsFlagThenEnvironmentThenFileThenDefault(String flag, String environment, String file, long millis)
            throws Exception {
        Setting setting = Setting.REQUEST_TIMEOUT;
        Settings settings = Settings.of(
                Role.WORKER,
                Map.of(setting, flag),
                Map.of(setting.variable(), environment),
                new PropertiesFile("some.properties", Map.of(setting, file)));

        assertThat(settings.millis(setting)).isEqualTo(millis);
    }

    static Stream<Arguments> wrongValues() {
        return Stream.of(
                Arguments.of(Role.CONTROLLER, Setting.WRITE_QUORUM, "0"),
                Arguments.of(Role.CONTROLLER, Setting.WRITE_QUORUM, "8"),
                Arguments.of(Role.CONTROLLER, Setting.WRITE_QUORUM, "two"),
                Arguments.of(Role.CONTROLLER, Setting.WRITE_QUORUM, "-1"),
                Arguments.of(Role.CONTROLLER, Setting.WRITE_QUORUM, "99999999999"),
                Arguments.of(Role.WORKER, Setting.REPLICA_PORT, "off"),
                Arguments.of(Role.CONTROLLER, Setting.PARTITIONS, "48"),
                Arguments.of(Role.CONTROLLER, Setting.PARTITIONS, "32768"),
                Arguments.of(Role.CONTROLLER, Setting.HEARTBEAT_TIMEOUT, "6 apples"),
                Arguments.of(Role.CONTROLLER, Setting.HEARTBEAT_TIMEOUT, "1e3"),
                Arguments.of(Role.CONTROLLER, Setting.WORKERS, "http://w1:8001,w2"),
                Arguments.of(Role.CONTROLLER, Setting.CONTROLLERS, "c1=http://a:1"),
                Arguments.of(Role.WORKER, Setting.REQUEST_TIMEOUT, "0.01"),
                Arguments.of(Role.WORKER, Setting.PORT, "65536"),
                Arguments.of(Role.WORKER, Setting.ID, "w 1"),
                Arguments.of(Role.WORKER, Setting.ID, "../w1"),
                Arguments.of(Role.WORKER, Setting.ADDRESS, "localhost:8001"),
                Arguments.of(Role.WORKER, Setting.ADDRESS, "https://localhost:8001"),
                Arguments.of(Role.WORKER, Setting.ADDRESS, "http://localhost:8001/kv"),
                Arguments.of(Role.WORKER, Setting.CONTROLLER_ADDRESSES, "controller:8000"),
                Arguments.of(Role.WORKER, Setting.STORAGE, "mongo"),
                Arguments.of(Role.WORKER, Setting.MEMORY, "2TB"),
                Arguments.of(Role.WORKER, Setting.MEMORY, "8888888888888GiB"),
                Arguments.of(Role.WORKER, Setting.ZONE, "gr\uFFFDn"),
                Arguments.of(Role.WORKER, Setting.MEMORY, "1KiB"),
                Arguments.of(Role.WORKER, Setting.MAX_VALUE_BYTES, "513MiB"),
                Arguments.of(Role.WORKER, Setting.ADVERTISE_PEER, "worker1"),
                Arguments.of(Role.WORKER, Setting.LOG_FORMAT, "xml"),
                Arguments.of(Role.WORKER, Setting.ZONE, "a\nb"));
    }

    @ParameterizedTest
    @MethodSource("wrongValues")
    void anInvalidValueIsRejectedWithItsSourceAndTheValidRange(Role role, Setting setting, String value) {
        assertThatThrownBy(() -> Settings.of(role, Map.of(), Map.of(setting.variable(), value), PropertiesFile.NONE))
                .isInstanceOf(InvalidSettingsException.class)
                .message()
                .startsWith(setting.variable() + " is '" + value + "' (from the environment): it must be ");
    }

    @ParameterizedTest
    @EnumSource(Setting.class)
    void everyDefaultIsValid(Setting setting) {
        assertThat(setting.defaultValue().isEmpty() || setting.type().accepts(setting.defaultValue()))
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "CONTROLLER, --controller",
        "WRITE_QUORUM, --write-quorum",
        "DATA_DIR, --data-dir",
        "REQUEST_TIMEOUT, --request-timeout"
    })
    void theFlagIsDerivedFromTheVariable(String variable, String flag) {
        assertThat(Setting.forVariable(variable))
                .get()
                .extracting(Setting::flag)
                .isEqualTo(flag);
    }

    @Test
    void settingsOfOtherRolesAreIgnored() throws Exception {
        Settings settings = Settings.of(
                Role.CONTROLLER, Map.of(), Map.of("STORAGE", "nonsense", "PATH", "/bin"), PropertiesFile.NONE);

        assertThat(settings.isGiven(Setting.STORAGE)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "WRITE_QUORUM, 3, REPLICAS, 2",
        "WRITE_QUORUM, 4, LOG_LEVEL, info",
        "REPLICAS, 1, LOG_LEVEL, info",
        "HEARTBEAT_TIMEOUT, 0.5, LOG_LEVEL, info",
        "HEARTBEAT_TIMEOUT, 6, HEARTBEAT_INTERVAL, 3",
        "CONTROLLERS, 'c1@a:1:2,c2@a:3:4', ID, c1",
        "CONTROLLERS, 'c1@a:1:2,c2@a:3:4,c2@a:5:6', ID, c1",
        "CONTROLLERS, 'c1@a:1:2,c2@a:3:4,c3@a:5:6', ID, c9",
        "CONTROLLERS, 'c1@a:1:2,c2@a:3:4,c3@a:5:6', LOG_LEVEL, info"
    })
    void conflictingSettingsAreRejected(String one, String value, String other, String otherValue) {
        assertThatThrownBy(() -> TestConfigs.of(Role.CONTROLLER, Map.of(one, value, other, otherValue)))
                .isInstanceOf(InvalidSettingsException.class)
                .hasMessageNotContaining("\n");
    }

    @Test
    void aControllerGroupIsParsed() throws Exception {
        String written = "c1@10.0.0.1:8000:9000,c2@[::1]:8100:9100,c3@ctl3:8200:9200";
        NodeConfig config = TestConfigs.of(Role.CONTROLLER, Map.of("CONTROLLERS", written, "ID", "c2"));

        assertThat(config.controller().group())
                .containsExactly(
                        new ControllerPeer("c1", "http://10.0.0.1:8000", "10.0.0.1", 9000),
                        new ControllerPeer("c2", "http://[::1]:8100", "[::1]", 9100),
                        new ControllerPeer("c3", "http://ctl3:8200", "ctl3", 9200));
    }

    @ParameterizedTest
    @CsvSource({
        "64MiB, 67108864",
        "1g, 1073741824",
        "16777216, 16777216",
        "20000 KB, 20480000",
        "64Mi, 67108864",
        "0.5G, 536870912"
    })
    void sizesHaveUnits(String written, long bytes) throws Exception {
        Settings settings = Settings.of(Role.WORKER, Map.of(), Map.of("MEMORY", written), PropertiesFile.NONE);

        assertThat(settings.bytes(Setting.MEMORY)).isEqualTo(bytes);
    }

    @ParameterizedTest
    @CsvSource({"yes, true", "TRUE, true", "on, true", "1, true", "no, false", "False, false", "off, false", "0, false"
    })
    void booleansHaveSeveralSpellings(String written, boolean yes) throws Exception {
        Settings settings = Settings.of(Role.WORKER, Map.of(), Map.of("ALLOW_FLUSH", written), PropertiesFile.NONE);
        assertThat(settings.isTrue(Setting.ALLOW_FLUSH)).isEqualTo(yes);
    }

    @ParameterizedTest
    @CsvSource({"2, 2000", "0.5, 500", "700ms, 700", "3s, 3000", "1.5 s, 1500", "2m, 120000"})
    void timesHaveUnits(String written, long millis) throws Exception {
        Settings settings = Settings.of(Role.WORKER, Map.of(), Map.of("REQUEST_TIMEOUT", written), PropertiesFile.NONE);
        assertThat(settings.millis(Setting.REQUEST_TIMEOUT)).isEqualTo(millis);
    }

    @Test
    void aFileServesBothRolesAndAcceptsBothNameStyles() throws Exception {
        Path file = Files.writeString(
                directory.resolve("quorate.properties"),
                "# of all\nWRITE_QUORUM=1\ncheck-interval=0.5\nstorage=json\n");

        PropertiesFile read = PropertiesFile.read(file);

        assertThat(Settings.of(Role.WORKER, Map.of(), Map.of(), read).lowerCase(Setting.STORAGE))
                .isEqualTo("json");
        assertThat(Settings.of(Role.CONTROLLER, Map.of(), Map.of(), read).millis(Setting.CHECK_INTERVAL))
                .isEqualTo(500);
    }

    @Test
    void anUnknownNameInTheFileIsRejected() throws Exception {
        Path file = Files.writeString(directory.resolve("quorate.properties"), "WRITE_QUORUMM=1\n");

        assertThatThrownBy(() -> PropertiesFile.read(file))
                .isInstanceOf(InvalidSettingsException.class)
                .hasMessageContaining("unknown setting 'WRITE_QUORUMM'");
    }

    @Test
    void aMissingFileIsRejected() {
        assertThatThrownBy(() -> PropertiesFile.read(directory.resolve("none")))
                .isInstanceOf(InvalidSettingsException.class)
                .hasMessageContaining("--config");
    }
}
