package io.quorate.node.cluster;

import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.threads.Pause;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Sends signals to the processes of a cluster, never to a process that has reused a PID. */
public final class Signals {
    private static final long SIGNAL_SECONDS = 10;
    private static final long POLL_MILLIS = 20;

    private Signals() {}

    public enum Signal {
        TERM,
        KILL,
        STOP,
        CONT
    }

    public static void send(NodeProcess process, Signal signal) throws CommandFailedException {
        if (!process.isAlive()) {
            throw new CommandFailedException("Process " + process.pid() + " has already exited.");
        }
        try {
            // Uses the shell builtin, because not every system has a kill executable.
            Process kill = new ProcessBuilder("/bin/sh", "-c", "kill -" + signal + " " + process.pid())
                    .redirectErrorStream(true)
                    .start();
            String output = new String(kill.getInputStream().readAllBytes(), java.nio.charset.StandardCharsets.UTF_8);
            if (!kill.waitFor(SIGNAL_SECONDS, TimeUnit.SECONDS) || kill.exitValue() != 0) {
                throw new CommandFailedException("Cannot send SIG" + signal + " to process " + process.pid() + " ("
                        + output.strip() + "). It may belong to another user.");
            }
        } catch (IOException e) {
            throw new CommandFailedException("Cannot send signals on this system: " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailedException("Interrupted.");
        }
    }

    /** Returns whether the process exited within the timeout. */
    public static boolean awaitExit(NodeProcess process, Duration timeout) {
        return await(() -> !process.isAlive(), timeout);
    }

    static boolean await(BooleanSupplier condition, Duration timeout) {
        long deadlineNanos = System.nanoTime() + timeout.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadlineNanos > 0) {
                return false;
            }
            if (!Pause.millis(POLL_MILLIS)) {
                return condition.getAsBoolean();
            }
        }
        return true;
    }
}
