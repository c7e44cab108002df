package io.quorate.platform.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.platform.threads.Waiting;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.net.ConnectException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The addresses are only strings here: nothing connects to them. */
class HostResolverTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final Vertx vertx = Vertx.vertx();
    private final Context context = vertx.getOrCreateContext();
    private final AtomicLong nanos = new AtomicLong();
    private final Map<String, CompletableFuture<List<String>>> records = new ConcurrentHashMap<>();
    private final List<String> lookups = new CopyOnWriteArrayList<>();
    private final List<String> attempts = new CopyOnWriteArrayList<>();
    private final Set<String> refusing = ConcurrentHashMap.newKeySet();
    private final HostResolver resolver = new HostResolver(
            host -> {
                lookups.add(host);
                return records.computeIfAbsent(host, _ -> new CompletableFuture<>())
                        .join();
            },
            nanos::get);

    @AfterEach
    void close() {
        records.values().forEach(answer -> answer.complete(List.of()));
        vertx.close().await();
    }

    @Test
    void aNameThatIsInConstantUseFollowsItsRecord() {
        publish("c1", "127.0.0.2");
        assertThat(connect("c1")).isEqualTo("127.0.0.2");
        assertThat(connect("c1")).isEqualTo("127.0.0.2");
        assertThat(lookups).hasSize(1);

        publish("c1", "127.0.0.3");

        connectUntil("c1", "127.0.0.3");
    }

    @Test
    void hangingLookupsDelayNoOtherName() {
        for (int i = 0; i < 50; i++) {
            var _ = start("hanging" + i, TIMEOUT.toMillis());
        }
        publish("c1", "127.0.0.2");

        assertThat(connect("c1")).isEqualTo("127.0.0.2");
    }

    @Test
    void aNewNameWhoseLookupHangsFailsAtTheTimeout() {
        assertThat(start("c1", 1)).succeedsWithin(TIMEOUT).isEqualTo("the host name c1 cannot be resolved");
    }

    @Test
    void theLastAddressIsUsedWhileALookupHangs() {
        publish("c1", "127.0.0.2");
        connect("c1");
        records.remove("c1");

        for (int i = 0; i < 3; i++) {
            nanos.addAndGet(TimeUnit.SECONDS.toNanos(5));
            assertThat(connect("c1")).isEqualTo("127.0.0.2");
        }
        assertThat(lookups).hasSizeLessThanOrEqualTo(2);
    }

    @Test
    void theLastAddressOfAnUnknownNameIsUsedUntilItFails() {
        publish("c1", "127.0.0.2");
        connect("c1");

        publish("c1");
        assertThat(connect("c1")).isEqualTo("127.0.0.2");

        refusing.add("127.0.0.2");
        connectUntil("c1", "the host name c1 cannot be resolved");
    }

    @Test
    void theAddressThatWorkedIsTriedFirst() {
        publish("c1", "127.0.0.2", "127.0.0.3", "127.0.0.4");
        refusing.add("127.0.0.2");
        assertThat(connect("c1")).isEqualTo("127.0.0.3");

        publish("c1", "127.0.0.4", "127.0.0.2", "127.0.0.3");
        connect("c1");

        assertThat(attempts).containsExactly("127.0.0.2", "127.0.0.3", "127.0.0.3");
    }

    @Test
    void anAddressThatUsesUpTheTimeoutIsTriedLastNextTime() {
        publish("c1", "127.0.0.2", "127.0.0.3");
        Future<String> dropped = resolver.connect(context, "c1", 1, TIMEOUT.toMillis(), ip -> {
            nanos.addAndGet(TIMEOUT.toNanos());
            attempts.add(ip);
            return Future.failedFuture("timeout");
        });
        assertThat(dropped.toCompletionStage()).failsWithin(TIMEOUT);

        connect("c1");

        assertThat(attempts).containsExactly("127.0.0.2", "127.0.0.3");
    }

    @Test
    void anIpAddressNeedsNoLookup() {
        assertThat(connect("::1")).isEqualTo("::1");
        assertThat(resolver.bindAddress(context, "0.0.0.0").result()).isEqualTo("0.0.0.0");
        assertThat(lookups).isEmpty();
    }

    private void publish(String host, String... addresses) {
        records.put(host, CompletableFuture.completedFuture(List.of(addresses)));
        nanos.addAndGet(TimeUnit.SECONDS.toNanos(1));
    }

    private void connectUntil(String host, String result) {
        Waiting.until(() -> connect(host).equals(result));
    }

    private String connect(String host) {
        return start(host, 2 * TIMEOUT.toMillis())
                .orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                .join();
    }

    /** Completes with the address, or with the message of the failure. */
    private CompletableFuture<String> start(String host, long timeoutMillis) {
        return resolver.<String>connect(context, host, 1, timeoutMillis, ip -> {
                    attempts.add(ip);
                    return refusing.contains(ip)
                            ? Future.failedFuture(new ConnectException("refused"))
                            : Future.succeededFuture(ip);
                })
                .otherwise(failure -> String.valueOf(failure.getMessage()))
                .toCompletionStage()
                .toCompletableFuture();
    }
}
