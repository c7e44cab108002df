package io.quorate.core.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Value;
import io.quorate.api.WriteRequest;
import io.quorate.core.cluster.Configuration;
import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.Now;
import io.quorate.core.worker.health.InitialCatchUp;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Worker w3 was down while w1 and w2 committed more entries, and has started again. */
class InitialCatchUpTest {
    private static final String ONE_ENTRY_AT_A_TIME = "append 1 flight 1";
    private static final long LONG_NANOS = 2 * InitialCatchUp.LEADERLESS_WAIT_NANOS;

    private final ScenarioCluster cluster = new ScenarioCluster();
    private final ScenarioScript script = new ScenarioScript(cluster);
    private final InitialCatchUp catchUp = new InitialCatchUp();

    private void w3MissesWritesAndRestarts(String settings, long pauseNanos) {
        run("workers w1 w2 w3 quorum 2 " + settings, "create term 1", "sync", "lead w1 term 1", "settle");
        run("crash w3");
        for (int i = 0; i < 5; i++) {
            Command put = new Command.Put(Bytes.utf8("k"), Value.json(Integer.toString(i)));
            cluster.write("k=" + i, "w1", WriteRequest.of(put), 10_000 * Now.NANOS_PER_MILLI);
            cluster.settle();
            cluster.pass(pauseNanos);
            cluster.settle();
        }
        run("restart w3");
    }

    @Test
    void itIsCompleteOnlyWithTheLastCommittedEntry() {
        w3MissesWritesAndRestarts(ONE_ENTRY_AT_A_TIME, 0);
        for (int round = 0; round < 100 && lastIndex("w3") < lastIndex("w1"); round++) {
            assertThat(isComplete()).isFalse();
            run("deliver w1 w3", "sync w3", "deliver w3 w1");
        }

        assertThat(isComplete()).isTrue();
    }

    @Test
    void aSnapshotThatNoEntryFollowsCompletesIt() {
        w3MissesWritesAndRestarts("retain 0", LONG_NANOS);
        assertThat(isComplete()).isFalse();

        cluster.settle();

        assertThat(lastIndex("w3")).isEqualTo(lastIndex("w1"));
        assertThat(isComplete()).isTrue();
    }

    @Test
    void aWorkerThatTheLeaderCannotReachNeverCompletes() {
        w3MissesWritesAndRestarts(ONE_ENTRY_AT_A_TIME, 0);
        run("cut w1 w3");
        assertThat(isComplete()).isFalse();

        cluster.pass(LONG_NANOS);

        assertThat(isComplete()).isFalse();
    }

    @Test
    void anOutageDoesNotUndoIt() {
        w3MissesWritesAndRestarts(ONE_ENTRY_AT_A_TIME, 0);
        cluster.settle();
        assertThat(isComplete()).isTrue();

        run("crash w1", "crash w2", "fence w3 term 2");
        cluster.route(2, Optional.empty(), 1, configuration());

        assertThat(isComplete()).isTrue();
    }

    @Test
    void aPartitionWithoutALeaderIsWaitedForOnlyForAWhile() {
        w3MissesWritesAndRestarts(ONE_ENTRY_AT_A_TIME, 0);
        cluster.route(2, Optional.empty(), 1, configuration());
        cluster.settle();
        assertThat(isComplete()).as("it follows the leader of an older term").isFalse();

        cluster.pass(InitialCatchUp.LEADERLESS_WAIT_NANOS);

        assertThat(isComplete()).isTrue();
    }

    @Test
    void theOnlyWorkerNeverStopsWaitingForALeader() {
        run("workers w3 quorum 1", "create term 1", "sync");
        cluster.route(2, Optional.empty(), 1, new Configuration(List.of(new Member("w3", new UUID(9, 9))), 1));
        cluster.settle();
        assertThat(isComplete()).isFalse();

        cluster.pass(LONG_NANOS);

        assertThat(isComplete()).isFalse();
    }

    @Test
    void aWorkerOnANewDiskWaitsUntilTheOldOneIsReplaced() {
        w3MissesWritesAndRestarts(ONE_ENTRY_AT_A_TIME, 0);
        Member leader = cluster.worker("w1").member;
        Member second = cluster.worker("w2").member;
        Member oldDisk = new Member("w3", new UUID(9, 9));
        cluster.route(1, Optional.of(leader), 1, new Configuration(List.of(leader, second, oldDisk), 2));
        cluster.settle();
        assertThat(isComplete()).isFalse();

        cluster.route(1, Optional.of(leader), 1, new Configuration(List.of(leader, second), 2));

        assertThat(isComplete()).isTrue();
    }

    private void run(String... lines) {
        Stream.of(lines).forEach(script::run);
    }

    private Configuration configuration() {
        return cluster.route().orElseThrow().configuration();
    }

    private long lastIndex(String worker) {
        return cluster.worker(worker).report().orElseThrow().last().index();
    }

    private boolean isComplete() {
        ScenarioWorker worker = cluster.worker("w3");
        List<Boolean> response = new ArrayList<>();
        worker.act(core -> response.add(catchUp.isComplete(worker.member, core, worker.now())));
        return response.getFirst();
    }
}
