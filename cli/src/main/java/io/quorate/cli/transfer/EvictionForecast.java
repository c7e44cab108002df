package io.quorate.cli.transfer;

import io.quorate.cli.collection.EvictingDatabase;
import io.quorate.cli.collection.WholeKey;
import io.quorate.core.redis.Databases;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Estimates whether an import fills a database that evicts. Such a write succeeds, so no result shows it. */
final class EvictionForecast {
    /** What a record or an element takes besides its content. */
    private static final int OVERHEAD_BYTES = 32;

    /** Allows for the error of the estimate. */
    private static final double FULL = 0.9;

    private final Supplier<Map<Integer, EvictingDatabase>> cluster;
    private final Map<Integer, Long> addedBytes = new TreeMap<>();
    private @Nullable Map<Integer, EvictingDatabase> before;

    EvictionForecast(Supplier<Map<Integer, EvictingDatabase>> cluster) {
        this.cluster = cluster;
    }

    /** Takes a key before it is written. */
    void add(WholeKey whole) {
        int database = Databases.of(whole.key());
        if (database > 0) {
            before = before == null ? cluster.get() : before;
            long elements = whole.elements()
                    .map(spool -> spool.summary())
                    .filter(summary -> !summary.isChunked())
                    .map(summary -> summary.length())
                    .orElse(0L);
            addedBytes.merge(
                    database, whole.key().length() + whole.bytes() + (1 + elements) * OVERHEAD_BYTES, Long::sum);
        }
    }

    List<String> warnings() {
        return (before == null ? List.<EvictingDatabase>of() : before.values())
                .stream()
                        .filter(each -> addedBytes.containsKey(each.limit().database())
                                && each.bytes()
                                                + addedBytes.getOrDefault(
                                                        each.limit().database(), 0L)
                                        > FULL * each.limit().maxBytes())
                        .map(each ->
                                "Warning: database %d evicts keys above %,d bytes, so some of its keys may be gone. To keep all, raise the limit with 'quorate database limit %1$d', and run the command again."
                                        .formatted(each.number(), each.limit().maxBytes()))
                        .toList();
    }
}
