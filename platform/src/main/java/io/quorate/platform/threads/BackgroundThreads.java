package io.quorate.platform.threads;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadFactory;

/** Threads for work that takes a core for seconds. Those that serve requests interrupt them (ADR 73). */
public final class BackgroundThreads {

    /** A third of the usual share of a busy core. With less, a garbage collection could wait long for such a thread. */
    private static final int NICENESS = 5;

    private BackgroundThreads() {}

    /** Returns a factory of daemon threads with a lower priority. */
    public static ThreadFactory named(String name) {
        return factory(name, NICENESS);
    }

    /** The same with the usual share of a busy core, for work that must keep up with the requests. */
    public static ThreadFactory withFullShare(String name) {
        return factory(name, 0);
    }

    private static ThreadFactory factory(String name, int niceness) {
        return work -> Thread.ofPlatform().daemon().name(name).unstarted(() -> {
            LinuxScheduler.nice(niceness);
            LinuxScheduler.set(LinuxScheduler.Role.YIELDS);
            work.run();
        });
    }

    /** Runs an action that starts native threads, so that they are scheduled like the factory's, and waits for it. */
    public static void startNative(ThreadFactory factory, Runnable action) {
        CompletableFuture.runAsync(action, work -> factory.newThread(work).start())
                .join();
    }
}
