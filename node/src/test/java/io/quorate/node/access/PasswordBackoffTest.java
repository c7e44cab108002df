package io.quorate.node.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.access.Credentials;
import io.quorate.core.port.AccessService.AuthResult;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;

/** Who waits for whom, on a simulated clock. A password is its own hash. */
class PasswordBackoffTest {
    private static final long HASH_MILLIS = 100;
    private static final long MINUTE_MILLIS = 60_000;
    private static final String PROXY = "10.0.0.1";

    /** More than may wait at one address. */
    private static final int CONNECTIONS = PasswordVerifier.MAX_WAITING + 20;

    private record Event(long atMillis, long order, Runnable task) {}

    private final PriorityQueue<Event> events =
            new PriorityQueue<>(Comparator.comparingLong(Event::atMillis).thenComparingLong(Event::order));
    private long nowMillis;
    private long scheduled;
    private int hashed;
    private int rejected;
    private final PasswordVerifier verifier = new PasswordVerifier(
            (password, hashes, callback) -> {
                hashed++;
                after(HASH_MILLIS, () -> callback.accept(Optional.of(password).filter(hashes::contains)));
            },
            this::after,
            () -> TimeUnit.MILLISECONDS.toNanos(nowMillis));

    private void after(long millis, Runnable task) {
        events.add(new Event(nowMillis + millis, scheduled++, task));
    }

    private void run(long millis) {
        long endMillis = nowMillis + millis;
        while (!events.isEmpty() && events.element().atMillis() <= endMillis) {
            Event next = events.remove();
            nowMillis = next.atMillis();
            next.task().run();
        }
        nowMillis = endMillis;
    }

    private void check(String user, String password, String address, Consumer<AuthResult> callback) {
        verifier.check(new Credentials(user, password), List.of("new"), address, result -> {
            rejected += result instanceof AuthResult.InvalidCredentials ? 1 : 0;
            callback.accept(result);
        });
    }

    /** Starts a client that tries again 50 ms after each result. */
    private void retry(IntFunction<Credentials> attempts, String address, int number) {
        Credentials next = attempts.apply(number);
        check(next.user(), next.secret(), address, _ -> after(50, () -> retry(attempts, address, number + 1)));
    }

    private void assertAdmittedWithin(long millis, String address) {
        List<AuthResult> results = new ArrayList<>();
        check("app", "new", address, results::add);
        run(millis);
        assertThat(results).singleElement().isInstanceOf(AuthResult.Authenticated.class);
    }

    @Test
    void clientsThatRetryTheOldPasswordDoNotDelayTheNewOne() {
        for (int client = 0; client < CONNECTIONS; client++) {
            retry(_ -> new Credentials("app", "old"), PROXY, 0);
        }
        run(MINUTE_MILLIS);

        assertAdmittedWithin(HASH_MILLIS, PROXY);
        assertAdmittedWithin(0, PROXY);
        assertThat(hashed).isEqualTo(2);
    }

    @Test
    void theOldPasswordIsHashedOnceForAllAddresses() {
        for (int client = 0; client < 1_000; client++) {
            retry(_ -> new Credentials("app", "old"), "host" + client, 0);
        }

        assertAdmittedWithin(3 * HASH_MILLIS, "host0");
        assertThat(hashed).isEqualTo(2);
    }

    @Test
    void guessingIsSlowOnAnyNumberOfConnections() {
        for (int client = 0; client < CONNECTIONS; client++) {
            String prefix = client + "-";
            retry(number -> new Credentials("app", prefix + number), PROXY, 0);
        }
        run(5 * MINUTE_MILLIS);

        assertThat(rejected).isBetween(30, 40);
    }

    @Test
    void aGuessOfTheCachedPasswordWaitsLikeAnyOther() {
        assertAdmittedWithin(HASH_MILLIS, "elsewhere");
        retry(number -> new Credentials("app", "guess" + number), PROXY, 0);
        run(MINUTE_MILLIS);
        List<AuthResult> results = new ArrayList<>();

        check("app", "new", PROXY, results::add);

        assertThat(results).isEmpty();
    }

    @Test
    void theGuessesOfClientsThatHaveLeftDoNotKeepOthersOut() {
        for (int guess = 0; guess < PasswordVerifier.MAX_WAITING; guess++) {
            check("app", "guess" + guess, PROXY, _ -> {});
        }
        run(PasswordVerifier.MAX_WAIT_MILLIS + 10_000);

        assertAdmittedWithin(HASH_MILLIS, PROXY);
    }

    @Test
    void guessesFromManyAddressesTakeHalfAProcessorAndGoLast() {
        for (int client = 0; client < 50; client++) {
            String prefix = client + "-";
            retry(number -> new Credentials(prefix + number, "guess"), "host" + client, 0);
        }
        run(MINUTE_MILLIS);

        assertThat(hashed * HASH_MILLIS).isBetween(MINUTE_MILLIS / 4, MINUTE_MILLIS / 2 + HASH_MILLIS);
        assertAdmittedWithin(3 * HASH_MILLIS, PROXY);
    }
}
