package io.quorate.resp.scan;

import io.quorate.api.Bytes;
import io.quorate.api.Partitioning;
import io.quorate.api.ScanDetail;
import io.quorate.api.ScanOutcome;
import io.quorate.core.key.Database;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.message.KeyCounts;
import io.quorate.core.scan.CountRequests;
import io.quorate.core.scan.CountScan;
import io.quorate.resp.discovery.ServerMode;
import io.quorate.resp.execution.GatewayClient;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

/**
 * The key counts of DBSIZE and INFO. They are those that the leaders maintain (ADR 70), or else the result of a scan.
 *
 * <p>Some clients request the counts of all databases on every connection and then ignore them. So an instance runs one
 * count at a time for all who wait, and one that takes longer than they wait at most a tenth of the time. Confined to the event loop.
 */
public final class KeyCount {
    /** How long an INFO that has not asked for the counts by name waits for them. */
    public static final long WAIT_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final int IDLE_FACTOR = 10;

    /** @param expiring the number of keys with a TTL */
    public record Count(Database database, long keys, long expiring) {
        Count plus(Count other) {
            return new Count(database, keys + other.keys, expiring + other.expiring);
        }
    }

    /** Runs a scan when its turn has come, and passes its result on. */
    public interface Turn {
        void run(Consumer<Consumer<Optional<List<Count>>>> scan, Consumer<Optional<List<Count>>> callback);
    }

    private final LongSupplier nanos;

    /** Those who wait for the next count, with their connections. */
    private final SequencedMap<Consumer<Optional<List<Count>>>, GatewayClient> waiting = new LinkedHashMap<>();

    private boolean isCounting;
    private long tookNanos;
    private long endedNanos;

