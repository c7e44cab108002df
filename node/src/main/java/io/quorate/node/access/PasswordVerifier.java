package io.quorate.node.access;

import io.quorate.core.access.Caller;
import io.quorate.core.access.Credentials;
import io.quorate.core.access.Passwords;
import io.quorate.core.port.AccessService.AuthResult;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Verifies passwords against their deliberately slow hashes. Confined to the event loop.
 *
 * <p>Each <em>different</em> wrong password doubles the backoff for its user and client address. A repeated one is not a
 * guess, but a client with an outdated password: it is rejected at once, and delays nobody. Results are cached, because
 * clients open many connections with the same password.
 *
 * <p>One hash is computed at a time. The addresses take turns, those with a recent failure last. A failure is followed by a
 * pause as long as its hash took, so that guesses use at most half a processor.
 */
public final class PasswordVerifier {
    private static final Logger LOG = LoggerFactory.getLogger(PasswordVerifier.class);

    interface Timer {
        void after(long millis, Runnable task);
    }

    /** Finds the hash that a password matches, and calls back later on the event loop. */
    interface Hasher {
        void find(String password, List<String> hashes, Consumer<Optional<String>> callback);

        static Hasher inBackground(Executor loop) {
            return (password, hashes, callback) -> Thread.ofVirtual()
                    .name("password")
                    .start(() -> {
                        Optional<String> match = Secrets.find(password, hashes);
                        loop.execute(() -> callback.accept(match));
                    });
        }
    }

    /** The maximum number of pending attempts per client address. */
    static final int MAX_WAITING = 256;

    /** An attempt is not verified after this time, because its client has probably left. Exceeds the longest backoff. */
    static final long MAX_WAIT_MILLIS = 12_000;

    /** The capacity of each LRU table. */
    private static final int MAX_ENTRIES = 10_000;

    private static final long MIN_BACKOFF_MILLIS = 100;
    private static final long MAX_BACKOFF_MILLIS = 10_000;

    /** A failure is forgotten after this time. Waiting for that is no faster than guessing at the longest backoff. */
    private static final long FAILURE_TTL_MILLIS = 60_000;

    /**
     * @param digest identifies the user, the hashes and the password
     * @param backoffKey identifies the address and the user
     */
    private record Attempt(
            Credentials credentials,
            List<String> hashes,
            String address,
            String digest,
            String backoffKey,
            long deadlineMillis,
            Consumer<AuthResult> callback) {
        String rejectionKey() {
            return address + ' ' + digest;
        }
    }

    /** The pending attempts of one client address. */
    private static final class Source {
        /** The attempts that do not wait for a backoff. The source is in a queue, or being served, while it has any. */
        final Deque<Attempt> ready = new ArrayDeque<>();

        /** The user of each attempt that is ready or delayed. */
        final List<String> pendingUsers = new ArrayList<>();
    }

    /** The backoff after consecutive failures of one user from one address. */
    private record Backoff(long delayMillis, long failedAtMillis) {}

    private final Map<String, Source> sources = new HashMap<>();
    private final Deque<Source> withoutFailure = new ArrayDeque<>();
    private final Deque<Source> withFailure = new ArrayDeque<>();
    private final Map<String, Backoff> backoffs = lruMap();
    private final Map<String, Long> failedAtMillisByAddress = lruMap();

    /** The matching hash by digest. Separate from {@link #rejected}, so that guesses cannot evict it. */
    private final Map<String, String> verified = lruMap();

    /** The digests of wrong passwords, and their rejection keys. */
    private final Map<String, Boolean> rejected = lruMap();

    /** Makes the digests useless outside this process. */
    private final String pepper = Secrets.newToken();

    private final Hasher hasher;
    private final Timer timer;
    private final LongSupplier nanos;
    private boolean isBusy;

    /** @param nanos a monotonic clock */
    PasswordVerifier(Hasher hasher, Timer timer, LongSupplier nanos) {
        this.hasher = hasher;
        this.timer = timer;
        this.nanos = nanos;
    }

    /**
     * A cached password skips the queue only if no backoff applies and its user has no pending attempt. Otherwise an
     * immediate result would distinguish it from wrong guesses, which could then be sent at any rate.
     *
     * @param hashes those of the user's passwords; empty for an unknown user
     */
    void check(Credentials credentials, List<String> hashes, String address, Consumer<AuthResult> callback) {
        String user = Secrets.digest(credentials.user());
        Attempt attempt = new Attempt(
                credentials,
                hashes,
                address,
                Secrets.digest(pepper + user + hashes + credentials.secret()),
                address + ' ' + user,
                nowMillis() + MAX_WAIT_MILLIS,
                callback);
        Source source = Objects.requireNonNullElseGet(sources.get(address), Source::new);
        String match = verified.get(attempt.digest());
        if (source.pendingUsers.size() >= MAX_WAITING) {
            callback.accept(new AuthResult.Busy());
        } else if (isRepeatedFailure(attempt)) {
            callback.accept(new AuthResult.InvalidCredentials());
        } else if (match != null && !source.pendingUsers.contains(credentials.user()) && waitMillis(attempt) <= 0) {
            callback.accept(authenticated(attempt, match));
        } else {
            sources.put(address, source);
            source.pendingUsers.add(credentials.user());
            add(source, attempt);
        }
    }

