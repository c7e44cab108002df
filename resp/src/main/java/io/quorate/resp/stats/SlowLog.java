package io.quorate.resp.stats;

import io.quorate.api.Bytes;
import io.quorate.core.activity.HotKeys;
import io.quorate.core.key.Database;
import io.quorate.core.redis.Arguments;
import io.quorate.redis.command.CommandSpec;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * A worker's latest slow commands. The monitor permission does not include reading data, so an entry keeps no argument but
 * the first key. Confined to the event loop.
 */
public final class SlowLog {

    /** Ten times Redis's default, because the time includes the network, the commit and earlier commands of a pipeline. */
    public static final long THRESHOLD_MICROS = 100_000;

    public static final int MAX_ENTRIES = 128;

    public record Entry(
            long id,
            long unixSeconds,
            long micros,
            String command,
            Optional<Bytes> storedKey,
            int arguments,
            String address,
            Bytes clientName) {}

    /** Newest first. */
    public final Deque<Entry> entries = new ArrayDeque<>();

    private long nextId;

    /** For LATENCY, the milliseconds of the slowest command by Unix second, and of the slowest ever. */
    public final NavigableMap<Long, Long> spikes = new TreeMap<>();

    public long maxMillis;

    /** Logs the command if it was slow. Commands that wait on purpose are left out. */
    public void record(
            String address, Bytes clientName, Database database, CommandSpec<?> spec, Arguments arguments, long nanos) {
        long micros = TimeUnit.NANOSECONDS.toMicros(nanos);
        if (micros < THRESHOLD_MICROS || spec.flags().contains(CommandSpec.BLOCKING)) {
            return;
        }
        entries.addFirst(new Entry(
                nextId++,
                TimeUnit.MILLISECONDS.toSeconds(System.currentTimeMillis()),
                micros,
                spec.name(),
                spec.keys(arguments).stream()
                        .filter(name -> !database.isForeign(name))
                        .findFirst()
                        .map(database::stored)
                        .map(HotKeys::shortened),
                arguments.count() - 1,
                address,
                clientName));
        if (entries.size() > MAX_ENTRIES) {
            entries.removeLast();
        }
        maxMillis = Math.max(maxMillis, spikes.merge(entries.getFirst().unixSeconds(), micros / 1_000, Math::max));
        if (spikes.size() > MAX_ENTRIES) {
            spikes.pollFirstEntry();
        }
    }
}
