package io.quorate.simulation.client;

import io.quorate.api.Bytes;
import io.quorate.api.KeyedRecord;
import io.quorate.api.ReadOutcome;
import io.quorate.api.Record;
import io.quorate.api.ScanDetail;
import io.quorate.api.ScanOutcome;
import io.quorate.api.ScanRequest;
import io.quorate.core.collection.CollectionType;
import io.quorate.core.collection.StoredCollection;
import io.quorate.core.key.Database;
import io.quorate.core.key.Key;
import io.quorate.core.log.Space;
import io.quorate.core.message.ClientReply;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.port.KeyTally;
import io.quorate.core.redis.Glob;
import io.quorate.core.scan.OmittedValues;
import io.quorate.core.wire.RecordCodecV1;
import io.quorate.simulation.check.CommittedLog;
import io.quorate.simulation.check.ReplicaChecks;
import io.quorate.simulation.cluster.Coverage;
import io.quorate.simulation.cluster.Feature;
import io.quorate.simulation.cluster.SimulatedCluster;
import io.quorate.simulation.cluster.SimulatedWorker;
import io.quorate.simulation.machine.Invariant;
import io.quorate.simulation.machine.StateKey;
import io.quorate.simulation.machine.Violation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/** Sends scans and key counts, and checks the results against the committed log. */
final class ScanCalls {
    private static final List<Bytes> PREFIXES =
            List.of(Bytes.EMPTY, Bytes.utf8("key-"), Bytes.utf8("brief-"), Bytes.utf8("compared-1"));
    private static final int MAX_KEYS = 6;
    private static final Bytes PATTERN = Bytes.utf8("*[13579]");

    /**
     * An in-flight scan. See {@link PendingCall} for the other components.
     *
     * @param acknowledgedIndex the partition's last index acknowledged to any client
     */
    record Scan(ScanRequest request, Bytes pattern, long acknowledgedIndex, long establishedTerm, boolean faultFree) {}

    private final SimulatedCluster cluster;
    private final ReplicaChecks invariants;
    private final Workload workload;
    private final Map<Integer, Long> acknowledged = new TreeMap<>();

    ScanCalls(SimulatedCluster cluster, ReplicaChecks invariants, Workload workload) {
        this.cluster = cluster;
        this.invariants = invariants;
        this.workload = workload;
    }

    void acknowledged(int partition, long index) {
        acknowledged.merge(partition, index, Math::max);
    }

    void send(SimulatedWorker worker, boolean faultFree, long timeoutNanos) {
        RandomGenerator random = cluster.time.random;
        int partition = random.nextInt(cluster.topology.partitions());
        ScanRequest request = new ScanRequest(
                partition,
                PREFIXES.get(random.nextInt(PREFIXES.size())),
                random.nextBoolean() ? Bytes.EMPTY : workload.key(),
                1 + random.nextInt(MAX_KEYS),
                ScanRequest.MAX_BYTES,
                random.nextInt(4) == 0 ? ScanDetail.KEYS : ScanDetail.VALUES);
        boolean matches = worker.isConfirmed()
                && request.limit() == MAX_KEYS / 2
                && !request.prefix().isEmpty();
        Bytes pattern = matches ? PATTERN : Bytes.EMPTY;
        long acknowledgedIndex = acknowledged.getOrDefault(partition, 0L);
        Scan scan = new Scan(request, pattern, acknowledgedIndex, invariants.establishedTerm(partition), faultFree);
        boolean counts = worker.isConfirmed() && request.limit() <= MAX_KEYS / 3;
        // A count that waits for a long write can time out without any fault.
        boolean awaitsLocks = request.limit() == 1 && !(faultFree && cluster.has(Feature.LONG_REQUESTS));
        long requestId = cluster.requests.nextId();
        cluster.requests.expect(requestId, response -> onResponse(requestId, scan, response));
        worker.requireResponse(
                requestId,
                counts
                        ? new ClientRequest.Count(partition, Database.SHARDED, awaitsLocks)
                        : new ClientRequest.Scan(request, false, pattern),
                timeoutNanos,
                () -> "no response: " + scan);
    }

    private void onResponse(long requestId, Scan scan, ClientReply response) {
        switch (response) {
            case ClientReply.Counted counted -> check(scan, counted);
            case ClientReply.Scanned(ScanOutcome.Page page) -> check(scan, page);
            case ClientReply.Scanned(ScanOutcome.NotServed failure) -> {
                boolean waitedForLocks = cluster.longLockWaits.explain(requestId, failure.problem());
                Violation.requireFaults(scan.faultFree() && !waitedForLocks, scan, failure);
            }
            default -> throw new IllegalStateException(scan + " returned " + response);
        }
    }

