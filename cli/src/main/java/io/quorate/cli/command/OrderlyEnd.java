package io.quorate.cli.command;

/** What a process does before it ends because of a signal. */
public final class OrderlyEnd {
    private final Thread hook;

    private OrderlyEnd(Thread hook) {
        this.hook = hook;
    }

    /** From now on SIGTERM and Ctrl-C stop in order; the exit code is then 0. */
    public static OrderlyEnd onSignal(Runnable stop) {
        Thread hook = new Thread(
                () -> {
                    stop.run();
                    Runtime.getRuntime().halt(0);
                },
                "orderly-end");
        Runtime.getRuntime().addShutdownHook(hook);
        return new OrderlyEnd(hook);
    }

    /** From now on SIGTERM and Ctrl-C do this before they end the process, with the exit code that is usual for them. */
    public static OrderlyEnd telling(Runnable last) {
        Thread hook = new Thread(last, "last-words");
        Runtime.getRuntime().addShutdownHook(hook);
        return new OrderlyEnd(hook);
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
