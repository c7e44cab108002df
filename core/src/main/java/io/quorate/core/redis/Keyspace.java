package io.quorate.core.redis;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Condition;
import io.quorate.api.Lifetime;
import io.quorate.api.Limits;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.api.Value;
import io.quorate.core.log.KeyRanges;
import io.quorate.core.log.Publication;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * One database as a {@link Unit} sees it: the keys of a partition, overlaid with the unit's own changes. Keys are read
 * on first use, so a command that only overwrites a key never reads it. Nothing takes effect until the caller commits the
 * {@link #cells} and {@link #publications}.
 *
 * <p>Commands use their client's keys, without the prefix of the database, and Unix times.
 */
public final class Keyspace {

    /** What the units of a request have in common. */
    public record Context(
            int database, long nowMillis, int maxValueBytes, KeyspaceEvents events, RedisEnvironment environment) {}

    /**
     * Keys in ascending order.
     *
     * @param next the start of the next page; empty if this is the last
     */
    public record Page(List<Bytes> keys, Optional<Bytes> next) {
        public static final Page EMPTY = new Page(List.of(), Optional.empty());
    }

    /** Lists the unexpired stored keys of the partition. */
    public interface Pages {
        /** Returns about {@code limit} keys with the prefix, starting at {@code from}. */
        Page read(Bytes prefix, Bytes from, int limit);
    }

    /** The pages that a unit lists. Each may have to be loaded, after which the unit runs again. */
    public static final int MAX_PAGES = 64;

    /** A key that the unit has used. */
    public static final class Cell {
        private final Bytes storedKey;
        private boolean isRead;
        private Optional<Record> before = Optional.empty();
        private boolean isChanged;
        private @Nullable Value value;
        private Lifetime lifetime = new Lifetime.Keep();

        private Cell(Bytes storedKey) {
            this.storedKey = storedKey;
        }

        public Bytes storedKey() {
            return storedKey;
        }

        /** Whether the unit depends on the record that the key had before. */
        public boolean isRead() {
            return isRead;
        }

        /** Whether the key must be written. A key that was created and deleted again need not. */
        public boolean isChanged() {
            return isChanged && (value != null || !isRead || before.isPresent());
        }

        /** Returns the write that commits a changed key. */
        public Command write(Condition condition) {
            return value == null
                    ? new Command.Delete(storedKey, condition)
                    : new Command.Put(storedKey, value, condition, lifetime);
        }

        private long changedBytes() {
            return isChanged
                    ? Budget.CHANGE_BYTES
                            + storedKey.length()
                            + (value == null
                                    ? 0L
                                    : value.bytes().length()
                                            + value.contentType().length())
                    : 0;
        }
    }

    private final Context context;
    private final Function<Bytes, Optional<Record>> source;
    private final Pages pages;
    private final Budget budget = new Budget();
    private final Map<Bytes, Cell> cells = new LinkedHashMap<>();
    private final List<Publication> publications = new ArrayList<>();
    private KeyRanges cleared = KeyRanges.NONE;
    private int listedPages;
    private int listedKeys;
    private long readBytes;
    private long changedBytes;
    private long touchedBytes;

    /** Creates a keyspace for commands that name their keys. */
    public Keyspace(Context context, Function<Bytes, Optional<Record>> source) {
        this(context, source, (_, _, _) -> {
            throw new IllegalStateException("only a leader lists keys");
        });
    }

    /** @param source returns the unexpired record of a stored key, with its expiry as a Unix time */
    public Keyspace(Context context, Function<Bytes, Optional<Record>> source, Pages pages) {
        this.pages = pages;
        this.context = context;
        this.source = source;
    }

    public Context context() {
        return context;
    }

    public Budget budget() {
        return budget;
    }

    public long nowMillis() {
        return context.nowMillis();
    }

    public Optional<Value> value(Bytes key) {
        Value value = current(key).value;
        touchedBytes += value == null ? 0 : value.bytes().length();
        return Optional.ofNullable(value);
    }

    public boolean exists(Bytes key) {
        return current(key).value != null;
    }

    /** Returns the key's expiry time, or {@link Record#NEVER}. */
    public long expiresMillis(Bytes key) {
        Cell cell = current(key);
        return cell.lifetime.expiresMillis(nowMillis(), cell.before);
    }

    /** Returns the revision that a stored key had before this unit, or {@link Revision#NONE}. */
    public Revision revision(Bytes storedKey) {
        return read(cell(storedKey)).before.map(Record::revision).orElse(Revision.NONE);
    }

    /** Lists keys of a database other than 0; see {@link Pages#read}. Returns a last page once the budget is exceeded. */
    public Page page(Bytes prefix, Bytes from, int limit) {
        int database = context.database();
        Bytes storedPrefix = Databases.stored(database, prefix);
        Bytes start = from.isEmpty() ? Databases.prefix(database).successor() : Databases.stored(database, from);
        if (++listedPages > MAX_PAGES) {
            budget.exceed("a transaction or script can list at most " + MAX_PAGES + " pages of keys");
        }
        if (budget.isExceeded()
                || storedPrefix.length() > Limits.MAX_KEY_BYTES
                || start.length() > Limits.MAX_KEY_BYTES + 1) {
            return Page.EMPTY;
        }
        Page stored = pages.read(storedPrefix, start, limit);
        Set<Bytes> keys = new TreeSet<>(stored.keys());
        for (Cell cell : cells.values()) {
            Bytes key = cell.storedKey;
            if (cell.isChanged && cell.value == null) {
                keys.remove(key);
            } else if (cell.isChanged
                    && key.startsWith(storedPrefix)
                    && key.compareTo(start) >= 0
                    && stored.next().map(next -> key.compareTo(next) < 0).orElse(true)) {
                keys.add(key);
            }
        }
        budget.charge(cells.size());
        listedKeys += keys.size();
        touchedBytes += (long) keys.size() * Budget.CHANGE_BYTES;
        if (listedKeys > Budget.MAX_KEYS) {
            budget.exceed("a transaction or script can list at most " + Budget.MAX_KEYS + " keys");
        }
        return new Page(
                keys.stream().map(key -> Databases.clientKey(database, key)).toList(),
                stored.next().map(next -> Databases.clientKey(database, next)));
    }

    /** Sets a value. An expiry time that has passed deletes the key. */
    public void put(Bytes key, Value value, Lifetime lifetime) {
        if (lifetime instanceof Lifetime.Until(long unixMillis) && unixMillis <= nowMillis()) {
            delete(key);
            return;
        }
        if (context.events().has(KeyspaceEvents.NEW) && !exists(key)) {
            announce(KeyspaceEvents.NEW, "new", key);
        }
        markDatabase();
        if (lifetime instanceof Lifetime.Keep) {
            Cell cell = current(key);
            change(cell, value, cell.value == null ? Lifetime.FOREVER : cell.lifetime);
        } else {
            change(cell(Databases.stored(context.database(), key)), value, lifetime);
        }
    }

    /** Deletes a key; returns whether it existed. */
    public boolean delete(Bytes key) {
        Cell cell = current(key);
        boolean existed = cell.value != null;
        if (existed) {
            change(cell, null, Lifetime.FOREVER);
        }
        return existed;
    }

    /**
     * Deletes the database's keys in this partition. Markers stay. The unit must do nothing else.
     *
     * @param isInPartition whether a stored key belongs to the partition
     */
    public void clear(Predicate<Bytes> isInPartition) {
        int database = context.database();
        if (database > 0) {
            cleared = new KeyRanges(List.of(Databases.prefix(database).successor(), Databases.end(database)));
            return;
        }
        KeyRanges others = KeyRanges.NONE;
        for (int other = 1; other < Databases.COUNT; other++) {
            Bytes prefix = Databases.prefix(other);
            Value marker = isInPartition.test(prefix) ? read(cell(prefix)).value : null;
            if (marker != null && Databases.isMarker(prefix, marker)) {
                others = others.union(new KeyRanges(List.of(prefix, Databases.end(other))));
            }
        }
        cleared = others.complement();
    }

    /** The stored keys that the unit has {@linkplain #clear cleared}. */
    public KeyRanges cleared() {
        return cleared;
    }

    /** Publishes a message when the unit commits; returns the number of subscriptions that it will reach. */
    public long publish(Bytes channel, Bytes message, boolean isShard) {
        add(new Publication(channel, message, isShard, Optional.empty()));
        return context.environment().subscribers(channel, isShard);
    }

    /** Publishes a keyspace notification, if its type is enabled. */
    public void announce(char type, String event, Bytes key) {
        context.events().messages(type, event, context.database(), key).forEach(this::add);
    }

    /**
     * Announces the expiry of the keys that the unit overwrites, before its other messages. Nobody else would, because
     * these keys are no longer found as expired. It stops looking once it has read as much as a unit may.
     *
     * @param isExpired whether a stored key has a record that has expired
     */
    public void announceOverwritten(Predicate<Bytes> isExpired) {
        if (!context.events().has(KeyspaceEvents.EXPIRED) || budget.isExceeded()) {
            return;
        }
        int others = publications.size();
        long bytes = 0;
        for (Cell cell : cells.values()) {
            if (cell.isChanged() && bytes <= Budget.MAX_READ_BYTES) {
                bytes += source.apply(cell.storedKey).map(Record::bytes).orElse(0L);
                if (isExpired.test(cell.storedKey)) {
                    context.events().expired(cell.storedKey).forEach(this::add);
                }
            }
        }
        Collections.rotate(publications, -others);
    }

    private void add(Publication publication) {
        publications.add(publication);
        countChange(Budget.CHANGE_BYTES + (long) publication.bytes());
    }

    /** The keys that the unit has used, in the order of first use. */
    public Collection<Cell> cells() {
        return cells.values();
    }

    /** Whether the unit does more than delete keys and publish messages. */
    public boolean storesValues() {
        return cells.values().stream().anyMatch(cell -> cell.isChanged && cell.value != null);
    }

    public List<Publication> publications() {
        return publications;
    }

    /** An upper bound of what the changes and messages add to a log entry. */
    public long changedBytes() {
        return changedBytes;
    }

    /** The size of all values that commands have looked at or written, counted each time. */
    public long touchedBytes() {
        return touchedBytes;
    }

    private void markDatabase() {
        if (context.database() > 0) {
            Cell marker = read(cell(Databases.prefix(context.database())));
            if (marker.value == null) {
                change(marker, Databases.MARKER, Lifetime.FOREVER);
            } else if (!Databases.isMarker(marker.storedKey, marker.value)) {
                budget.exceed("database " + context.database() + " cannot be written until the key '" + marker.storedKey
                        + "' of database 0 is renamed or deleted");
            }
        }
    }

    private Cell current(Bytes key) {
        Cell cell = cell(Databases.stored(context.database(), key));
        return cell.isChanged ? cell : read(cell);
    }

    private Cell cell(Bytes storedKey) {
        Cell cell = cells.computeIfAbsent(storedKey, Cell::new);
        if (cells.size() > Budget.MAX_KEYS) {
            budget.exceed("a command, transaction or script can use at most " + Budget.MAX_KEYS + " keys");
        }
        return cell;
    }

    private Cell read(Cell cell) {
        if (cell.isRead || budget.isExceeded()) {
            return cell;
        }
        cell.isRead = true;
        cell.before = source.apply(cell.storedKey);
        if (cell.before.isPresent()) {
            Value stored = cell.before.get().value();
            cell.value = cell.isChanged ? cell.value : stored;
            readBytes += stored.bytes().length();
            if (readBytes > Budget.MAX_READ_BYTES) {
                budget.exceed(Budget.READS_TOO_MUCH);
            }
        }
        return cell;
    }

    private void change(Cell cell, @Nullable Value value, Lifetime lifetime) {
        long before = cell.changedBytes();
        cell.isChanged = true;
        cell.value = value;
        cell.lifetime = lifetime;
        touchedBytes += cell.changedBytes();
        countChange(cell.changedBytes() - before);
    }

    private void countChange(long bytes) {
        changedBytes += bytes;
        if (changedBytes > Budget.MAX_CHANGED_BYTES) {
            budget.exceed("a command, transaction or script can write at most " + Budget.MAX_CHANGED_BYTES + " bytes");
        }
    }
}
