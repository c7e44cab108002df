package io.quorate.cli.command;

/** What a process does before it ends because of a signal. */
public final class ShutdownHook {
    private final Thread hook;

    private ShutdownHook(Thread hook) {
        this.hook = hook;
    }

    /** From now on SIGTERM and Ctrl-C stop in order; the exit code is then 0. */
    public static ShutdownHook graceful(Runnable stop) {
        Thread hook = new Thread(
                () -> {
                    stop.run();
                    Runtime.getRuntime().halt(0);
                },
                "orderly-end");
        Runtime.getRuntime().addShutdownHook(hook);
        return new ShutdownHook(hook);
    }

    /** From now on SIGTERM and Ctrl-C do this before they end the process, with the exit code that is usual for them. */
    public static ShutdownHook beforeExit(Runnable action) {
        Thread hook = new Thread(action, "last-words");
        Runtime.getRuntime().addShutdownHook(hook);
        return new ShutdownHook(hook);
    }

    /** Takes the hook back, as the process ends by itself; does not return when a signal came first. */
    public void cancel() {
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
