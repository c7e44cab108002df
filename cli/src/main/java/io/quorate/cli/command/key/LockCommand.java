package io.quorate.cli.command.key;

import io.quorate.api.Lifetime;
import io.quorate.api.LifetimeText;
import io.quorate.api.Problem;
import io.quorate.cli.command.ShutdownHook;
import io.quorate.client.QuorateClient;
import io.quorate.client.lock.Lease;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.failure.ExitCode;
import io.quorate.transfer.admin.RequestFailedException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate lock}: runs a command while holding a lock. */
@CommandLine.Command(
        name = "lock",
        description = {
            "Waits for a lock, runs a command while holding it, and releases it.",
            "The command finds the fencing token in QUORATE_LOCK_TOKEN. If the lock is lost, the command and its"
                    + " descendants receive SIGTERM, and SIGKILL a tenth of the TTL later.",
            "The exit code is that of the command, 5 after a timeout, 7 if the lock was lost, or 127 if the command"
                    + " cannot be started."
        })
public final class LockCommand extends KeyClientCommand {
    @Parameters(index = "0", paramLabel = "NAME", description = "The name of the lock.")
    private String name = "";

    @Parameters(index = "1..*", arity = "1..*", paramLabel = "COMMAND", description = "The program and its arguments.")
    private List<String> command = new ArrayList<>();

    @Option(
            names = "--ttl",
            paramLabel = "TIME",
            description = "How long the lock outlives a holder that has failed, from 1s to 1d. Default: 15s.")
    private @Nullable String ttl;

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            description = "How long to wait for the lock; 0 to run only if it is free. Default: no limit.")
    private @Nullable String timeout;

    private int exitCode;

    @Override
    public Integer call() throws CommandFailedException {
        // The JVM exits when the hook returns, so the hook waits until the lock is released.
        CompletableFuture<Boolean> released = new CompletableFuture<>();
        Thread main = Thread.currentThread();
        ShutdownHook hook = ShutdownHook.beforeExit(() -> {
            main.interrupt();
            released.join();
        });
        try {
            int failure = super.call();
            return failure == ExitCode.OK ? exitCode : failure;
        } finally {
            released.complete(true);
            hook.close();
        }
    }

    @Override
    void run(QuorateClient client) throws CommandFailedException {
        Duration timeToLive = ttl == null ? Lease.DEFAULT_TTL : duration("--ttl", ttl);
        Duration wait = timeout == null ? ChronoUnit.FOREVER.getDuration() : duration("--timeout", timeout);
        try (Lease lease = client.lock(name, timeToLive)
                .tryAcquire(wait)
                .orElseThrow(() -> RequestFailedException.notApplied(
                        Problem.CONDITION_FAILED, "Another client holds the lock " + name + "; nothing was run."))) {
            exitCode = new LockedProcess(lease, timeToLive).run(command);
        } catch (InterruptedException signal) {
            exitCode = ExitCode.FAILED;
        }
    }

    private static Duration duration(String option, String text) throws CommandFailedException {
        if (text.matches("0(ms|s)?")) {
            return Duration.ZERO;
        }
        if (LifetimeText.parse(text).orElse(null) instanceof Lifetime.For(long millis)) {
            return Duration.ofMillis(millis);
        }
        throw CommandFailedException.usage(option + " must be a duration such as 30s or 5m, not '" + text + "'.");
    }
}
