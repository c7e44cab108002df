package io.quorate.node.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.node.config.NodeConfig;
import io.quorate.node.config.Role;
import io.quorate.node.config.TestConfigs;
import io.quorate.node.directory.TestDirectories;
import io.quorate.node.startup.NodeHome;
import io.quorate.node.wiring.NodeLink.Contact;
import io.quorate.transfer.load.RedisFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class StartDeadlineTest {
    private static final Contact NONE = new Contact.None("connection refused");
    private static final Contact STALE = new Contact.Held("the disk of n is stale (restored from a snapshot), and");
    private static final List<String> UNMET = List.of("replicas have caught up");

    @TempDir
    private Path directory = Path.of("");

    private NodeConfig config(Map<String, String> given) throws Exception {
        return TestConfigs.of(Role.NODE, directory, given);
    }

    private NodeHome home() {
        return new NodeHome(directory, RedisFiles.in(directory), true);
    }

    private static long seconds(int seconds) {
        return Duration.ofSeconds(seconds).toNanos();
    }

    @Test
    void aMemberGivesUpOnlyWhileNoActiveControllerAnswers() throws Exception {
        StartDeadline deadline = new StartDeadline(config(Map.of()), 0);

        assertThat(deadline.check(home(), NONE, UNMET, false, false, seconds(59)))
                .isEmpty();
        assertThat(deadline.check(home(), STALE, UNMET, false, false, seconds(100)))
                .isEmpty();
        assertThat(deadline.check(home(), new Contact.Accepted(), UNMET, false, false, seconds(200)))
                .isEmpty();
        assertThat(deadline.check(home(), NONE, UNMET, false, false, seconds(259)))
                .isEmpty();
        assertThat(deadline.check(home(), NONE, UNMET, false, false, seconds(261))
                        .orElseThrow())
                .contains("within 60 s", "connection refused", "--join");
    }

    @Test
    void aNodeThatIsAloneWaitsForNothingButItsLoad() throws Exception {
        Files.createFile(directory.resolve("dump.rdb"));
        StartDeadline deadline = new StartDeadline(config(Map.of()), 0);

        assertThat(deadline.check(home(), STALE, UNMET, true, false, 1).orElseThrow())
                .endsWith("restore.signal");
        assertThat(deadline.check(home(), new Contact.Accepted(), UNMET, true, true, seconds(100)))
                .isEmpty();
        assertThat(deadline.check(home(), new Contact.Accepted(), UNMET, true, false, seconds(161))
                        .orElseThrow())
                .contains("replicas have caught up");
    }

    @Test
    void zeroMeansNoLimit() throws Exception {
        StartDeadline deadline = new StartDeadline(config(Map.of("START_TIMEOUT", "0")), 0);

        assertThat(deadline.check(home(), STALE, UNMET, true, false, seconds(100_000)))
                .isEmpty();
    }

    @Test
    @Timeout(60)
    void theFirstListedNodeGivesUpWithoutCreatingACluster() throws Exception {
        NodeConfig config = config(Map.of("START_TIMEOUT", "1ms", "JOIN", "http://127.0.0.1:8000,http://127.0.0.1:1"));

        assertThatThrownBy(() -> new Founding(NodeSecurity.read(config))
                        .identify(TestDirectories.node(directory), TestDirectories.state(directory)))
                .hasMessageContaining("No node has answered at http://127.0.0.1:1");
        assertThat(directory.resolve(".quorate")).isEmptyDirectory();
    }

    @Test
    void aMemberThatReachesAnotherClusterIsNotToldToEmptyItsDisk() throws Exception {
        String rejection = "the disk of b belongs to cluster 1, but …: start the worker on an empty data directory";

        assertThat(StartDeadline.explain(rejection, home(), false))
                .contains("do not delete it")
                .doesNotContain("empty data directory");
    }
}
