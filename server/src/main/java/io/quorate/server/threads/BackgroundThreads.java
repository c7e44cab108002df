package io.quorate.server.threads;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadFactory;

/** Threads for work that takes a core for seconds. They have a lower priority than those that serve requests. */
public final class BackgroundThreads {

    /** A third of the usual share of a busy core. With less, a garbage collection could wait long for such a thread. */
    private static final int NICENESS = 5;

    private BackgroundThreads() {}

    /** Returns a factory of daemon threads. */
    public static ThreadFactory named(String name) {
        return work -> Thread.ofPlatform().daemon().name(name).unstarted(() -> {
            LinuxScheduler.nice(NICENESS);
            work.run();
        });
    }

    /** Runs an action that starts native threads, so that they have the lower priority, and waits for it. */
    public static void startNative(String name, Runnable action) {
        CompletableFuture.runAsync(action, work -> named(name).newThread(work).start())
                .join();
    }
}
