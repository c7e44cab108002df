package io.quorate.server.access;

import io.quorate.core.access.Credentials;
import io.quorate.core.access.Passwords;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares passwords with their hashes, which takes long on purpose: away from the event loop, a few at a time, and one
 * for each address. After each wrong one the next for the same user from the same address waits twice as long. Right
 * ones are remembered, as a program may open many connections at once. Used on the event loop.
 */
public final class PasswordChecks {
    private static final Logger LOG = LoggerFactory.getLogger(PasswordChecks.class);

    /** What came of a check. */
    enum Result {
        RIGHT,
        WRONG,
        BUSY
    }

    /** Does something later. */
    interface Timer {
        void after(long millis, Runnable step);
    }

    /** Passwords of one address that wait. */
    static final int MAX_WAITING = 256;

    /** Right passwords that are remembered, the latest ones. */
    private static final int MAX_RIGHT = 1_000;

    /** Users and addresses that are remembered for wrong passwords, the latest ones. */
    private static final int MAX_GUESSED = 10_000;

    private static final int AT_ONCE = 2;
    private static final long FIRST_PAUSE_MILLIS = 100;
    private static final long LONGEST_PAUSE_MILLIS = 10_000;
    private static final Semaphore FREE = new Semaphore(AT_ONCE);

    private record Check(Credentials shown, String hash, Consumer<Result> whenDone) {}

    /** The passwords of an address. */
    private static final class Source {
        final Deque<Check> next = new ArrayDeque<>();

        /** The user of each attempt that is queued, delayed or running. */
        final List<String> pendingUsers = new ArrayList<>();

        boolean isBusy;
    }

    /** Wrong passwords for a user from an address, one after the other. */
    private record Guesses(long pauseMillis, long lastNanos) {
        static final Guesses NONE = new Guesses(0, 0);

        Guesses another(long nowNanos) {
            return new Guesses(Math.clamp(pauseMillis * 2, FIRST_PAUSE_MILLIS, LONGEST_PAUSE_MILLIS), nowNanos);
        }

        /** How long the next one has to wait. */
        long waitMillis(long nowNanos) {
            return pauseMillis - TimeUnit.NANOSECONDS.toMillis(nowNanos - lastNanos);
        }
    }

    private final Map<String, Source> sources = new HashMap<>();
    private final Map<String, Guesses> guessed = new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Guesses> eldest) {
            return size() > MAX_GUESSED;
        }
    };

    /** Digests with a part that no other process knows, so that they are of no use to anybody else. */
    private final Map<String, Boolean> right = new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Boolean> eldest) {
            return size() > MAX_RIGHT;
        }
    };

    private final String ownPart = Secrets.newToken();
    private final Executor loop;
    private final Timer timer;
    private final LongSupplier nanos;

    /**
     * @param loop runs steps on the event loop
     * @param nanos the time since some moment
     */
    PasswordChecks(Executor loop, Timer timer, LongSupplier nanos) {
        this.loop = loop;
        this.timer = timer;
        this.nanos = nanos;
    }

    /**
     * A remembered password skips the queue only when no delay applies and none of its user's attempts is pending.
     * Otherwise an immediate answer would tell it from wrong guesses, which could then be sent at any rate.
     */
    void check(Credentials shown, String hash, String address, Consumer<Result> whenDone) {
        Check check = new Check(shown, hash, whenDone);
        Source source = Objects.requireNonNullElseGet(sources.get(address), Source::new);
        if (source.pendingUsers.size() >= MAX_WAITING) {
            whenDone.accept(Result.BUSY);
        } else if (!source.pendingUsers.contains(shown.user())
                && waitMillis(address, check) <= 0
                && right.containsKey(digest(shown, hash))) {
            whenDone.accept(Result.RIGHT);
        } else {
            sources.put(address, source);
            source.pendingUsers.add(shown.user());
            source.next.addLast(check);
            begin(address, source);
        }
    }

    private long waitMillis(String address, Check check) {
        Guesses guesses = guessed.get(guess(address, check));
        return guesses == null ? 0 : guesses.waitMillis(nanos.getAsLong());
    }

    private void begin(String address, Source source) {
        while (!source.isBusy && !source.next.isEmpty()) {
            Check check = source.next.removeFirst();
            long waitMillis = waitMillis(address, check);
            if (waitMillis > 0) {
                timer.after(waitMillis, () -> {
                    source.next.addLast(check);
                    begin(address, source);
                });
            } else {
                source.isBusy = true;
                run(address, source, check);
            }
        }
    }

    private static String guess(String address, Check check) {
        return address + ' ' + Secrets.digest(check.shown().user());
    }

    private String digest(Credentials shown, String hash) {
        return Secrets.digest(ownPart + hash + shown.secret());
    }

    private void run(String address, Source source, Check check) {
        if (right.containsKey(digest(check.shown(), check.hash()))) {
            done(address, source, check, true);
            return;
        }
        Thread.ofVirtual().name("password").start(() -> {
            FREE.acquireUninterruptibly();
            boolean isRight;
            try {
                isRight = Secrets.fits(check.shown().secret(), check.hash());
            } finally {
                FREE.release();
            }
            loop.execute(() -> done(address, source, check, isRight));
        });
    }

    private void done(String address, Source source, Check check, boolean isRight) {
        if (isRight) {
            remember(check);
            guessed.remove(guess(address, check));
        } else {
            guessed.compute(
                    guess(address, check),
                    (_, before) -> (before == null ? Guesses.NONE : before).another(nanos.getAsLong()));
        }
        source.isBusy = false;
        source.pendingUsers.remove(check.shown().user());
        if (source.pendingUsers.isEmpty()) {
            sources.remove(address);
        }
        begin(address, source);
        check.whenDone().accept(isRight ? Result.RIGHT : Result.WRONG);
    }

    private void remember(Check check) {
        boolean isNew = right.put(digest(check.shown(), check.hash()), true) == null;
        if (isNew && Passwords.isGarbled(check.shown().secret())) {
            String user = check.shown().user();
            LOG.warn(
                    "The password of user {} was set from input that was not UTF-8, so similar passwords are accepted"
                            + " too. Set a new one with 'quorate user set {}'.",
                    user,
                    user);
        }
    }
}
