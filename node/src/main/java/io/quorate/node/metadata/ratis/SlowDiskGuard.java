package io.quorate.node.metadata.ratis;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Makes an active controller step down if its disk holds up commands that another controller has already stored. Ratis commits
 * nothing before the leader has synced it. Thread-safe.
 */
final class SlowDiskGuard {
    private static final long CHECK_MILLIS = 250;

    /** So many checks in a row must find the disk behind: several slow commands, or one that takes over a second. */
    private static final int MAX_LATE_CHECKS = 5;

    /** Each check has a thread of its own, because stepping down blocks. */
    private static final Executor LATER =
            CompletableFuture.delayedExecutor(CHECK_MILLIS, TimeUnit.MILLISECONDS, Thread::startVirtualThread);

    private final BooleanSupplier isBehind;
    private final Runnable stepDown;
    private final AtomicInteger lateChecks = new AtomicInteger();

    SlowDiskGuard(BooleanSupplier isBehind, Runnable stepDown) {
        this.isBehind = isBehind;
        this.stepDown = stepDown;
    }

    /** Watches a proposal that is submitted now, and returns the callback to use for it. */
    <T> Consumer<T> watch(Consumer<T> callback) {
        AtomicBoolean isComplete = new AtomicBoolean();
        LATER.execute(() -> {
            if (isComplete.get()) {
                lateChecks.set(0);
            }
            check(isComplete);
        });
        return outcome -> {
            isComplete.set(true);
            callback.accept(outcome);
        };
    }

    private void check(AtomicBoolean isComplete) {
        if (isComplete.get()) {
            return;
        }
        if (!isBehind.getAsBoolean()) {
            lateChecks.set(0);
        } else if (lateChecks.incrementAndGet() == MAX_LATE_CHECKS) {
            stepDown.run();
            lateChecks.set(0);
        }
        LATER.execute(() -> check(isComplete));
    }
}
