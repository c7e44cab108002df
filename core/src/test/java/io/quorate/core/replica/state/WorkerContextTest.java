package io.quorate.core.replica.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.replica.Entries;
import org.junit.jupiter.api.Test;

class WorkerContextTest {
    private final WorkerContext context = Entries.context();

    private long retainedWith(int replicas) {
        context.replicas(replicas);
        return context.retainedBytes();
    }

    @Test
    void replicasShareTheMemoryForEntriesWithinLimits() {
        long most = context.settings.retainedBytes();
        assertThat(context.retainedBytes()).isEqualTo(most);
        assertThat(retainedWith(0)).isEqualTo(most);
        assertThat(retainedWith(64)).isEqualTo(context.settings.transferBytes() / 128);
        assertThat(retainedWith(10_000)).isEqualTo(most / 4);
    }
}
