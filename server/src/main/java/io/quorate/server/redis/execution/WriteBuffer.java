package io.quorate.server.redis.execution;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Condition;
import io.quorate.api.Lifetime;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.api.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The read set of an optimistic transaction together with its buffered writes, which are committed only if no key has
 * changed since it was read. Not thread-safe.
 */
public final class WriteBuffer {
    private static final class Cell {
        private final Optional<Record> read;
        private @Nullable Value value;
        private Lifetime lifetime = new Lifetime.Keep();
        private boolean valueChanged;
        private boolean lifetimeChanged;

        Cell(Optional<Record> read) {
            this.read = read;
            this.value = read.map(Record::value).orElse(null);
        }
    }

    private final Map<Bytes, Cell> cells = new LinkedHashMap<>();
    private final long nowMillis;

    /**
     * @param read the record of every key that the commands may access
     * @param nowMillis this worker's wall clock
     */
    WriteBuffer(Map<Bytes, Optional<Record>> read, long nowMillis) {
        read.forEach((key, record) -> cells.put(key, new Cell(record)));
        this.nowMillis = nowMillis;
    }

    /** The time by this worker's clock. Keys expire by log time. */
    public long nowMillis() {
        return nowMillis;
    }

    /** Returns the key's value, including buffered writes. */
    public Optional<Value> value(Bytes key) {
        return Optional.ofNullable(cell(key).value);
    }

    /** Returns the key's expiry time, including buffered writes, or {@link Record#NEVER}. */
    public long expiresMillis(Bytes key) {
        Cell cell = cell(key);
        return cell.lifetime.expiresMillis(nowMillis, cell.read);
    }

    public void put(Bytes key, Value value, Lifetime lifetime) {
        Cell cell = cell(key);
        boolean keeps = lifetime instanceof Lifetime.Keep;
        if (keeps && cell.value == null) {
            cell.lifetime = Lifetime.FOREVER;
        } else if (!keeps) {
            cell.lifetime = lifetime;
        }
        cell.value = value;
        cell.valueChanged = true;
    }

    public void delete(Bytes key) {
        Cell cell = cell(key);
        cell.value = null;
        cell.valueChanged = true;
        cell.lifetime = Lifetime.FOREVER;
    }

    /** Changes the TTL of an existing key. */
    public void expire(Bytes key, Lifetime lifetime) {
        Cell cell = cell(key);
        cell.lifetime = lifetime;
        cell.lifetimeChanged = true;
    }

    private Cell cell(Bytes key) {
        return Objects.requireNonNull(cells.get(key), "a key that was not read");
    }

    /** The size of all records that were read. */
    long readBytes() {
        long sum = 0;
        for (Cell cell : cells.values()) {
            sum += cell.read.map(Record::bytes).orElse(0L);
        }
        return sum;
    }

    boolean isChanged() {
        for (Cell cell : cells.values()) {
            if (isChanged(cell)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isChanged(Cell cell) {
        return (cell.valueChanged && (cell.value != null || cell.read.isPresent()))
                || (!cell.valueChanged && cell.lifetimeChanged);
    }

    /** Returns the commands that commit the buffer, in key order, each conditional on the revision that was read. */
    List<Command> commands() {
        return cells.entrySet().stream()
                .map(each -> command(each.getKey(), each.getValue()))
                .toList();
    }

    private static Command command(Bytes key, Cell cell) {
        Condition asRead = cell.read
                .<Condition>map(record -> new Condition.AnyOf(List.of(record.revision())))
                .orElseGet(Condition.Absent::new);
        Value value = cell.value;
        if (!isChanged(cell)) {
            return new Command.Get(key, asRead);
        }
        if (value == null) {
            return new Command.Delete(key, asRead);
        }
        return cell.valueChanged
                ? new Command.Put(key, value, asRead, cell.lifetime)
                : new Command.Retime(key, cell.lifetime, asRead);
    }

    /** The revision that a key had when it was read. */
    Revision revision(Bytes key) {
        return cell(key).read.map(Record::revision).orElse(Revision.NONE);
    }
}
