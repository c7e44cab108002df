package io.quorate.benchmarks.load;

import java.nio.channels.Selector;
import java.util.concurrent.locks.LockSupport;

/** Wakes a selector often enough for an open loop, because select timeouts have only millisecond resolution. */
final class Ticker implements AutoCloseable {
    /** A ticker that does nothing. */
    static final Ticker NONE = new Ticker(() -> {});

    private static final long TICK_NANOS = 200_000;

    private final Runnable end;

    private Ticker(Runnable end) {
        this.end = end;
    }

    static Ticker waking(Selector selector) {
        Thread thread = Thread.ofPlatform().daemon().name("bench-ticker").start(() -> {
            while (!Thread.currentThread().isInterrupted()) {
                LockSupport.parkNanos(TICK_NANOS);
                selector.wakeup();
            }
        });
        return new Ticker(thread::interrupt);
    }

    @Override
    public void close() {
        end.run();
    }
}
