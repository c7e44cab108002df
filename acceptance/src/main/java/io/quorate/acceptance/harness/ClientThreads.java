package io.quorate.acceptance.harness;

import io.quorate.platform.threads.Pause;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Threads that run until they are closed. */
public final class ClientThreads implements AutoCloseable {
    /** Longer than any client waits for a reply, with its retries. */
    private static final Duration STOP_TIMEOUT = Duration.ofMinutes(5);

    private final Thread.Builder builder;
    private final List<Thread> threads = new ArrayList<>();
    private volatile boolean isStopped;

    public ClientThreads(Thread.Builder builder) {
        this.builder = builder;
    }

    /** @param client must end soon after {@link #isStopped} is true */
    public void start(Runnable client) {
        threads.add(builder.start(client));
    }

    /** Starts a thread that pauses before each step. */
    public void repeat(long pauseMillis, Runnable step) {
        start(() -> {
            while (Pause.millis(pauseMillis) && !isStopped) {
                step.run();
            }
        });
    }

    public boolean isStopped() {
        return isStopped;
    }

    /** Interrupts the threads, and then closes them. */
    public void interrupt() {
        threads.forEach(Thread::interrupt);
        close();
    }

    /** Stops the clients, and waits for their calls in flight. */
    @Override
    public void close() {
        isStopped = true;
        try {
            for (Thread thread : threads) {
                thread.join(STOP_TIMEOUT);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
