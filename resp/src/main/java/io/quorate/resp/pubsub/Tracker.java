package io.quorate.resp.pubsub;

import io.quorate.api.Bytes;
import io.quorate.core.access.Permissions;
import io.quorate.core.key.Database;
import io.quorate.core.key.Key;
import io.quorate.core.key.LongKeys;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.Reply;
import io.quorate.redis.command.CommandFamily;
import io.quorate.redis.command.CommandSpec;
import io.quorate.redis.command.Selectors;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * One connection, from CLIENT TRACKING ON until OFF. An invalidation can overtake the reply to an earlier read, whose value
 * the client would then keep. So it is repeated after that reply. Confined to the event loop.
 */
public final class Tracker {
    public enum Mode {
        DEFAULT,
        BCAST,
        OPTIN,
        OPTOUT
    }

    /** Where invalidations go. */
    public interface Target {
        /** @param keys an array, or null for all keys */
        void invalidate(Reply keys);

        Permissions permissions();
    }

    /** The stored keys that a command or transaction declares, and whether it may read others. */
    public record Use(Tracker tracker, List<Bytes> read, List<Bytes> written, boolean readsUndeclared) {}

    /** The memory of a prefix, without its bytes. */
    public static final int PREFIX_OVERHEAD_BYTES = 80;

    /** Beyond this {@linkplain LongKeys#weight weight}, the keys in {@link #sorted} are invalidated at once. */
    private static final int MAX_SORTED = 1_024;

    private static final class ReadsInFlight {
        int count;
        boolean areStale;
    }

    public final Mode mode;
    public final NavigableSet<Bytes> prefixes = new TreeSet<>();
    public long redirect;
    public boolean hasNoLoop;

    /** Whether CLIENT CACHING has reversed the mode for the next command. */
    public boolean isReversed;

    /** Null once tracking is off. The table of keys may refer to this object for longer. */
    @Nullable Target target;

    private final Map<Bytes, ReadsInFlight> inFlight = new HashMap<>();
    private final UndeclaredReads undeclared = new UndeclaredReads();
    private final LongAdder flushes;
    private long prefixBytes;

    /** The keys of SORT with patterns. A client caches the reply under that key alone, whichever others it came from. */
    private final Set<Bytes> sorted = new LinkedHashSet<>();

    // What has been declared for the next use.
    private boolean readsUndeclared;
    private final List<Bytes> sorting = new ArrayList<>();
    private final List<Bytes> read = new ArrayList<>();
    private final List<Bytes> written = new ArrayList<>();

    Tracker(Mode mode, Target target, LongAdder flushes) {
        this.mode = mode;
        this.target = target;
        this.flushes = flushes;
    }

    public void addPrefix(Bytes prefix) {
        prefixBytes += prefixes.add(prefix) ? PREFIX_OVERHEAD_BYTES + prefix.length() : 0;
    }

    /** The memory of the prefixes. */
    public long prefixBytes() {
        return prefixBytes;
    }

    /** Adds the keys of a command to the next {@link Use}. A script counts as reading all that it declares. */
    public void declare(CommandSpec<?> spec, Arguments arguments, Database database) {
        List<Bytes> keys = spec.keys(arguments);
        boolean isScript = spec.family() == CommandFamily.SCRIPT && spec.hasKeys();
        // With a second key, SORT stores its result instead of returning it.
        boolean sorts = spec.name().startsWith("SORT") && keys.size() == 1;
        boolean reads = isScript || sorts || spec.flags().contains(CommandSpec.READONLY);
        if (reads ? isReversed != (mode == Mode.OPTIN) : !spec.mayWrite()) {
            return;
        }
        keys.forEach(key -> (reads ? read : written).add(database.stored(key).compact()));
        if (isScript || (sorts && arguments.from(2).stream().anyMatch(Tracker::isPattern))) {
            readsUndeclared = true;
            if (sorts && mode != Mode.BCAST) {
                sorting.add(read.getLast());
            }
        }
    }

    private static boolean isPattern(Bytes argument) {
        return IntStream.range(0, argument.length()).anyMatch(at -> argument.at(at) == '*');
    }

    Use begin() {
        Use use = new Use(this, List.copyOf(read), List.copyOf(written), readsUndeclared);
        read.forEach(key -> inFlight.computeIfAbsent(key, _ -> new ReadsInFlight()).count++);
        if (use.readsUndeclared()) {
            undeclared.begin();
        }
        if (sorted.addAll(sorting) && sorted.stream().mapToInt(LongKeys::weight).sum() > MAX_SORTED) {
            invalidateSorted();
        }
        read.clear();
        written.clear();
        readsUndeclared = false;
        sorting.clear();
        isReversed = false;
        return use;
    }

    void replied(Use use) {
        Set<Bytes> stale = new LinkedHashSet<>();
        for (Bytes key : use.read()) {
            ReadsInFlight reads = Objects.requireNonNull(inFlight.get(key));
            if (--reads.count == 0) {
                inFlight.remove(key);
            }
            if (reads.areStale) {
                stale.add(key);
            }
        }
        boolean needsFlush = use.readsUndeclared() && undeclared.replied(stale);
        stale.forEach(key -> send(List.of(key)));
        if (needsFlush) {
            flushes.increment();
            flush();
        }
    }

    /**
     * Invalidates a changed key if a prefix or an undeclared read covers it.
     *
     * @param isNamed whether the client has just received this invalidation
     */
    void changed(Bytes storedKey, boolean isNamed) {
        boolean isCovered = mode == Mode.BCAST ? hasPrefixOf(storedKey) : undeclared.isActive();
        if (!isCovered || !mayName(storedKey)) {
            return;
        }
        if (!isNamed) {
            invalidate(storedKey);
        }
        invalidateSorted();
        if (mode != Mode.BCAST && undeclared.countNamed()) {
            flushes.increment();
            flush();
        }
    }

    /** As in Redis, a prefix applies to all databases. The prefixes do not overlap, so only one can match. */
    private boolean hasPrefixOf(Bytes storedKey) {
        Bytes key = clientKey(storedKey);
        Bytes prefix = prefixes.floor(key);
        return prefix != null && key.startsWith(prefix);
    }

    private boolean mayName(Bytes storedKey) {
        return Key.isKey(storedKey)
                && target != null
                && (target.permissions().canRead(storedKey) || Selectors.allowReading(target.permissions(), storedKey));
    }

    private static Bytes clientKey(Bytes storedKey) {
        return Database.of(storedKey).name(storedKey);
    }

    private void invalidateSorted() {
        List<Bytes> keys = List.copyOf(sorted);
        sorted.clear();
        keys.forEach(this::invalidate);
    }

    void invalidate(Bytes storedKey) {
        ReadsInFlight reads = inFlight.get(storedKey);
        if (reads != null) {
            reads.areStale = true;
        }
        undeclared.invalidated(storedKey);
        send(List.of(storedKey));
    }

    private void send(List<Bytes> storedKeys) {
        if (target != null && !storedKeys.isEmpty()) {
            target.invalidate(Reply.array(storedKeys, key -> new Reply.Bulk(clientKey(key))));
        }
    }

    void invalidateAll(List<Bytes> knownKeys) {
        send(knownKeys);
        inFlight.values().forEach(reads -> reads.areStale = true);
        undeclared.flushed();
        flush();
    }

    private void flush() {
        if (target != null) {
            target.invalidate(Reply.NULL);
        }
    }
}
