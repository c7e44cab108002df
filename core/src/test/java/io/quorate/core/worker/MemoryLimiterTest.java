package io.quorate.core.worker;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Workers stay within their memory limits under any write load. */
class MemoryLimiterTest {
    private static final long TABLE_BYTES = 40_000;
    private static final long LOG_BYTES = 20_000;

    private final ScenarioCluster cluster = new ScenarioCluster();
    private final ScenarioScript script = new ScenarioScript(cluster);

    @ParameterizedTest
    @ValueSource(ints = {1, 300, 9_000})
    void workersStayWithinTheirLimitsWhileTenTimesTheirMemoryIsWritten(int valueBytes) {
        run("workers w1 w2 w3 quorum 2 transfer " + LOG_BYTES, "create term 1", "sync", "lead w1 term 1", "settle");

        long least = 10 * TABLE_BYTES / (valueBytes + 100);
        for (int key = 0; key <= least; key++) {
            String write = key + "=" + "v".repeat(valueBytes);
            run("put " + write + " at w1", "settle", "wait 5ms", "settle", "expect " + write + " applied");
            cluster.all().forEach(worker -> worker.act(core -> look(worker, core)));
            run("settle");
        }
    }

    private static void look(ScenarioWorker worker, WorkerCore core) {
        ReplicaTotals held = core.memory.limit(TABLE_BYTES);
        assertThat(held.tableBytes()).isLessThanOrEqualTo(TABLE_BYTES);
        assertThat(held.logBytes()).isLessThanOrEqualTo(LOG_BYTES);
        if (held.unflushedBytes() > TABLE_BYTES / 4) {
            core.checkpoint(worker.now());
        }
    }

    private void run(String... lines) {
        for (String line : lines) {
            script.run(line);
        }
    }
}
