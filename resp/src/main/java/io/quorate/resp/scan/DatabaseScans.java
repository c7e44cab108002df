package io.quorate.resp.scan;

import io.quorate.api.Bytes;
import io.quorate.api.Consistency;
import io.quorate.api.KeyedRecord;
import io.quorate.api.Limits;
import io.quorate.api.Partitioner;
import io.quorate.api.Partitioning;
import io.quorate.api.ReadOutcome;
import io.quorate.api.Revision;
import io.quorate.api.ScanDetail;
import io.quorate.api.ScanOutcome;
import io.quorate.api.ScanRequest;
import io.quorate.core.key.Database;
import io.quorate.core.key.KeyPrefix;
import io.quorate.core.key.LongKeys;
import io.quorate.core.message.ClientReply;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Glob;
import io.quorate.core.redis.Reply;
import io.quorate.core.scan.AtomicPage;
import io.quorate.core.scan.DatabaseFilter;
import io.quorate.core.scan.MergedScan;
import io.quorate.resp.execution.GatewayClient;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Scans the keys of one database, by their names. An unsharded database appears as a cluster with one partition.
 */
public final class DatabaseScans implements AtomicPage.Host {
    /** The steps of matching, a few milliseconds, after which the event loop does other work. */
    private static final long SLICE_STEPS = 1_000_000;

    private static final ScanOutcome.Page NO_KEYS = new ScanOutcome.Page(
            List.of(), 0, Optional.empty(), new ReadOutcome.Served("", "", Consistency.LINEARIZABLE, Revision.NONE));

    private final GatewayClient gateway;
    private final Database database;
    private final Optional<BitSet> slots;

    /** The other databases that the scans have met so far. */
    final Set<Database> skipped = new TreeSet<>();

    /** Whether the current attempt of an {@link AtomicPage} runs without pausing transactions. */
    private boolean avoidsTransactions;

    /** What the leader matches the keys of the current {@link #page} with; empty if it returns all. */
    private Bytes pattern = Bytes.EMPTY;

    /** @param slots limits the sharded database to the keys of these slots */
    public DatabaseScans(GatewayClient gateway, Database database, Optional<BitSet> slots) {
        this.slots = slots;
        this.gateway = gateway;
        this.database = database;
    }

    /** Returns the first partition from this one on that can have keys of the slots. */
    public OptionalInt nextPartition(int from) {
        return IntStream.range(from, database.isSharded() ? gateway.map().partitions() : 1)
                .filter(partition -> share(partition) > 0)
                .findFirst();
    }

    /** Returns the fraction of a partition's slots that are scanned. With SHA-256, every partition has all slots. */
    double share(int partition) {
        if (slots.isEmpty()) {
            return 1;
        }
        int width = gateway.map().partitioner() == Partitioner.CRC16
                ? Partitioning.SLOTS / gateway.map().partitions()
                : Partitioning.SLOTS;
        int first = partition * width % Partitioning.SLOTS;
        return (double) slots.get().get(first, first + width).cardinality() / width;
    }

    public Partitioning partitioning() {
        return database.isSharded() ? gateway.map().partitioning() : new Partitioning(1);
    }

    /** Returns the partition of all keys with this prefix, if there is only one. */
    public OptionalInt partitionOf(Bytes prefix) {
        return database.isSharded() ? gateway.partitioning().orElseThrow().ofAll(prefix) : OptionalInt.of(0);
    }

    /** Whether a key can have this prefix. */
    public boolean isPossible(Bytes prefix) {
        return database.canHold(prefix);
    }

    /** Whether a page ends at this position because another database has been skipped. */
    public boolean isBoundary(Bytes position) {
        return skipped.stream().map(Database::end).anyMatch(position::equals);
    }

    /** Matches in slices, because one long key can take milliseconds. It skips the rest once the client has gone. */
    public void forEachMatch(
            List<KeyedRecord> records,
            Glob glob,
            Consumer<KeyedRecord> action,
            Runnable onEnd,
            Consumer<Reply> onError) {
        long steps = 0;
        for (int index = 0; index < records.size() && !isAbandoned(); index++) {
            if (steps > SLICE_STEPS) {
                List<KeyedRecord> rest = records.subList(index, records.size());
                gateway.after(1, () -> forEachMatch(List.copyOf(rest), glob, action, onEnd, onError));
                return;
            }
            steps += glob.maxSteps(records.get(index).key());
            if (glob.matches(records.get(index).key())) {
                action.accept(records.get(index));
            } else if (glob.hasGivenUp()) {
                onError.accept(Errors.failure(Glob.TOO_SLOW));
                return;
            }
        }
        onEnd.run();
    }

