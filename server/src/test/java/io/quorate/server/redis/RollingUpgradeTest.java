package io.quorate.server.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Outcome;
import io.quorate.api.Problem;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Redis commands while a node of release 0.2.0 is in the cluster. */
class RollingUpgradeTest {

    private final FakeKeyspace cluster = new FakeKeyspace();
    private final FakeConnection connection = new FakeConnection(cluster);

    RollingUpgradeTest() {
        cluster.level = 3;
    }

    @AfterEach
    void noNewRequestWasSent() {
        assertThat(cluster.runs).isEmpty();
    }

    @Test
    void aConflictingUpdateIsRetriedUntilItSucceeds() {
        IntStream.range(0, 100).forEach(i -> cluster.afterReads.add(() -> cluster.store("k", "v" + i)));
        connection.send("APPEND k x");
        connection.runTimers();
        assertThat(connection.replies()).isEqualTo(":4");
        assertThat(cluster.text("k")).isEqualTo("v99x");
    }

    @Test
    void aTemporaryRejectionIsRetried() {
        cluster.nextWrites.add(new Outcome.NotApplied(Problem.NO_QUORUM, "the followers are slow"));
        cluster.nextWrites.add(new Outcome.NotApplied(Problem.OVERLOADED, "the log is full"));
        connection.send("INCR k");
        connection.runTimers();
        assertThat(connection.replies()).isEqualTo(":1");
    }

    @Test
    void aLargeCommandIsSplitIntoWritesThatOldLeadersAccept() {
        String pairs = IntStream.range(0, 300).mapToObj(i -> "{t}" + i + " v").collect(Collectors.joining(" "));
        assertThat(connection.call("MSET " + pairs)).isEqualTo("+OK");
        assertThat(cluster.writes).map(write -> write.commands().size()).containsExactly(128, 128, 44);
    }

    @Test
    void aWatchedKeyIsCompared() {
        connection.send("WATCH k", "SET k 1", "MULTI", "SET k 2", "EXEC", "WATCH k", "MULTI", "SET k 3", "EXEC");
        assertThat(connection.replies()).isEqualTo("+OK +OK +OK +QUEUED *-1 +OK +OK +QUEUED *1 +OK");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT 1",
                "SETBIT k 7 1",
                "RENAME k k",
                "OBJECT ENCODING k",
                "EVAL 'return 1' 0",
                "PUBLISH c m",
                "CONFIG SET notify-keyspace-events Ex"
            })
    void aNewCommandWaitsForTheUpgrade(String command) {
        assertThat(connection.call(command)).startsWith("-TRYAGAIN ").contains("once every node has been upgraded");
    }
}
