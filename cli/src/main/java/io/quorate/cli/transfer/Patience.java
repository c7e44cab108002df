package io.quorate.cli.transfer;

import io.quorate.cli.ExitCode;
import io.quorate.cli.Pause;
import io.quorate.cli.Sentence;
import io.quorate.cli.client.RequestFailedException;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * How often something is asked that fails for reasons that pass, with pauses that double.
 *
 * @param attempts the most times that it is asked, from 1
 * @param firstPauseMillis after the first time
 * @param maxPauseMillis between two times
 * @param notes receives a line before every pause
 */
public record Patience(int attempts, long firstPauseMillis, long maxPauseMillis, Consumer<String> notes) {
    /** Outlasts the time in which a cluster replaces a leader. */
    public static final Patience USUAL = new Patience(14, 100, 2_000);

    /** A policy that retries silently. */
    public Patience(int attempts, long firstPauseMillis, long maxPauseMillis) {
        this(attempts, firstPauseMillis, maxPauseMillis, _ -> {});
    }

    /** The same policy, which reports why it waits. */
    public Patience reportingTo(Consumer<String> lines) {
        return new Patience(attempts, firstPauseMillis, maxPauseMillis, lines);
    }

    /** The reason for which a command waits, with a pointer to the details unless it has one. */
    public static String withAdvice(String reason) {
        return Sentence.terminated(reason)
                + (reason.contains("quorate status") ? "" : " Run 'quorate status' to see what is unavailable.");
    }

    /** A request that may be refused. */
    public interface Asking<T> {
        T ask() throws RequestFailedException;
    }

    /** Asks until it is answered, or refused for good, or often enough. */
    <T> T ask(Asking<T> asking) throws RequestFailedException {
        return ask(asking, refused -> passes(refused.exitCode()));
    }

    /**
     * Asks until it is answered, or refused for good, or often enough.
     *
     * @param mayAskAgain whether a refusal is one that passes, and leaves nothing behind that forbids to ask again
     */
    public <T> T ask(Asking<T> asking, Predicate<RequestFailedException> mayAskAgain) throws RequestFailedException {
        String before = "";
        for (int attempt = 1; ; attempt++) {
            try {
                return asking.ask();
            } catch (RequestFailedException refused) {
                String reason = String.valueOf(refused.getMessage());
                if (attempt == attempts || !mayAskAgain.test(refused) || !pause(attempt, reason, before)) {
                    throw refused;
                }
                before = reason;
            }
        }
    }

    /** Whether what ended with this code may end otherwise in a moment. */
    public static boolean passes(int exitCode) {
        return exitCode == ExitCode.UNREACHABLE || exitCode == ExitCode.UNKNOWN;
    }

    /**
     * Reports a failed attempt, counted from 1, and waits. Returns false after an interrupt.
     *
     * @param before the reason for which the previous attempt failed
     */
    boolean pause(int attempt, String reason, String before) {
        notes.accept("Attempt " + attempt + " of " + attempts + " failed"
                + (reason.equals(before) ? " for the same reason." : ": " + withAdvice(reason)));
        return Pause.millis(Math.min(maxPauseMillis, firstPauseMillis << Math.min(attempt - 1, 20)));
    }
}