    /** Reads the keys of a page of the largest size that shows no transaction in part. Some may not match. */
    public void page(Glob glob, Bytes from, Consumer<ScanOutcome> callback) {
        Bytes prefix = glob.prefix();
        OptionalInt only = partitionOf(prefix);
        if (only.isPresent()) {
            // The prefix of a database has no special characters.
            Bytes stored = database.storedPrefix(glob.pattern());
            pattern = LongKeys.isLong(stored) ? Bytes.EMPTY : stored;
            int limit = ScanRequest.MAX_LIMIT;
            scan(
                    new ScanRequest(only.getAsInt(), prefix, from, limit, ScanRequest.MAX_BYTES, ScanDetail.KEYS),
                    callback);
            return;
        }
        Supplier<MergedScan> scans =
                () -> new MergedScan(partitioning(), prefix, from, ScanRequest.MAX_LIMIT, ScanDetail.KEYS).large();
        new AtomicPage(this, partitioning(), prefix, scans, scan -> callback.accept(outcome(scan)))
                .start(TimeUnit.MILLISECONDS.toNanos(gateway.settings.commandTimeoutMillis()));
    }

    private ScanOutcome outcome(MergedScan scan) {
        return scan.failure().isPresent()
                ? scan.failure().get()
                : named(new ScanOutcome.Page(scan.records(), scan.records().size(), scan.next(), NO_KEYS.served()));
    }

    @Override
    public void send(ClientRequest request, Consumer<ClientReply> callback) {
        if (request instanceof ClientRequest.Scan scan) {
            avoidsTransactions = scan.avoidsTransactions();
            // A merge needs the order of the stored keys.
            scanSlots(scan.request(), outcome -> callback.accept(new ClientReply.Scanned(outcome)));
        } else {
            gateway.send(request, callback);
        }
    }

    @Override
    public long nanos() {
        return System.nanoTime();
    }

    @Override
    public void later(Runnable step) {
        gateway.after(RETRY_MILLIS, step);
    }

    @Override
    public boolean isAbandoned() {
        return !gateway.disconnect.isOpen();
    }

    /** Reads a page, which may be empty although it is not the last. The request's prefix must be possible. */
    public void scan(ScanRequest request, Consumer<ScanOutcome> callback) {
        scanSlots(
                request, outcome -> callback.accept(outcome instanceof ScanOutcome.Page page ? named(page) : outcome));
    }

    private void scanSlots(ScanRequest request, Consumer<ScanOutcome> callback) {
        double share = share(request.partition());
        if (share == 1) {
            scanDatabase(request, callback);
        } else if (share == 0) {
            gateway.after(1, () -> callback.accept(NO_KEYS));
        } else {
            var keys = new ScanRequest(
                    request.partition(),
                    request.prefix(),
                    request.from(),
                    request.limit(),
                    request.maxBytes(),
                    ScanDetail.KEYS);
            scanDatabase(
                    keys,
                    outcome -> callback.accept(outcome instanceof ScanOutcome.Page page ? inSlots(page) : outcome));
        }
    }

    private ScanOutcome inSlots(ScanOutcome.Page page) {
        List<KeyedRecord> records = page.records().stream()
                .filter(each -> slots.orElseThrow().get(Partitioning.slot(database.name(each.key()))))
                .toList();
        return new ScanOutcome.Page(records, records.size(), page.next(), page.served());
    }

    private void scanDatabase(ScanRequest request, Consumer<ScanOutcome> callback) {
        var filter = new DatabaseFilter(KeyPrefix.of(database, request.prefix()));
        Bytes from = database.storedPrefix(request.from());
        var stored = new ScanRequest(
                database.isSharded()
                        ? request.partition()
                        : database.partition(gateway.partitioning().orElseThrow()),
                filter.prefix().stored(),
                // A cursor from another database can be too long.
                from.view(0, Math.min(from.length(), Limits.MAX_STORED_KEY_BYTES + 1)),
                request.limit(),
                request.maxBytes(),
                request.detail());
        gateway.send(new ClientRequest.Scan(stored, avoidsTransactions, pattern), reply -> {
            ScanOutcome outcome = ((ClientReply.Scanned) reply).outcome();
            if (outcome instanceof ScanOutcome.Page page) {
                page.next()
                        .map(Database::of)
                        .filter(other -> !other.equals(database))
                        .ifPresent(skipped::add);
                outcome = filter.apply(page);
            }
            callback.accept(outcome);
        });
    }

    private ScanOutcome named(ScanOutcome.Page page) {
        List<KeyedRecord> records = page.records().stream()
                .map(each -> new KeyedRecord(database.name(each.key()), each.record()))
                .toList();
        return new ScanOutcome.Page(records, page.count(), page.next().map(database::namePrefix), page.served());
    }
}
