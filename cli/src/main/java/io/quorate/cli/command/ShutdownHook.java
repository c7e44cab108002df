package io.quorate.cli.command;

/** Runs an action when the process receives SIGTERM or SIGINT (Ctrl-C). */
public final class ShutdownHook implements AutoCloseable {
    private final Thread hook;

    private ShutdownHook(Thread hook) {
        this.hook = hook;
        Runtime.getRuntime().addShutdownHook(hook);
    }

    /** Runs {@code stop} on a signal, then exits with code 0. */
    public static ShutdownHook graceful(Runnable stop) {
        Runnable stopAndExit = () -> {
            stop.run();
            Runtime.getRuntime().halt(0);
        };
        return new ShutdownHook(new Thread(stopAndExit, "graceful-shutdown"));
    }

    /** Runs the action on a signal, then exits with the usual code for that signal. */
    public static ShutdownHook beforeExit(Runnable action) {
        return new ShutdownHook(new Thread(action, "shutdown-hook"));
    }

    /** Removes the hook before a normal exit. Does not return if a signal has already arrived. */
    @Override
    public void close() {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException ending) {
            try {
                hook.join();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
