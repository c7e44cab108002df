package io.quorate.benchmarks.load;

import io.quorate.benchmarks.wire.Content;
import java.time.Duration;
import java.util.List;

/**
 * Generates load on one store and tracks the acknowledged writes. Every run terminates: an unreachable or unresponsive
 * store causes a {@link LostServerException}. Not thread-safe.
 */
public final class Generator {
    private static final Duration GRACE = Duration.ofSeconds(30);
    private static final Duration FILL_LIMIT = Duration.ofMinutes(5);
    private static final Duration FILL_LIMIT_PER_KEY = Duration.ofNanos(500_000);
    private static final Load FILL = new Load(Kind.PUT, 256, 1);
    private static final Load READ_BACK = new Load(Kind.GET, 64, 1);

    private final Driver driver;
    private final Spread spread;
    private final Ledger ledger;
    private long seed;

    private Generator(Driver driver, Spread spread, Ledger ledger) {
        this.driver = driver;
        this.spread = spread;
        this.ledger = ledger;
    }

    private static Ledger ledger(int keys) {
        return new Ledger(keys, System.currentTimeMillis());
    }

    /** A generator that writes to sockets. */
    public static Generator over(Spread spread, WireKind wires, int keys) {
        return new Generator(new SocketDriver(spread, wires), spread, ledger(keys));
    }

    /** Returns a generator that uses the Java client, which routes to the leaders itself. */
    public static Generator throughClient(List<String> addresses, Content content, int keys) {
        return new Generator(new ClientDriver(addresses, content), Spread.any(List.of()), ledger(keys));
    }

    /** Returns a generator with another routing or protocol that shares this one's keys and acknowledged writes. */
    public Generator asking(Spread otherSpread, WireKind wires) {
        return new Generator(new SocketDriver(otherSpread, wires), otherSpread, ledger);
    }

    /** Writes every key once. */
    public void fill() {
        fill(FILL);
    }

    /** Writes every key once, with the given connections and pipeline depth. */
    public void fill(Load width) {
        driver.run(new Filling(ledger), width, FILL_LIMIT.plus(FILL_LIMIT_PER_KEY.multipliedBy(ledger.keys())));
    }

    /** Puts the load on the store and measures it. */
    public LoadResult run(Load load, Timing timing, Span span) {
        KeyChoice choice = new KeyChoice(load.kind(), spread, ledger, ++seed);
        TimedLoad course = new TimedLoad(load, choice, ledger, timing, span);
        driver.run(course, load, timing.warmUp().plus(timing.measured()).plus(GRACE));
        return course.result();
    }

    /** Verifies a sample of the acknowledged writes. */
    public Findings readBack() {
        ReadBack course = new ReadBack(ledger);
        int asked = course.size();
        driver.run(course, READ_BACK, FILL_LIMIT);
        return course.findings(asked);
    }
}
