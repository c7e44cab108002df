package io.quorate.benchmarks.search;

import io.quorate.platform.threads.Pause;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;

/**
 * The sizes of a run, and where its results go.
 *
 * @param documents a multiple of {@link #MATCHES}
 * @param round the duration of one measurement of queries, of which other durations are multiples
 */
public record SearchPlan(int documents, int vectors, int dimensions, Duration round, Consumer<String> results) {
    /** The number of results of every query. */
    public static final int MATCHES = 10;

    /** The higher number comes first, because it warms a server up sooner. */
    static final List<Integer> CONNECTIONS = List.of(8, 1);

    void pause(int rounds) {
        Pause.millis(rounds * round.toMillis());
    }

    @SuppressWarnings("AnnotateFormatMethod")
    void report(String format, Object... arguments) {
        results.accept(String.format(Locale.ROOT, format, arguments));
    }
}
