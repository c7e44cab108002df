package io.quorate.node.redisconf;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DaemonTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            echo "Not ready after 30 s. Still waiting until: Redis's files are loaded."; echo ready | 0
            echo "Not ready after 30 s. Still waiting until: Redis's files are loaded."; exit 2     | 2
            echo "Not ready after 30 s. Still waiting until: map is known."                         | 6
            exit 0                                                                                  | 1
            """)
    void theCommandSucceedsOnlyIfTheNodeServes(String node, int exitCode) throws Exception {
        assertThat(Daemon.awaitReady(new ProcessBuilder("sh", "-c", node).start(), _ -> {}))
                .isEqualTo(exitCode);
    }
}
