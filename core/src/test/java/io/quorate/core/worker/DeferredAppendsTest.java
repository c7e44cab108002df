package io.quorate.core.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Value;
import io.quorate.api.WriteRequest;
import io.quorate.core.cluster.Now;
import org.junit.jupiter.api.Test;

/** A busy partition with a member that the write quorum does not need. */
class DeferredAppendsTest {
    private final ScenarioCluster cluster = new ScenarioCluster();
    private final ScenarioScript script = new ScenarioScript(cluster);

    /** Afterwards, both followers have entry 2, and {@code faster} has acknowledged it first. */
    private void start(int quorum, String leader, String faster) {
        run("workers w1 w2 w3 quorum " + quorum, "create term 1", "sync", "lead " + leader + " term 1", "settle");
        run("wait 100ms", "settle");
        cluster.write("first", leader, put("1"), 1_000 * Now.NANOS_PER_MILLI);
        cluster.deliver();
        run("sync " + leader + " " + faster);
        cluster.deliver();
        run("wait 1ms", "settle");
    }

    @Test
    void theSlowerFollowerReceivesEntriesInBatches() {
        start(2, "w1", "w2");

        assertThat(isApplied("w1", put("2"))).isTrue();
        assertThat(isApplied("w1", put("3"))).isTrue();
        run("expect w2 last 1-4", "expect w3 last 1-2");

        run("wait 10ms", "settle", "expect w3 last 1-4");
    }

    @Test
    void theSlowerFollowerTakesOverFromOneThatFallsSilent() {
        start(2, "w1", "w2");
        run("cut w1 w2");

        assertThat(isApplied("w1", put("2"))).isFalse();
        run("wait 2ms");

        assertThat(isApplied("w1", put("3"))).isTrue();
        assertThat(isApplied("w1", put("4"))).isTrue();
    }

    @Test
    void nothingIsDeferredThatTheQuorumNeeds() {
        start(3, "w1", "w2");

        assertThat(isApplied("w1", put("2"))).isTrue();
    }

    @Test
    void aWriteThatAsksForAllReplicasDoesNotWait() {
        start(2, "w1", "w2");

        assertThat(isApplied("w1", put("2").withAcks(WriteRequest.ALL))).isTrue();
    }

    @Test
    void thePreferredLeaderStaysUpToDate() {
        start(2, "w2", "w3");

        assertThat(isApplied("w2", put("2"))).isTrue();

        run("expect w1 last 1-3");
    }

    private static WriteRequest put(String value) {
        return WriteRequest.of(new Command.Put(Bytes.utf8("k"), Value.json(value)));
    }

    /** Whether the write gets its response without any time passing. */
    private boolean isApplied(String leader, WriteRequest write) {
        cluster.write("write", leader, write, 1_000 * Now.NANOS_PER_MILLI);
        cluster.settle();
        return cluster.result("write").startsWith("applied");
    }

    private void run(String... lines) {
        for (String line : lines) {
            script.run(line);
        }
    }
}
