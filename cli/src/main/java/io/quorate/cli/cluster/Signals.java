package io.quorate.cli.cluster;

import io.quorate.cli.CommandFailedException;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Signals to the processes of a cluster; a process that is not the one named is never signalled. */
public final class Signals {
    private static final long SIGNAL_SECONDS = 10;
    private static final long POLL_MILLIS = 20;

    private Signals() {}

    /** A signal that a part understands. */
    public enum Signal {
        /** Ends the process in order. */
        TERM,
        /** Ends the process at once. */
        KILL,
        /** Suspends the process. */
        STOP,
        /** Lets a suspended process go on. */
        CONT
    }

    /** Sends the signal if the process is the one named. */
    public static void send(NodeProcess process, Signal signal) throws CommandFailedException {
        if (!process.isAlive()) {
            throw new CommandFailedException("Process " + process.pid() + " has ended already.");
        }
        try {
            // The shell's own kill: not every system has it as a program.
            Process kill = new ProcessBuilder("/bin/sh", "-c", "kill -" + signal + " " + process.pid())
                    .redirectErrorStream(true)
                    .start();
            String output = new String(kill.getInputStream().readAllBytes(), java.nio.charset.StandardCharsets.UTF_8);
            if (!kill.waitFor(SIGNAL_SECONDS, TimeUnit.SECONDS) || kill.exitValue() != 0) {
                throw new CommandFailedException("Process " + process.pid() + " could not be sent SIG" + signal + " ("
                        + output.strip() + "): it may belong to another user.");
            }
        } catch (IOException e) {
            throw new CommandFailedException("No signal can be sent on this system: " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailedException("Interrupted.");
        }
    }

    /** Waits until the process has ended; answers whether it did in time. */
    public static boolean awaitExit(NodeProcess process, Duration timeout) {
        return await(() -> !process.isAlive(), timeout);
    }

    static boolean await(BooleanSupplier condition, Duration timeout) {
        long deadlineNanos = System.nanoTime() + timeout.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadlineNanos > 0) {
                return false;
            }
            try {
                Thread.sleep(POLL_MILLIS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return condition.getAsBoolean();
            }
        }
        return true;
    }
}
