package io.quorate.core.replica.limit;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.core.cluster.SizeLimit;
import io.quorate.core.log.Change;
import io.quorate.core.log.Entry;
import io.quorate.core.log.KeyRanges;
import io.quorate.core.redis.AtomicCommand;
import io.quorate.core.redis.UsedKey;
import io.quorate.core.replica.context.LeaderComponent;
import io.quorate.core.replica.context.WorkerContext;
import io.quorate.core.replica.lock.Locks;
import io.quorate.core.replica.state.Replica;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/** The databases of a leader's partition that have a size limit. */
public final class SizeLimits implements LeaderComponent {
    private final Replica replica;
    private final WorkerContext context;
    private final Locks locks;
    private final LongSupplier logTime;
    private final Cleanup cleanup;

    /** Those whose limit has changed. The next tick closes them, because that runs their writes. */
    private final Deque<LimitedDatabase> replaced = new ArrayDeque<>();

    private List<SizeLimit> ofCluster = List.of();
    private List<LimitedDatabase> databases = List.of();

    public SizeLimits(Replica replica, WorkerContext context, Locks locks, LongSupplier logTime, Cleanup cleanup) {
        this.logTime = logTime;
        this.cleanup = cleanup;
        this.replica = replica;
        this.context = context;
        this.locks = locks;
    }

    /** The only check that a request needs in a partition without limits. */
    public boolean isEmpty() {
        return databases().isEmpty();
    }

    private List<LimitedDatabase> databases() {
        List<SizeLimit> limits = context.redis().sizeLimits();
        if (!limits.equals(ofCluster) && context.partitioning().isPresent()) {
            ofCluster = limits;
            databases.stream().filter(each -> !limits.contains(each.limit)).forEach(replaced::add);
            databases = limits.stream()
                    .filter(limit ->
                            limit.database().partition(context.partitioning().orElseThrow()) == replica.partition)
                    .map(limit -> databases.stream()
                            .filter(each -> each.limit.equals(limit))
                            .findFirst()
                            .orElseGet(() -> new LimitedDatabase(replica, context, locks, logTime, cleanup, limit)))
                    .toList();
            context.wakeBy(context.nanos());
        }
        return databases;
    }

    /** Returns the database of a stored key, a page or a prefix, if it has a limit. */
    public Optional<LimitedDatabase> of(Bytes key) {
        for (LimitedDatabase each : databases()) {
            if (key.startsWith(each.limit.database().prefix())) {
                return Optional.of(each);
            }
        }
        return Optional.empty();
    }

    /** Notes the keys that a command has read, and returns a database with a limit in which it stores one. */
    public Optional<LimitedDatabase> use(AtomicCommand command, List<UsedKey> keys) {
        Optional<LimitedDatabase> target = Optional.empty();
        for (UsedKey key : keys) {
            if (key.isFound()) {
                of(key.storedKey())
                        .filter(_ -> !Inspections.include(command))
                        .ifPresent(database -> database.used(key.storedKey()));
            }
            if (key.isStored() && target.isEmpty()) {
                target = of(key.storedKey());
            }
        }
        return target;
    }

    public void applied(Entry entry) {
        if (isEmpty()) {
            return;
        }
        for (Change change : entry.changes()) {
            switch (change) {
                case Change.Put put ->
                    of(put.key()).ifPresent(database -> {
                        database.written(put.key(), put.record(), entry.index());
                        database.changed(bytes(put.key(), put.record()));
                    });
                case Change.PutPage put ->
                    of(put.key()).ifPresent(database -> database.changed(bytes(put.key(), put.record())));
                case Change.DeletePage delete -> of(delete.key()).ifPresent(database -> database.changed(0));
                case Change.Clear(KeyRanges keys) ->
                    databases.stream()
                            .filter(database ->
                                    keys.overlaps(database.limit.database().prefix()))
                            .forEach(database -> {
                                database.evictor.sample.remove(keys);
                                database.changed(0);
                            });
                default ->
                    change.clientKey()
                            .ifPresent(key -> of(key).ifPresent(database -> {
                                database.evictor.sample.remove(key);
                                database.changed(0);
                            }));
            }
        }
    }

    private static long bytes(Bytes key, Record record) {
        return key.length() + record.bytes() + Evictor.OVERHEAD_BYTES;
    }

    /** The number of writes that wait for a count or an eviction. */
    public int waiting() {
        return databases.isEmpty()
                ? 0
                : databases.stream().mapToInt(LimitedDatabase::waiting).sum();
    }

    @Override
    public void tick() {
        databases().forEach(LimitedDatabase::tick);
        closeReplaced();
    }

    @Override
    public void stepDown() {
        replaced.addAll(databases);
        closeReplaced();
    }

    private void closeReplaced() {
        while (!replaced.isEmpty()) {
            replaced.removeFirst().close();
        }
    }
}
