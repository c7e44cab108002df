package io.quorate.http;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Consistency;
import io.quorate.api.ItemResult;
import io.quorate.api.KeyedRecord;
import io.quorate.api.Outcome;
import io.quorate.api.Partitioning;
import io.quorate.api.ReadOutcome;
import io.quorate.api.ReadRequest;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.api.ScanDetail;
import io.quorate.api.ScanOutcome;
import io.quorate.api.ScanRequest;
import io.quorate.api.Value;
import io.quorate.api.WatchOutcome;
import io.quorate.api.WatchRequest;
import io.quorate.api.WriteRequest;
import io.quorate.core.activity.HotKeys;
import io.quorate.core.activity.Traffic;
import io.quorate.core.activity.TransactionCounts;
import io.quorate.core.activity.WorkerSample;
import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.cluster.RedisConfig;
import io.quorate.core.controller.MetadataLog.Activity;
import io.quorate.core.key.Database;
import io.quorate.core.key.Key;
import io.quorate.core.key.Numbering;
import io.quorate.core.message.ClientReply;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.message.KeyCounts;
import io.quorate.core.port.WorkerService;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.redis.RedisOutcome;
import io.quorate.core.redis.Reply;
import io.quorate.core.wire.ItemResultsV1;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** A worker backed by a map. It responds synchronously, and tests can override its outcomes. */
final class FakeWorkerService implements WorkerService {
    static final UUID CLUSTER = UUID.fromString("00000000-0000-4000-8000-000000000001");

    final String id;
    final TreeMap<Bytes, Record> records = new TreeMap<>();
    final List<WriteRequest> requests = new ArrayList<>();
    final List<Command> commands = new ArrayList<>();
    final SequencedMap<String, Boolean> checks = new LinkedHashMap<>();
    Optional<Outcome> nextWrite = Optional.empty();
    Optional<ReadOutcome> nextRead = Optional.empty();
    Optional<ScanOutcome> nextScan = Optional.empty();
    OptionalLong staleness = OptionalLong.empty();
    final List<ReadRequest> reads = new ArrayList<>();
    final List<ScanRequest> scans = new ArrayList<>();
    /** Pending watch requests, oldest first. */
    volatile Activity activity = new Activity(new HotKeys.Rates(Map.of(), Map.of()), List.of());

    final List<Watch> watches = new CopyOnWriteArrayList<>();

    record Watch(WatchRequest request, Consumer<WatchOutcome> callback) {}

    Optional<RuntimeException> nextFailure = Optional.empty();
    /** When set, receives the write callbacks, so that the test decides when they complete. */
    Optional<Consumer<Runnable>> held = Optional.empty();

    final List<Long> readTimeouts = new ArrayList<>();
    Runnable duringRead = () -> {};

    ClusterMap map = ClusterMap.EMPTY;
    String role = "leader";
    volatile int level = FeatureLevel.CURRENT;

    /** Empty while the worker does not know it. */
    volatile Optional<Numbering> numbering = Optional.of(Numbering.DEFAULT);

    volatile Supplier<RedisConfig> redisConfig = () -> RedisConfig.NONE;

    private long index = 40;

    FakeWorkerService(String id) {
        this.id = id;
        checks.put("log is open", true);
        checks.put("registered", true);
    }

    /** The maintained counts of every partition. */
    volatile Optional<List<KeyCounts>> partitionCounts = Optional.empty();

    @Override
    public void countDatabases(Consumer<Optional<List<KeyCounts>>> callback) {
        callback.accept(partitionCounts);
    }

    @Override
    public void write(WriteRequest request, long timeoutMillis, Consumer<Outcome> callback) {
        nextFailure.ifPresent(failure -> {
            throw failure;
        });
        requests.add(request);
        commands.addAll(request.commands());
        Outcome outcome = nextWrite.orElseGet(() -> request.isAtomic() ? together(request) : apply(request.command()));
        held.ifPresentOrElse(hold -> hold.accept(() -> callback.accept(outcome)), () -> callback.accept(outcome));
    }

