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
 * Verifies passwords against their deliberately slow hashes: off the event loop, with limited concurrency, and one at a
 * time per client address. Each failure doubles the backoff for that user and address. Verified passwords are cached,
 * because a client may open many connections at once. Confined to the event loop.
 */
public final class PasswordVerifier {
    private static final Logger LOG = LoggerFactory.getLogger(PasswordVerifier.class);

    enum Result {
        VALID,
        INVALID,
        BUSY
    }

    interface Timer {
        void after(long millis, Runnable task);
    }

    /** The maximum number of pending attempts per client address. */
    static final int MAX_WAITING = 256;

    /** The capacity of the LRU cache of verified passwords. */
    private static final int MAX_VERIFIED = 1_000;

    /** The capacity of the LRU table of backoffs, which is keyed by user and address. */
    private static final int MAX_BACKOFFS = 10_000;

    private static final int MAX_CONCURRENT = 2;
    private static final long MIN_BACKOFF_MILLIS = 100;
    private static final long MAX_BACKOFF_MILLIS = 10_000;
    private static final Semaphore PERMITS = new Semaphore(MAX_CONCURRENT);

    private record Check(Credentials credentials, String hash, Consumer<Result> callback) {}

    /** The pending attempts of one client address. */
    private static final class Source {
        final Deque<Check> next = new ArrayDeque<>();

        /** The user of each attempt that is queued, delayed or running. */
        final List<String> pendingUsers = new ArrayList<>();

        boolean isBusy;
    }

    /** The backoff after consecutive failures of one user from one address. */
    private record Backoff(long delayMillis, long lastNanos) {
        static final Backoff NONE = new Backoff(0, 0);

        Backoff doubled(long nowNanos) {
            return new Backoff(Math.clamp(delayMillis * 2, MIN_BACKOFF_MILLIS, MAX_BACKOFF_MILLIS), nowNanos);
        }

        long waitMillis(long nowNanos) {
            return delayMillis - TimeUnit.NANOSECONDS.toMillis(nowNanos - lastNanos);
        }
    }

    private final Map<String, Source> sources = new HashMap<>();
    private final Map<String, Backoff> backoffs = lruMap(MAX_BACKOFFS);

    /** Digests that include a per-process pepper, which makes them useless elsewhere. */
    private final Map<String, Boolean> verified = lruMap(MAX_VERIFIED);

    private final String pepper = Secrets.newToken();
    private final Executor loop;
    private final Timer timer;
    private final LongSupplier nanos;

    /** @param nanos a monotonic clock */
    PasswordVerifier(Executor loop, Timer timer, LongSupplier nanos) {
        this.loop = loop;
        this.timer = timer;
        this.nanos = nanos;
    }

    /**
     * A cached password skips the queue only if no backoff applies and its user has no pending attempt. Otherwise an
     * immediate result would distinguish it from wrong guesses, which could then be sent at any rate.
     */
    void check(Credentials credentials, String hash, String address, Consumer<Result> callback) {
        Check check = new Check(credentials, hash, callback);
        Source source = Objects.requireNonNullElseGet(sources.get(address), Source::new);
        if (source.pendingUsers.size() >= MAX_WAITING) {
            callback.accept(Result.BUSY);
        } else if (!source.pendingUsers.contains(credentials.user())
                && waitMillis(address, check) <= 0
                && verified.containsKey(digest(credentials, hash))) {
            callback.accept(Result.VALID);
        } else {
            sources.put(address, source);
            source.pendingUsers.add(credentials.user());
            source.next.addLast(check);
            startNext(address, source);
        }
    }

    private long waitMillis(String address, Check check) {
        Backoff backoff = backoffs.get(backoffKey(address, check));
        return backoff == null ? 0 : backoff.waitMillis(nanos.getAsLong());
    }

    private void startNext(String address, Source source) {
        while (!source.isBusy && !source.next.isEmpty()) {
            Check check = source.next.removeFirst();
            long waitMillis = waitMillis(address, check);
            if (waitMillis > 0) {
                timer.after(waitMillis, () -> {
                    source.next.addLast(check);
                    startNext(address, source);
                });
            } else {
                source.isBusy = true;
                run(address, source, check);
            }
        }
    }

    private static String backoffKey(String address, Check check) {
        return address + ' ' + Secrets.digest(check.credentials().user());
    }

    private String digest(Credentials credentials, String hash) {
        return Secrets.digest(pepper + hash + credentials.secret());
    }

    private void run(String address, Source source, Check check) {
        if (verified.containsKey(digest(check.credentials(), check.hash()))) {
            complete(address, source, check, true);
            return;
        }
        Thread.ofVirtual().name("password").start(() -> {
            PERMITS.acquireUninterruptibly();
            boolean isValid;
            try {
                isValid = Secrets.matches(check.credentials().secret(), check.hash());
            } finally {
                PERMITS.release();
            }
            loop.execute(() -> complete(address, source, check, isValid));
        });
    }

    private void complete(String address, Source source, Check check, boolean isValid) {
        if (isValid) {
            cache(check);
            backoffs.remove(backoffKey(address, check));
        } else {
            backoffs.compute(
                    backoffKey(address, check),
                    (_, before) -> (before == null ? Backoff.NONE : before).doubled(nanos.getAsLong()));
        }
        source.isBusy = false;
        source.pendingUsers.remove(check.credentials().user());
        if (source.pendingUsers.isEmpty()) {
            sources.remove(address);
        }
        startNext(address, source);
        check.callback().accept(isValid ? Result.VALID : Result.INVALID);
    }

    private void cache(Check check) {
        boolean isNew = verified.put(digest(check.credentials(), check.hash()), true) == null;
        if (isNew && Passwords.hasEncodingError(check.credentials().secret())) {
            String user = check.credentials().user();
            LOG.warn(
                    "The password of user {} was set from input that was not UTF-8, so similar passwords are accepted"
                            + " too. Set a new one with 'quorate user set {}'.",
                    user,
                    user);
        }
    }

    private static <V> Map<String, V> lruMap(int capacity) {
        return new LinkedHashMap<>(16, 0.75f, true) {
            @Override
            protected boolean removeEldestEntry(Map.Entry<String, V> eldest) {
                return size() > capacity;
            }
        };
    }
}
