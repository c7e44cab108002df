package io.quorate.http.exchange;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.platform.heap.ClientMemory;
import io.vertx.core.Promise;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class ClientConnectionTest {
    private static final long WRITE_MILLIS = 60_000;
    private static final long WRITE_NANOS = TimeUnit.MILLISECONDS.toNanos(WRITE_MILLIS);
    private static final long IDLE_NANOS = TimeUnit.MILLISECONDS.toNanos(WRITE_MILLIS * 3);

    private final AtomicInteger cuts = new AtomicInteger();
    private final ClientConnection connection = new ClientConnection(
            cuts::incrementAndGet,
            new HttpSettings.Limit(1, WRITE_MILLIS * 3, WRITE_MILLIS, WRITE_MILLIS),
            new ClientMemory(1 << 20, (_, _) -> {}),
            "10.0.0.1");

    private static long later() {
        long until = System.nanoTime() + 5_000_000;
        while (System.nanoTime() < until) {
            Thread.onSpinWait();
        }
        return System.nanoTime();
    }

    @Test
    void furtherWritesDoNotExtendTheWriteDeadline() {
        connection.awaitDrain(Promise.<Void>promise().future(), 10);
        long written = System.nanoTime();
        later();
        connection.awaitDrain(Promise.<Void>promise().future(), 10);
        connection.abortIfTimedOut(written + WRITE_NANOS + 1);
        assertThat(cuts).hasValue(1);
    }

    @Test
    void clientProgressExtendsTheWriteDeadline() {
        Promise<Void> first = Promise.promise();
        Promise<Void> second = Promise.promise();
        connection.awaitDrain(first.future(), 10);
        long written = System.nanoTime();
        connection.awaitDrain(second.future(), 10);
        long accepted = later();
        first.complete();
        connection.abortIfTimedOut(written + WRITE_NANOS + 1);
        assertThat(cuts).hasValue(0);
        connection.abortIfTimedOut(accepted + WRITE_NANOS + TimeUnit.SECONDS.toNanos(30));
        assertThat(cuts).hasValue(1);
        second.complete();
        connection.abortIfTimedOut(System.nanoTime() + IDLE_NANOS - TimeUnit.SECONDS.toNanos(30));
        assertThat(cuts).hasValue(1);
    }
}
