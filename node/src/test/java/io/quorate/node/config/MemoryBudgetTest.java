package io.quorate.node.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemoryBudgetTest {
    private static final long MEBI = 1L << 20;
    private static final long MEMORY = 128 * MEBI;

    @ParameterizedTest
    @CsvSource({"128, 512, 4", "256, 1024, 4", "512, 2048, 4", "307, 512, 1", "614, 1024, 1", "6144, 24576, 99"})
    void allBudgetsFitIntoHalfTheHeapAndTheRemainingMemory(int heap, int machine, int workers)
            throws InvalidSettingsException {
        MemoryBudget share = budget(heap * MEBI, machine * MEBI, workers, MEMORY);

        assertThat(workers * (share.tableBytes() + share.workBytes() + share.spareBytes()))
                .isLessThan(heap * MEBI / 2);
        assertThat(workers * share.storeBytes()).isLessThanOrEqualTo((machine - heap) * MEBI / 2);
    }

    @Test
    void aTypicalMachineProvidesTheRequestedMemory() throws InvalidSettingsException {
        MemoryBudget share = budget(2_048 * MEBI, 8_192 * MEBI, 4, MEMORY);

        assertThat(share.tableBytes()).isEqualTo(MEMORY);
        assertThat(share.storeBytes()).isEqualTo(128 * MEBI);
        assertThat(share.heapWarning(4, MEMORY)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"512, 80, 128", "4096, 800, 128", "24576, 4900, 768", "24576, 400, 144", "524288, 99000, 1024"})
    void theDefaultGrowsWithTheMachineButLeavesRequestsTheirMemory(long machine, long share, long memory) {
        assertThat(MemoryBudget.defaultBytes(machine * MEBI, share * MEBI)).isEqualTo(memory * MEBI);
    }

    @Test
    void anExcessiveRequestIsReducedWithAWarning() throws InvalidSettingsException {
        MemoryBudget share = budget(512 * MEBI, 24_576 * MEBI, 1, 1_024 * MEBI);

        assertThat(share.tableBytes()).isEqualTo(145 * MEBI);
        assertThat(share.heapWarning(1, 1_024 * MEBI))
                .contains("MEMORY is 1024 MiB, but the JVM heap limits it to 145 MiB. To use the full amount, set"
                        + " QUORATE_JAVA_OPTS=-Xmx3325m.");
        assertThat(budget(3_325 * MEBI, 24_576 * MEBI, 1, 1_024 * MEBI).heapWarning(1, 1_024 * MEBI))
                .isEmpty();
    }

    @Test
    void aWorkerProcessGetsAHeapForItsMemoryIfTheMachineAllows() throws InvalidSettingsException {
        assertThat(MemoryBudget.heapOfProcess(24_576 * MEBI, 4, MEMORY)).isEqualTo(512 * MEBI);
        assertThat(MemoryBudget.heapOfProcess(2_048 * MEBI, 4, MEMORY)).isEqualTo(256 * MEBI);
        long heap = MemoryBudget.heapOfProcess(32_768 * MEBI, 4, 1_024 * MEBI);
        assertThat(budget(heap, 32_768 * MEBI, 1, 1_024 * MEBI).tableBytes()).isEqualTo(1_024 * MEBI);
    }

    @Test
    void tooManyWorkersForTheHeapAreRejected() {
        assertThatThrownBy(() -> budget(256 * MEBI, 1_024 * MEBI, 20, MEMORY))
                .hasMessage("A heap of 256 MiB is too small for 20 workers. Give the JVM at least 368 MiB:"
                        + " QUORATE_JAVA_OPTS=-Xmx368m.");
    }

    @ParameterizedTest
    @CsvSource({"2048, 1", "4096, 411", "8192, 1102"})
    void theRestOfTheBudgetIsSpare(long machine, long spare) throws InvalidSettingsException {
        MemoryBudget budget = budget(machine * MEBI * 2 / 5, machine * MEBI, 1, Math.max(MEMORY, machine * MEBI / 32));

        assertThat(budget.spareBytes() / MEBI).isEqualTo(spare);
    }

    @Test
    void theWorkersOfOneProcessDivideTheCachesButKeepTheirLimitsOnRequests() throws InvalidSettingsException {
        MemoryBudget own = budget(8_192 * MEBI, 24_576 * MEBI, 4, MEMORY);

        assertThat(own.sharedBy(1, MEMORY)).isEqualTo(own);
        assertThat(own.sharedBy(4, MEMORY))
                .isEqualTo(new MemoryBudget(
                        64 * MEBI,
                        own.workBytes(),
                        own.storeBytes(),
                        32 * MEBI,
                        MEBI / 4,
                        own.spareBytes() + 64 * MEBI,
                        1_024 * MEBI))
                .isEqualTo(own.sharedBy(20, MEMORY));
    }

    @ParameterizedTest
    @CsvSource({"64, 16", "4096, 1024", "65536, 1792"})
    void theStoreFollowsTheLimitOnDirectMemoryWithinTheMachine(long direct, long store)
            throws InvalidSettingsException {
        assertThat(MemoryBudget.of(1_024 * MEBI, direct * MEBI, 8_192 * MEBI, 0, 1, MEMORY)
                        .storeBytes())
                .isEqualTo(store * MEBI);
    }

    private static MemoryBudget budget(long heap, long machine, int workers, long requested)
            throws InvalidSettingsException {
        return MemoryBudget.of(heap, heap, machine, machine / 6, workers, requested);
    }
}
