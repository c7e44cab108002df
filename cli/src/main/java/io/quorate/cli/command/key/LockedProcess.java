package io.quorate.cli.command.key;

import io.quorate.client.lock.Lease;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.failure.ExitCode;
import io.quorate.platform.text.Sentence;
import io.quorate.platform.threads.Pause;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/** Runs a process for no longer than a lease is held. */
final class LockedProcess {
    /** The exit code of a shell that does not find a command. */
    private static final int CANNOT_START = 127;

    /** The time between SIGTERM and SIGKILL while the lease is held. */
    private static final Duration GRACE = Duration.ofSeconds(10);

    /** A lease is reported lost a fifth of its TTL before it expires. SIGKILL is sent after half of that time. */
    private static final int GRACES_PER_TTL = 10;

    private static final long POLL_MILLIS = 10;

    /**
     * Reads the ID of a process, and kills its tree when the input ends: this JVM has then died, and no longer renews the
     * lease. Each process is stopped first, so that it starts no other.
     */
    private static final String WATCHDOG = """
        trap '' HUP INT TERM
        kill_tree() {
            kill -STOP "$1"
            for child in $(pgrep -P "$1" || cat /proc/"$1"/task/*/children); do kill_tree "$child"; done
            kill -KILL "$1"
        }
        read -r pid && ! read -r _ && kill_tree "$pid"
        """;

    private final Lease lease;
    private final Duration graceAfterLoss;

    LockedProcess(Lease lease, Duration timeToLive) {
        this.lease = lease;
        this.graceAfterLoss = timeToLive.dividedBy(GRACES_PER_TTL);
    }

    /** Returns the exit code of the command. A loss of the lease or an interrupt stops it. */
    int run(List<String> command) throws CommandFailedException, InterruptedException {
        Process watchdog = start(new ProcessBuilder("/bin/sh", "-c", WATCHDOG)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD));
        try {
            return await(start(builderOf(command)), watchdog);
        } finally {
            // The method of Process would also close the input.
            watchdog.toHandle().destroyForcibly();
        }
    }

    private int await(Process process, Process watchdog) throws CommandFailedException, InterruptedException {
        try {
            new PrintWriter(watchdog.outputWriter(), true).println(process.pid());
            CompletableFuture.anyOf(process.onExit(), lease.lost()).get();
        } catch (ExecutionException e) {
            throw new IllegalStateException("the lease was closed while its command was running", e);
        } finally {
            if (process.isAlive()) {
                stop(process);
            }
        }
        if (!lease.isHeld()) {
            throw new CommandFailedException(
                    ExitCode.UNKNOWN,
                    "The lock was lost while the command was running: "
                            + Sentence.terminated(lease.lost().join().detail())
                            + " The command has ended; check how much of its work is done.");
        }
        return process.exitValue();
    }

    private ProcessBuilder builderOf(List<String> command) {
        ProcessBuilder builder = new ProcessBuilder(command).inheritIO();
        Map<String, String> environment = builder.environment();
        environment.put("QUORATE_LOCK_TOKEN", lease.token().toString());
        // The launcher overrides LC_ALL for the JVM.
        String locale = environment.remove("QUORATE_CALLER_LC_ALL");
        if (locale != null) {
            environment.compute("LC_ALL", (_, _) -> locale.isEmpty() ? null : locale);
        }
        return builder;
    }

    private static Process start(ProcessBuilder builder) throws CommandFailedException {
        try {
            return builder.start();
        } catch (IOException e) {
            throw new CommandFailedException(
                    CANNOT_START,
                    Sentence.terminated(String.valueOf(e.getMessage()).strip()));
        }
    }

    /** Descendants are collected before any signal, because a process whose parent has exited is no longer found. */
    private void stop(Process process) {
        Set<ProcessHandle> tree = new LinkedHashSet<>(List.of(process.toHandle()));
        addDescendants(tree);
        tree.forEach(ProcessHandle::destroy);
        long killNanos = System.nanoTime() + GRACE.toNanos();
        while (addDescendants(tree) && killNanos - System.nanoTime() > 0 && Pause.millis(POLL_MILLIS)) {
            long afterLossNanos = System.nanoTime() + graceAfterLoss.toNanos();
            if (!lease.isHeld() && afterLossNanos - killNanos < 0) {
                killNanos = afterLossNanos;
            }
        }
        tree.forEach(ProcessHandle::destroyForcibly);
        process.onExit().join();
    }

    /** Returns whether any process is alive. */
    private static boolean addDescendants(Set<ProcessHandle> tree) {
        tree.removeIf(each -> !each.isAlive());
        List<ProcessHandle> roots = tree.stream()
                .filter(each -> each.parent().filter(tree::contains).isEmpty())
                .toList();
        roots.stream().flatMap(ProcessHandle::descendants).forEach(tree::add);
        return !tree.isEmpty();
    }
}