    private Outcome together(WriteRequest request) {
        Map<Bytes, Record> before = Map.copyOf(records);
        List<ItemResult> results = new ArrayList<>();
        for (Command command : request.commands()) {
            if (command instanceof Command.Get get
                    && get.condition().holds(Optional.ofNullable(records.get(get.key())))) {
                results.add(ItemResult.of(Optional.ofNullable(records.get(get.key()))));
                continue;
            }
            switch (apply(command)) {
                case Outcome.Applied applied -> results.add(new ItemResult(applied.existed(), applied.result()));
                case Outcome.ConditionFailed failed -> {
                    records.clear();
                    records.putAll(before);
                    return new Outcome.ConditionFailed(failed.current(), results.size());
                }
                case Outcome.NotApplied refused -> {
                    return refused;
                }
                case Outcome.Unknown unknown -> {
                    return unknown;
                }
            }
        }
        return new Outcome.Applied(
                new Revision(3, index), false, 2, 3, 2, Optional.of(ItemResultsV1.encode(results, List.of())));
    }

    private Outcome apply(Command command) {
        Optional<Record> before = Optional.ofNullable(records.get(command.key()));
        if (!command.condition().holds(before)) {
            return failed(before);
        }
        Revision revision = new Revision(3, ++index);
        switch (command) {
            case Command.Put put ->
                store(put.key(), put.value(), revision, put.lifetime().expiresMillis(0, before));
            case Command.Delete delete -> records.remove(delete.key());
            case Command.Get _, Command.OpenSession _ -> {}
            case Command.Clear _ -> records.clear();
            case Command.Replicate replicate -> store(replicate.key(), replicate.value(), revision);
            case Command.Add add -> {
                long sum = before.map(record ->
                                        Long.parseLong(record.value().bytes().toString()))
                                .orElse(0L)
                        + add.amount();
                store(add.key(), Value.json(Long.toString(sum)), revision);
                return new Outcome.Applied(
                        revision, before.isPresent(), 2, 3, 2, Optional.of(Bytes.utf8(Long.toString(sum))));
            }
            case Command.Retime retime -> {
                if (before.isEmpty()) {
                    return failed(before);
                }
                store(
                        retime.key(),
                        before.get().value(),
                        revision,
                        retime.lifetime().expiresMillis(0, before));
            }
        }
        return new Outcome.Applied(revision, before.isPresent(), 2, 3, 2);
    }

    private static Outcome failed(Optional<Record> before) {
        return new Outcome.ConditionFailed(before.map(Record::revision).orElse(Revision.NONE));
    }

    private void store(Bytes key, Value value, Revision revision, long expiresMillis) {
        records.put(key, Record.of(value, revision, 0, expiresMillis));
    }

    void store(Bytes key, Value value, Revision revision) {
        records.put(key, Record.of(value, revision, 0, Record.NEVER));
    }

    @Override
    public void read(ReadRequest request, long timeoutMillis, Consumer<ReadOutcome> callback) {
        reads.add(request);
        readTimeouts.add(timeoutMillis);
        duringRead.run();
        Bytes key = request.key();
        ReadOutcome.Served served =
                new ReadOutcome.Served(id, role, request.consistency(), new Revision(3, index), staleness);
        callback.accept(nextRead.orElseGet(() -> Optional.ofNullable(records.get(key))
                .<ReadOutcome>map(record -> new ReadOutcome.Found(record, served))
                .orElseGet(() -> new ReadOutcome.Missing(served))));
    }

    @Override
    public void run(RedisBatch request, long timeoutMillis, Consumer<RedisOutcome> callback) {
        callback.accept(new RedisOutcome.Done(List.of(Reply.NULL), 0, 0, false));
    }

