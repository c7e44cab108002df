package io.quorate.core.worker;

import io.quorate.api.Bytes;
import io.quorate.api.KeyedRecord;
import io.quorate.api.Record;
import io.quorate.core.log.Space;
import io.quorate.core.message.KeyCounts;
import io.quorate.core.port.StoreView;
import io.quorate.core.redis.Budget;
import io.quorate.core.redis.RedisEnvironment;
import io.quorate.core.replica.context.LongTask;
import io.quorate.core.replica.table.MemoryRange;
import java.util.List;
import java.util.Optional;

/** Lets a long request read the store of a scenario. */
record ScenarioHost(ScenarioDisk disk, int partition, boolean hasMemory) implements LongTask.Host, StoreView {
    @Override
    public StoreView store() {
        return this;
    }

    @Override
    public void close() {}

    @Override
    public Optional<Record> read(Space space, Bytes key) {
        return disk.read(partition, space, key);
    }

    @Override
    public List<KeyedRecord> recordsFrom(Bytes from, int limit) {
        return disk.recordsFrom(partition, from, limit);
    }

    @Override
    public Optional<List<KeyCounts>> counts() {
        return Optional.of(disk.counts(partition, MemoryRange.NONE));
    }

    @Override
    public RedisEnvironment environment() {
        return RedisEnvironment.NONE;
    }

    @Override
    public long maxWork() {
        return Budget.MAX_WORK;
    }

    @Override
    public boolean reserve(long bytes) {
        return hasMemory;
    }

    @Override
    public boolean isCancelled() {
        return false;
    }
}