    public KeyCount(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /**
     * Asks the leaders for the counts of databases, in their order.
     *
     * @param databases ascending; only the sharded one is counted on the cluster port
     * @param scan runs instead if the counts cannot answer
     */
    public static void maintained(
            GatewayClient gateway,
            List<Database> databases,
            boolean awaitsLocks,
            Consumer<List<Count>> onCounted,
            Consumer<ScanOutcome.NotServed> onFailure,
            Runnable scan) {
        Optional<List<ClientRequest.Count>> requests = requests(gateway, databases, awaitsLocks);
        if (requests.isEmpty()) {
            scan.run();
            return;
        }
        CountRequests.send(
                requests.get(),
                gateway::send,
                replies -> replies.failure()
                        .ifPresentOrElse(
                                onFailure,
                                () -> replies.counts()
                                        .map(counts -> byDatabase(gateway, databases, counts))
                                        .ifPresentOrElse(onCounted, scan)));
    }

    /** Returns empty without a map, and if the port shows only some slots of a partition. */
    private static Optional<List<ClientRequest.Count>> requests(
            GatewayClient gateway, List<Database> databases, boolean awaitsLocks) {
        if (gateway.partitioning().isEmpty()) {
            return Optional.empty();
        }
        Partitioning partitioning = gateway.partitioning().get();
        if (!databases.getFirst().isSharded()) {
            return Optional.of(databases.stream()
                    .map(each -> new ClientRequest.Count(each.partition(partitioning), each, awaitsLocks))
                    .toList());
        }
        var scans = new DatabaseScans(gateway, Database.SHARDED, gateway.settings.slots());
        int[] shown = IntStream.range(0, partitioning.partitions())
                .filter(partition -> scans.share(partition) > 0)
                .toArray();
        return IntStream.of(shown).anyMatch(partition -> scans.share(partition) < 1)
                ? Optional.empty()
                : Optional.of(IntStream.of(shown)
                        .mapToObj(partition -> new ClientRequest.Count(partition, Database.SHARDED, awaitsLocks))
                        .toList());
    }

    private static List<Count> byDatabase(GatewayClient gateway, List<Database> databases, List<KeyCounts> counts) {
        Map<Database, Count> sums = new TreeMap<>();
        shown(gateway, databases).forEach(database -> sums.put(database, new Count(database, 0, 0)));
        counts.forEach(each -> sums.computeIfPresent(
                each.database(), (database, sum) -> sum.plus(new Count(database, each.keys(), each.expiring()))));
        return sums.values().stream()
                .filter(sum -> sum.keys() > 0 || sum.database().equals(databases.getFirst()))
                .toList();
    }

    private static List<Database> shown(GatewayClient gateway, List<Database> databases) {
        return gateway.settings.mode() == ServerMode.CLUSTER
                ? databases.stream().filter(Database::isSharded).toList()
                : databases;
    }

    /** Counts databases for INFO without a time limit; returns empty on failure. */
    public static void countEach(
            GatewayClient gateway, List<Database> databases, Turn turn, Consumer<Optional<List<Count>>> callback) {
        maintained(
                gateway,
                databases,
                false,
                counts -> callback.accept(Optional.of(counts)),
                _ -> callback.accept(Optional.empty()),
                () -> turn.run(
                        done -> scanEach(gateway, shown(gateway, databases), new ArrayList<>(), done), callback));
    }

    /**
     * Scans databases one after another. The sharded one shows which others hold anything.
     *
     * @param counted the counts so far, to which the others are added
     */
    private static void scanEach(
            GatewayClient gateway,
            List<Database> databases,
            List<Count> counted,
            Consumer<Optional<List<Count>>> callback) {
        if (databases.isEmpty()) {
            callback.accept(Optional.of(counted));
            return;
        }
        Database database = databases.getFirst();
        DatabaseScans scans = new DatabaseScans(gateway, database, gateway.settings.slots());
        CountScan scan = new CountScan(scans.partitioning(), Bytes.EMPTY, ScanDetail.KEYS);
        scan.run(scans::scan, () -> {
            if (scan.failure().isPresent()) {
                callback.accept(Optional.empty());
                return;
            }
            counted.add(new Count(database, scan.count(), scan.expiring()));
            List<Database> others = databases.stream()
                    .skip(1)
                    .filter(other -> !database.isSharded() || scans.skipped.contains(other))
                    .toList();
            scanEach(gateway, others, counted, callback);
        });
    }

    /** Returns the size that counts toward a database's limit; empty if its leader has none within {@link #WAIT_NANOS}. */
    public static void bytes(GatewayClient gateway, Database database, Consumer<Optional<Long>> callback) {
        var answer = GatewayClient.once(callback);
        gateway.after(TimeUnit.NANOSECONDS.toMillis(WAIT_NANOS), () -> answer.accept(Optional.empty()));
        requests(gateway, List.of(database), false)
                .ifPresent(requests -> CountRequests.send(
                        requests,
                        gateway::send,
                        replies -> answer.accept(replies.counts()
                                .map(counts -> counts.stream()
                                        .mapToLong(KeyCounts::bytes)
                                        .sum()))));
    }

    /** Returns a count of all databases that began after this call; empty if there is none within {@link #WAIT_NANOS}. */
    public void recent(GatewayClient gateway, Consumer<Optional<List<Count>>> callback) {
        if (tookNanos > WAIT_NANOS && nanos.getAsLong() - endedNanos < IDLE_FACTOR * tookNanos) {
            callback.accept(Optional.empty());
            return;
        }
        var waiter = GatewayClient.once(callback);
        waiting.put(waiter, gateway);
        countNext();
        gateway.after(TimeUnit.NANOSECONDS.toMillis(WAIT_NANOS), () -> {
            waiting.remove(waiter);
            waiter.accept(Optional.empty());
        });
    }

    private void countNext() {
        if (isCounting || waiting.isEmpty()) {
            return;
        }
        isCounting = true;
        var served = List.copyOf(waiting.keySet());
        GatewayClient gateway = waiting.lastEntry().getValue();
        waiting.clear();
        long startNanos = nanos.getAsLong();
        Consumer<Optional<List<Count>>> finish = counts -> {
            isCounting = false;
            served.forEach(each -> each.accept(counts));
            countNext();
        };
        // Only a scan is costly. Maintained counts are slow while a leader is missing.
        Turn timed = (scan, done) -> scan.accept(counts -> {
            endedNanos = nanos.getAsLong();
            tookNanos = counts.isPresent() ? endedNanos - startNanos : 0;
            done.accept(counts);
        });
        countEach(gateway, Database.ALL, timed, finish);
    }
}