    private void scan(ScanRequest request, Consumer<ScanOutcome> callback) {
        scans.add(request);
        List<KeyedRecord> wanted = records.tailMap(request.start(), true).entrySet().stream()
                .filter(each -> each.getKey().startsWith(request.prefix()) && Key.isKey(each.getKey()))
                .filter(each -> partitionOf(each.getKey()) == request.partition())
                .limit(request.limit() + 1L)
                .map(each -> new KeyedRecord(each.getKey(), each.getValue()))
                .toList();
        // As at a leader, a page has the keys of one database. Release 0.6.0 ends it only at a marker.
        List<KeyedRecord> page = wanted.stream()
                .takeWhile(each ->
                        level == FeatureLevel.V0_6 || Database.of(each.key()).equals(Database.of(request.start())))
                .limit(request.limit())
                .toList();
        ReadOutcome.Served served = new ReadOutcome.Served(id, role, Consistency.LINEARIZABLE, new Revision(3, index));
        callback.accept(nextScan.orElseGet(() -> new ScanOutcome.Page(
                request.detail() == ScanDetail.COUNT ? List.of() : page,
                page.size(),
                wanted.stream().skip(page.size()).map(KeyedRecord::key).findFirst(),
                served)));
    }

    @Override
    public int level() {
        return level;
    }

    private int partitionOf(Bytes key) {
        return map.partitions() == 0 ? 0 : new Partitioning(map.partitions()).of(key);
    }

    @Override
    public void keys(KeyQuery query, Consumer<KeyPage> callback) {
        List<Bytes> matching = records.keySet().stream()
                .filter(key -> key.startsWith(query.prefix()))
                .filter(key ->
                        query.after().isEmpty() || key.compareTo(query.after().get()) > 0)
                .limit(query.limit() + 1L)
                .toList();
        boolean more = matching.size() > query.limit();
        callback.accept(new KeyPage(more ? matching.subList(0, query.limit()) : matching, more));
    }

    @Override
    public void pull(Consumer<PullReport> callback) {
        callback.accept(new PullReport(64, 1, 2, 2, 4_096, 17));
    }

    @Override
    public RedisConfig redisConfig() {
        return redisConfig.get();
    }

    @Override
    public boolean knowsRedisConfig() {
        return numbering.isPresent();
    }

    @Override
    public Numbering numbering() {
        return numbering.orElse(Numbering.DEFAULT);
    }

    @Override
    public ClusterMap map() {
        return map;
    }

    @Override
    public WorkerStatus status() {
        return new WorkerStatus(id, Optional.of(CLUSTER), 4, 48, 16, false, checks, ClusterSamples.SOFTWARE);
    }

    @Override
    public WorkerSample sample() {
        var redis = new WorkerSample.Redis(
                0,
                0,
                0,
                0,
                0,
                Optional.of(0L),
                Optional.of(0L),
                Optional.of(0L),
                Optional.of(0L),
                Optional.empty(),
                Optional.empty());
        return new WorkerSample(
                1,
                Traffic.Totals.NONE,
                0,
                0,
                0,
                0,
                0,
                Optional.empty(),
                redis,
                TransactionCounts.Totals.NONE,
                Optional.empty(),
                Optional.empty());
    }

    @Override
    public Activity activity() {
        return activity;
    }

    @Override
    public void send(ClientRequest request, long timeoutMillis, Consumer<ClientReply> callback) {
        if (request instanceof ClientRequest.Watch(WatchRequest watch)) {
            watches.add(new Watch(watch, outcome -> callback.accept(new ClientReply.Watched(outcome))));
            return;
        }
        if (request instanceof ClientRequest.Count) {
            callback.accept(new ClientReply.Counted(partitionCounts, Revision.NONE));
            return;
        }
        scan(((ClientRequest.Scan) request).request(), outcome -> callback.accept(new ClientReply.Scanned(outcome)));
    }
}
