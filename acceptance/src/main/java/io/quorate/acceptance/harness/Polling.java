package io.quorate.acceptance.harness;

import io.quorate.platform.threads.Pause;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Waits for a condition by testing it at intervals. An interruption ends the wait as a timeout does. */
public final class Polling {
    private static final Duration DEFAULT_INTERVAL = Duration.ofMillis(100);

    private Polling() {}

    /** Returns the first value that is accepted, or the last one after the timeout. */
    public static <T> T value(Duration timeout, Duration interval, Supplier<T> source, Predicate<T> isAccepted) {
        long deadlineNanos = System.nanoTime() + timeout.toNanos();
        T value = source.get();
        while (!isAccepted.test(value) && System.nanoTime() - deadlineNanos <= 0 && Pause.millis(interval.toMillis())) {
            value = source.get();
        }
        return value;
    }

    /** Returns whether the condition became true in time. */
    public static boolean until(Duration timeout, BooleanSupplier condition) {
        return value(timeout, DEFAULT_INTERVAL, condition::getAsBoolean, isTrue -> isTrue);
    }

    /** Returns the problem that remains after the timeout, if any. */
    public static Optional<String> untilSolved(Duration timeout, Supplier<Optional<String>> problem) {
        return value(timeout, DEFAULT_INTERVAL, problem, Optional::isEmpty);
    }

    /** Throws {@link IllegalStateException} unless the condition becomes true in time. */
    public static void require(String goal, Duration timeout, Duration interval, BooleanSupplier condition) {
        if (!value(timeout, interval, condition::getAsBoolean, isTrue -> isTrue)) {
            throw new IllegalStateException("Waited %d s for %s.".formatted(timeout.toSeconds(), goal));
        }
    }
}