    private void check(Scan scan, ClientReply.Counted counted) {
        if (counted.counts().isEmpty()) {
            return;
        }
        CommittedLog log = invariants.committed(scan.request().partition());
        // The feature level, which decides how sizes count, may rise during the request.
        KeyTally stored = new KeyTally(List.of(), false);
        KeyTally expected = new KeyTally(List.of(), true);
        for (StateKey at : log.keys) {
            if (at.space() == Space.KEYS) {
                log.state(at, counted.applied().index())
                        .map(RecordCodecV1::encode)
                        .ifPresent(record ->
                                List.of(stored, expected).forEach(each -> each.add(Space.KEYS, at.key(), record, 1)));
            }
        }
        if (!List.of(stored.counts(), expected.counts())
                .contains(counted.counts().get())) {
            throw new Violation(
                    Invariant.STATE_FOLLOWS_FROM_LOG,
                    "%s returned %s, but the log implies %s".formatted(scan, counted, expected.counts()));
        }
        ResponseChecks.checkFreshness(
                scan, scan.establishedTerm(), scan.acknowledgedIndex(), counted.applied(), counted);
    }

    private void check(Scan scan, ScanOutcome.Page page) {
        cluster.coverage.record(Coverage.RareEvent.PAGE_SCANNED);
        ReadOutcome.Served served = page.served();
        List<KeyedRecord> expected = expected(scan.request(), served.applied().index()).stream()
                .filter(each -> scan.pattern().isEmpty() || new Glob(scan.pattern()).matches(each.key()))
                .toList();
        List<KeyedRecord> first = expected.stream()
                .limit(scan.request().limit())
                .takeWhile(each -> !startsPage(each.key(), scan.request()))
                // The first record of a database may be one that no listing shows.
                .takeWhile(each -> page.next()
                        .filter(next -> startsPage(next, scan.request()) && next.compareTo(each.key()) <= 0)
                        .isEmpty())
                .toList();
        boolean ends = page.next().isEmpty();
        boolean correct =
                matchesStored(scan.request().partition(), served.applied().index(), first, page.records())
                        && page.count() == first.size()
                        && (!ends || expected.size() == first.size())
                        && page.next()
                                .filter(next -> skipsOrRepeats(next, expected, page.count()))
                                .isEmpty();
        if (!correct) {
            throw new Violation(
                    Invariant.STATE_FOLLOWS_FROM_LOG,
                    "%s returned %s, but the log implies %s".formatted(scan, page, expected));
        }
        ResponseChecks.checkFreshness(scan, scan.establishedTerm(), scan.acknowledgedIndex(), served.applied(), served);
    }

    /** An unsharded database always starts a page. */
    private static boolean startsPage(Bytes key, ScanRequest request) {
        return !Database.of(key).isSharded() && !Database.of(key).equals(Database.of(request.start()));
    }

    private boolean matchesStored(int partition, long index, List<KeyedRecord> stored, List<KeyedRecord> returned) {
        return stored.size() == returned.size()
                && IntStream.range(0, stored.size())
                        .allMatch(
                                i -> stored.get(i).key().equals(returned.get(i).key())
                                        && invariants.matchesStored(
                                                partition,
                                                index,
                                                Optional.of(stored.get(i).record()),
                                                Optional.of(returned.get(i).record())));
    }

    /** Whether resuming at {@code next} would skip or repeat a key. */
    private static boolean skipsOrRepeats(Bytes next, List<KeyedRecord> expected, int returned) {
        return (returned > 0 && expected.get(returned - 1).key().compareTo(next) >= 0)
                || (returned < expected.size() && expected.get(returned).key().compareTo(next) < 0);
    }

    /** Returns all keys of the range at a log index. */
    private List<KeyedRecord> expected(ScanRequest request, long index) {
        CommittedLog log = invariants.committed(request.partition());
        List<KeyedRecord> expected = new ArrayList<>();
        for (StateKey stateKey : log.keys) {
            Bytes key = stateKey.key();
            Optional<Record> visible = log.visible(key, index);
            if (visible.isPresent()
                    && Key.isKey(key)
                    && key.startsWith(request.prefix())
                    && key.compareTo(request.start()) >= 0) {
                expected.add(new KeyedRecord(key, project(request, visible.get())));
            }
        }
        expected.sort(Comparator.comparing(KeyedRecord::key));
        return expected;
    }

    private static Record project(ScanRequest request, Record record) {
        if (request.detail() == ScanDetail.VALUES
                || CollectionType.of(record.value()).isPresent()) {
            return StoredCollection.summarize(record);
        }
        return OmittedValues.of(record);
    }
}
