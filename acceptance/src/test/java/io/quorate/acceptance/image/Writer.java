package io.quorate.acceptance.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.acceptance.harness.RedisConnection;
import io.quorate.platform.threads.Pause;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** A client that writes numbered keys, and repeats each write at another node until it is acknowledged. */
final class Writer implements AutoCloseable {
    private static final int REDIS_PORT = 6379;
    private static final long PAUSE_MILLIS = 10;
    private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** Enough to reach every partition. */
    private static final int PROGRESS = 100;

    private final String password;
    private final AtomicInteger acknowledged = new AtomicInteger();
    private final Thread thread;
    private volatile String lastFailure = "";

    Writer(Supplier<List<String>> addresses, String password) {
        this.password = password;
        this.thread = Thread.ofPlatform().daemon().start(() -> {
            for (int attempt = 0; Pause.millis(PAUSE_MILLIS); attempt++) {
                List<String> current = addresses.get();
                writeUntilFailure(current.get(attempt % current.size()));
            }
        });
    }

    private void writeUntilFailure(String address) {
        try (RedisConnection redis = connect(address, WRITE_TIMEOUT)) {
            while (Pause.millis(PAUSE_MILLIS)) {
                String reply = redis.call("SET", "key:" + acknowledged, acknowledged.toString());
                if (!reply.equals("+OK")) {
                    throw new IOException(reply);
                }
                acknowledged.incrementAndGet();
            }
        } catch (IOException e) {
            lastFailure = address + ": " + e;
        }
    }

    private RedisConnection connect(String address, Duration timeout) throws IOException {
        RedisConnection redis = new RedisConnection(new Socket(), new InetSocketAddress(address, REDIS_PORT), timeout);
        try {
            redis.call("AUTH", password);
            return redis;
        } catch (IOException e) {
            redis.close();
            throw e;
        }
    }

    void awaitProgress() {
        int target = acknowledged.get() + PROGRESS;
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(acknowledged).as(lastFailure).hasValueGreaterThanOrEqualTo(target));
    }

    /** Reads every acknowledged write through one node. */
    void verify(String address) throws IOException {
        int count = acknowledged.get();
        try (RedisConnection redis = connect(address, TIMEOUT)) {
            assertThat(redis.pipeline(IntStream.range(0, count)
                            .mapToObj(i -> List.of("GET", "key:" + i))
                            .toList()))
                    .isNotEmpty()
                    .isEqualTo(IntStream.range(0, count)
                            .mapToObj(Integer::toString)
                            .map(value -> "$" + value.length() + "\r\n" + value + "\r\n")
                            .toList());
        }
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
