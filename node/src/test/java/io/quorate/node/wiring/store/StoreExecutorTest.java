package io.quorate.node.wiring.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.log.ClockOffset;
import io.quorate.core.replica.context.Effect;
import io.quorate.core.worker.WorkerCore;
import io.quorate.node.wiring.Clock;
import io.quorate.storage.store.StoreSamples;
import io.quorate.storage.store.json.JsonStore;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoreExecutorTest implements StoreExecutor.Core {
    private final List<Throwable> failures = new CopyOnWriteArrayList<>();

    @Override
    public void post(Consumer<WorkerCore> input) {}

    @Override
    public void failed(Throwable cause) {
        failures.add(cause);
    }

    @Test
    void theSnapshotOfAPeerRaisesThePressureButNotThatOfABackup(@TempDir Path directory) throws Exception {
        try (JsonStore store = JsonStore.open(directory)) {
            store.write(StoreSamples.meta(5, 0, 1), List.of());
            StoreExecutor executor = new StoreExecutor("test", store, this, Clock.SYSTEM, 1);
            try {
                executor.work(
                        new Effect.OpenBackupSnapshot(5, 1, new LogPosition(1, 1), 0, ClockOffset.NONE),
                        FeatureLevel.CURRENT);
                assertThat(executor.takeAwaited()).isFalse();

                executor.work(new Effect.OpenSnapshot(5, 1), FeatureLevel.CURRENT);
                assertThat(executor.takeAwaited()).isTrue();
            } finally {
                executor.close();
            }
        }
        assertThat(failures).isEmpty();
    }
}
