package io.quorate.acceptance.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.api.Bytes;
import io.quorate.api.Value;
import io.quorate.client.QuorateClient;
import io.quorate.client.ReadResult;
import io.quorate.client.WriteResult;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** A Java client that continuously writes new keys, each with its name as the value. */
final class NewKeys implements AutoCloseable {
    private static final long PAUSE_MILLIS = 5;

    private final QuorateClient client;
    private final ScheduledExecutorService writer = Executors.newSingleThreadScheduledExecutor();
    private final Map<String, WriteResult> results = new ConcurrentHashMap<>();

    /** @param address the client's only seed address */
    NewKeys(String address) {
        client = QuorateClient.builder().address(address).build();
        var _ = writer.scheduleWithFixedDelay(this::write, 0, PAUSE_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void write() {
        String key = "key" + results.size();
        results.put(key, client.put(Bytes.utf8(key), Value.json(key)));
    }

    void awaitMore(int writes) {
        int wanted = results.size() + writes;
        await("further writes").atMost(Duration.ofSeconds(60)).until(() -> results.size() >= wanted);
    }

    /** Stops writing and asserts that every write was acknowledged. */
    void stop() {
        writer.close();
        assertThat(results.values())
                .filteredOn(result -> !(result instanceof WriteResult.Applied))
                .isEmpty();
    }

    /** The keys that do not read back as they were written. */
    List<String> missing() {
        return results.keySet().stream()
                .filter(key -> !(client.get(Bytes.utf8(key)) instanceof ReadResult.Found found
                        && found.value().equals(Value.json(key))))
                .toList();
    }

    @Override
    public void close() {
        writer.shutdownNow();
        client.close();
    }
}
