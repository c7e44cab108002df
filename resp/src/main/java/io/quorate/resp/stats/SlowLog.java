package io.quorate.resp.stats;

import io.quorate.api.Bytes;
import io.quorate.core.access.Permissions;
import io.quorate.core.activity.HotKeys;
import io.quorate.core.cluster.Now;
import io.quorate.core.collection.BytePacker;
import io.quorate.core.key.Database;
import io.quorate.core.key.Key;
import io.quorate.core.key.KeyPrefix;
import io.quorate.core.redis.Arguments;
import io.quorate.redis.command.CommandFamily;
import io.quorate.redis.command.CommandSpec;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A worker's latest slow commands. Confined to the event loop. */
public final class SlowLog {
    /** The threshold of LATENCY. */
    public static final long SPIKE_MILLIS = 100;

    private static final int MAX_SPIKES = 128;
    private static final Pattern SHA1 = Pattern.compile("\\p{XDigit}{40}");
    private static final int MAX_BYTES = 8 << 20;
    private static final int ITEM_BYTES = 64;

    // As in Redis.
    private static final int MAX_ARGUMENTS = 32;
    private static final int MAX_ARGUMENT_BYTES = 128;

    /** Only the first argument of these is kept, because the others may be passwords. */
    private static final Set<String> SECRET = Set.of("ACL", "CONFIG", "HELLO");

    /**
     * @param start the command's first arguments, each shortened, beginning with its name
     * @param script the SHA-1 of a script, or the name of a function
     * @param storedKeys the first of its keys
     * @param count the number of all arguments, with the name
     */
    public record Entry(
            long id,
            long unixSeconds,
            long micros,
            List<Bytes> start,
            Optional<Bytes> script,
            Optional<Database> database,
            List<Bytes> storedKeys,
            int count,
            String address,
            Bytes clientName) {
        /** The permission to monitor does not include reading data. So others see no values, and only their own keys. */
        public List<Bytes> argumentsFor(Permissions reader) {
            if (reader.canRead(database.map(KeyPrefix::of).orElse(KeyPrefix.ALL))) {
                return start;
            }
            Stream<Bytes> keys = storedKeys.stream()
                    .filter(reader::canRead)
                    .flatMap(key -> Key.of(key).stream())
                    .map(Key::name);
            return Stream.of(Stream.of(start.getFirst()), script.stream(), keys)
                    .flatMap(part -> part)
                    .toList();
        }

        private long bytes() {
            return Stream.concat(start.stream(), storedKeys.stream())
                    .mapToLong(each -> ITEM_BYTES + each.length())
                    .sum();
        }
    }

    /** A command as its client has sent it, except that EVAL may have the SHA-1 of its script. */
    public record Command(
            String name,
            CommandSpec<?> spec,
            Arguments arguments,
            Database database,
            String address,
            Bytes clientName) {}

    /** Newest first. */
    private final Deque<Entry> entries = new ArrayDeque<>();

    private long bytes;
    private long nextId;

    /** For LATENCY, the milliseconds of the slowest command by Unix second, and of the slowest ever. */
    public final NavigableMap<Long, Long> spikes = new TreeMap<>();

    public long maxMillis;

    /** Whether {@link #record} may keep a command that took this long. */
    public static boolean admits(long nanos, int thresholdMicros) {
        return nanos >= SPIKE_MILLIS * Now.NANOS_PER_MILLI
                || (thresholdMicros >= 0 && nanos >= thresholdMicros * 1_000L);
    }

    /** Commands that wait on purpose are left out, and so are Quorate's own. */
    public void record(Command command, long nanos, int thresholdMicros, int maxEntries) {
        if (command.spec().flags().contains(CommandSpec.BLOCKING)
                || command.name().startsWith("QUORATE.")) {
            return;
        }
        long seconds = TimeUnit.MILLISECONDS.toSeconds(System.currentTimeMillis());
        long micros = TimeUnit.NANOSECONDS.toMicros(nanos);
        if (thresholdMicros >= 0 && micros >= thresholdMicros) {
            entries.addFirst(entry(command, seconds, micros));
            bytes += entries.getFirst().bytes();
            trim(maxEntries);
        }
        if (micros >= SPIKE_MILLIS * 1_000) {
            maxMillis = Math.max(maxMillis, spikes.merge(seconds, micros / 1_000, Math::max));
            if (spikes.size() > MAX_SPIKES) {
                spikes.pollFirstEntry();
            }
        }
    }

    private Entry entry(Command command, long seconds, long micros) {
        Arguments arguments = command.arguments();
        Database database = command.database();
        CommandSpec<?> spec = command.spec();
        int kept = command.name().equals("AUTH") ? 1 : SECRET.contains(command.name()) ? 2 : MAX_ARGUMENTS - 1;
        List<Bytes> start = Stream.concat(
                        Stream.of(Bytes.utf8(command.name())),
                        arguments.argv().stream().limit(kept).skip(1).map(SlowLog::shortened))
                .toList();
        return new Entry(
                nextId++,
                seconds,
                micros,
                start,
                spec.family() == CommandFamily.SCRIPT && spec.hasKeys()
                        ? Optional.of(start.get(1))
                                .filter(name -> command.name().startsWith("FCALL")
                                        || SHA1.matcher(name.toString()).matches())
                        : Optional.empty(),
                Optional.of(database).filter(_ -> spec.hasKeys() && spec.family() != CommandFamily.SCRIPT),
                spec.keys(arguments).stream()
                        .limit(MAX_ARGUMENTS - 3)
                        .filter(name -> !database.isForeign(name))
                        .map(name -> Bytes.wrap(
                                HotKeys.shortened(database.stored(name)).toArray()))
                        .toList(),
                arguments.count(),
                command.address(),
                command.clientName());
    }

    /** It copies, because the argument may be a view of a large buffer. */
    private static Bytes shortened(Bytes argument) {
        int omitted = argument.length() - MAX_ARGUMENT_BYTES;
        return omitted <= 0
                ? Bytes.wrap(argument.toArray())
                : BytePacker.join(
                        List.of(argument.slice(0, MAX_ARGUMENT_BYTES), Bytes.utf8("... (" + omitted + " more bytes)")));
    }

    /** Returns the entries, newest first, after it has discarded all but this many. */
    public Collection<Entry> trim(int maxEntries) {
        while (entries.size() > maxEntries || bytes > MAX_BYTES) {
            bytes -= entries.removeLast().bytes();
        }
        return entries;
    }
}