    private long nowMillis() {
        return TimeUnit.NANOSECONDS.toMillis(nanos.getAsLong());
    }

    private boolean isRecent(long failedAtMillis) {
        return nowMillis() - failedAtMillis < FAILURE_TTL_MILLIS;
    }

    private boolean isRepeatedFailure(Attempt attempt) {
        return rejected.get(attempt.rejectionKey()) != null;
    }

    private long waitMillis(Attempt attempt) {
        Backoff backoff = backoffs.get(attempt.backoffKey());
        return backoff == null ? 0 : backoff.failedAtMillis() + backoff.delayMillis() - nowMillis();
    }

    private void add(Source source, Attempt attempt) {
        source.ready.addLast(attempt);
        if (source.ready.size() == 1) {
            enqueue(source);
        }
        advance();
    }

    private void enqueue(Source source) {
        Long failedAtMillis =
                failedAtMillisByAddress.get(source.ready.getFirst().address());
        (failedAtMillis != null && isRecent(failedAtMillis) ? withFailure : withoutFailure).addLast(source);
    }

    /** Serves the queued sources until an attempt needs a hash. A callback may start another attempt meanwhile. */
    private void advance() {
        while (!isBusy && !(withoutFailure.isEmpty() && withFailure.isEmpty())) {
            Source source = (withoutFailure.isEmpty() ? withFailure : withoutFailure).removeFirst();
            Attempt attempt = source.ready.getFirst();
            long waitMillis = waitMillis(attempt);
            if (isRepeatedFailure(attempt)) {
                complete(source, new AuthResult.InvalidCredentials());
            } else if (nowMillis() + Math.max(0, waitMillis) > attempt.deadlineMillis()) {
                complete(source, new AuthResult.Busy());
            } else if (waitMillis > 0) {
                endTurn(source);
                timer.after(waitMillis, () -> add(source, attempt));
            } else if (verified.containsKey(attempt.digest()) || rejected.containsKey(attempt.digest())) {
                complete(source, record(attempt, Optional.ofNullable(verified.get(attempt.digest()))));
            } else {
                hash(source, attempt);
            }
        }
    }

    private void hash(Source source, Attempt attempt) {
        isBusy = true;
        long startMillis = nowMillis();
        hasher.find(attempt.credentials().secret(), attempt.hashes(), match -> {
            long pauseMillis = match.isPresent() ? 0 : nowMillis() - startMillis;
            try {
                complete(source, record(attempt, match));
            } finally {
                if (pauseMillis > 0) {
                    timer.after(pauseMillis, this::resume);
                } else {
                    resume();
                }
            }
        });
    }

    private void resume() {
        isBusy = false;
        advance();
    }

    private Attempt endTurn(Source source) {
        Attempt attempt = source.ready.removeFirst();
        if (!source.ready.isEmpty()) {
            enqueue(source);
        }
        return attempt;
    }

    private void complete(Source source, AuthResult result) {
        Attempt attempt = endTurn(source);
        source.pendingUsers.remove(attempt.credentials().user());
        if (source.pendingUsers.isEmpty()) {
            sources.remove(attempt.address());
        }
        attempt.callback().accept(result);
    }

    /** Caches the result of an attempt, and resets or doubles its backoff. */
    private AuthResult record(Attempt attempt, Optional<String> match) {
        if (match.isPresent()) {
            if (verified.put(attempt.digest(), match.get()) == null) {
                warnOfEncoding(attempt.credentials());
            }
            backoffs.remove(attempt.backoffKey());
            return authenticated(attempt, match.get());
        }
        rejected.put(attempt.digest(), true);
        rejected.put(attempt.rejectionKey(), true);
        Backoff before = backoffs.get(attempt.backoffKey());
        long delayMillis = before != null && isRecent(before.failedAtMillis()) ? before.delayMillis() * 2 : 0;
        backoffs.put(
                attempt.backoffKey(),
                new Backoff(Math.clamp(delayMillis, MIN_BACKOFF_MILLIS, MAX_BACKOFF_MILLIS), nowMillis()));
        failedAtMillisByAddress.put(attempt.address(), nowMillis());
        return new AuthResult.InvalidCredentials();
    }

    private static AuthResult authenticated(Attempt attempt, String hash) {
        return new AuthResult.Authenticated(new Caller(attempt.credentials().user(), hash, attempt.address()));
    }

    private static void warnOfEncoding(Credentials credentials) {
        if (Passwords.hasEncodingError(credentials.secret())) {
            LOG.warn(
                    "The password of user {} was set from input that was not UTF-8, so similar passwords are accepted"
                            + " too. Set a new one with 'quorate user set {}'.",
                    credentials.user(),
                    credentials.user());
        }
    }

    private static <V> Map<String, V> lruMap() {
        return new LinkedHashMap<>(16, 0.75f, true) {
            @Override
            protected boolean removeEldestEntry(Map.Entry<String, V> eldest) {
                return size() > MAX_ENTRIES;
            }
        };
    }
}
