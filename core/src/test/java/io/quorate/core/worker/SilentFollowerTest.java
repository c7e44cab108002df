package io.quorate.core.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Value;
import io.quorate.api.WriteRequest;
import io.quorate.core.cluster.Now;
import io.quorate.core.message.PartitionReport;
import io.quorate.core.replica.catchup.Replicator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A leader under load, with one of its two followers unresponsive. */
class SilentFollowerTest {
    private static final long NOTICE_NANOS = 5 * Now.NANOS_PER_MILLI;

    private final ScenarioCluster cluster = new ScenarioCluster();
    private final ScenarioScript script = new ScenarioScript(cluster);

    @BeforeEach
    void w3FallsSilent() {
        script.run("workers w1 w2 w3 quorum 2 retain 0");
        script.run("create term 1");
        script.run("sync");
        script.run("lead w1 term 1");
        script.run("settle");
        script.run("cut w1 w3");
    }

    @Test
    void noAppendIsSentAfterTrimmedEntries() {
        cluster.pass(2 * Replicator.LAGGING_PEER_TIMEOUT_NANOS);
        for (int i = 0; i < Replicator.MAX_IN_FLIGHT + 100; i++) {
            put(i);
        }

        cluster.pass(NOTICE_NANOS);
        cluster.settle();
        script.run("join w1 w3");
        settleLong();

        script.run("expect w3 last 1-4197 applied 4197 has k=4195");
    }

    @Test
    void theFollowerTimesOutDespiteContinuedSending() {
        for (int i = 0; i < 100; i++) {
            put(i);
            cluster.pass(NOTICE_NANOS);
        }

        PartitionReport report = cluster.worker("w1").report().orElseThrow();

        assertThat(report.peers())
                .filteredOn(peer -> peer.member().worker().equals("w3"))
                .singleElement()
                .matches(peer -> !peer.close(), "is not said to be close");
    }

    private void put(int number) {
        Command put = new Command.Put(Bytes.utf8("k"), Value.json(Integer.toString(number)));
        cluster.write("k=" + number, "w1", WriteRequest.of(put), 10_000 * Now.NANOS_PER_MILLI);
        cluster.settle();
    }

    private void settleLong() {
        for (int i = 0; i < 10; i++) {
            cluster.pass(250 * Now.NANOS_PER_MILLI);
            cluster.settle();
        }
    }
}
