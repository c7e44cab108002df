package io.quorate.node.wiring.store;

import static io.quorate.storage.store.StoreSamples.key;
import static io.quorate.storage.store.StoreSamples.meta;
import static io.quorate.storage.store.StoreSamples.put;
import static io.quorate.storage.store.StoreSamples.record;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.quorate.core.log.Space;
import io.quorate.core.replica.context.LongTask;
import io.quorate.core.worker.WorkerCore;
import io.quorate.storage.store.json.JsonStore;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LongTaskRunnerTest implements StoreExecutor.Core {
    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();

    @Override
    public void post(Consumer<WorkerCore> input) {
        ended.complete(true);
    }

    @Override
    public void failed(Throwable cause) {
        ended.completeExceptionally(cause);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTaskReadsTheStateAtItsStartUntilItEndsOrIsCancelled(boolean isCancelled, @TempDir Path directory)
            throws Exception {
        CompletableFuture<LongTask.Host> running = new CompletableFuture<>();
        CompletableFuture<Boolean> mayEnd = new CompletableFuture<Boolean>().orTimeout(20, TimeUnit.SECONDS);
        LongTask task = host -> {
            running.complete(host);
            mayEnd.join();
            host.store().read(Space.KEYS, key("a"));
        };
        try (JsonStore store = JsonStore.open(directory)) {
            LongTaskRunner runner = new LongTaskRunner("test", store, this, 1);
            store.write(meta(5, 0, 1), List.of(put("a", record(1, "before"))));
            runner.start(5, task, this::failed);
            store.write(meta(5, 0, 2), List.of(put("a", record(2, "after"))));
            LongTask.Host host = running.get(20, TimeUnit.SECONDS);

            assertThat(host.store().read(Space.KEYS, key("a"))).contains(record(1, "before"));
            assertThat(runner.isIdle()).isFalse();

            if (isCancelled) {
                runner.release(task);
                assertThatIllegalStateException().isThrownBy(() -> host.store().read(Space.KEYS, key("a")));
            }
            mayEnd.complete(true);
            ended.get(20, TimeUnit.SECONDS);

            assertThatIllegalStateException().isThrownBy(() -> host.store().read(Space.KEYS, key("a")));
            assertThat(runner.isIdle()).isTrue();
            runner.close();
        }
    }
}
