package io.quorate.resp;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Consistency;
import io.quorate.api.ItemResult;
import io.quorate.api.KeyedRecord;
import io.quorate.api.Lifetime;
import io.quorate.api.Outcome;
import io.quorate.api.Partitioning;
import io.quorate.api.Problem;
import io.quorate.api.ReadOutcome;
import io.quorate.api.ReadRequest;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.api.ScanOutcome;
import io.quorate.api.ScanRequest;
import io.quorate.api.Value;
import io.quorate.api.WriteRequest;
import io.quorate.core.access.Permissions;
import io.quorate.core.activity.WorkerSample;
import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.cluster.Software;
import io.quorate.core.cluster.WorkerAddress;
import io.quorate.core.controller.MetadataLog.Activity;
import io.quorate.core.key.Database;
import io.quorate.core.key.Key;
import io.quorate.core.log.PageKeys;
import io.quorate.core.log.Publication;
import io.quorate.core.log.Space;
import io.quorate.core.message.ClientReply;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.port.KeyTally;
import io.quorate.core.port.RecordChunk;
import io.quorate.core.port.WorkerService;
import io.quorate.core.port.WorkerService.KeyPage;
import io.quorate.core.port.WorkerService.KeyQuery;
import io.quorate.core.port.WorkerService.PullReport;
import io.quorate.core.port.WorkerService.WorkerStatus;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.AtomicCommand;
import io.quorate.core.redis.BlockingCommand;
import io.quorate.core.redis.CommandEngine;
import io.quorate.core.redis.Keyspace;
import io.quorate.core.redis.KeyspaceEvents;
import io.quorate.core.redis.PartitionView;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.redis.RedisEnvironment;
import io.quorate.core.redis.RedisOutcome;
import io.quorate.core.redis.Reply;
import io.quorate.core.redis.ScriptEngine;
import io.quorate.core.redis.UsedKey;
import io.quorate.core.replica.state.RecoveredReplica;
import io.quorate.core.replica.table.KeyTable;
import io.quorate.core.replica.table.ScannedPage;
import io.quorate.core.replica.table.TableMemory;
import io.quorate.core.wire.ItemResultsV1;
import io.quorate.core.wire.PubSubCodecV1;
import io.quorate.core.wire.RecordCodecV1;
import io.quorate.redis.Interpreter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/** A cluster backed by a map that evaluates commands like a leader. Tests can delay or override its outcomes. */
final class FakeKeyspace implements WorkerService {
    static final int PARTITIONS = 16;
    static final long WAITED_NANOS = 3_600_000_000_000L;

    final SequencedMap<String, Boolean> checks = new LinkedHashMap<>();
    final TreeMap<Bytes, Record> records = new TreeMap<>();
    final List<WriteRequest> writes = new ArrayList<>();

    /** Outcomes to return in place of executing the next writes. */
    final Deque<Outcome> nextWrites = new ArrayDeque<>();
    /** Outcomes to return in place of executing the next scans. */
    final Deque<ScanOutcome> nextScans = new ArrayDeque<>();

    /** If set, reads and writes wait here until they are run. */
    Optional<Deque<Runnable>> held = Optional.empty();
    /** If set, scans wait here until they are run. */
    Optional<Deque<Runnable>> heldScans = Optional.empty();

    final List<RedisBatch> runs = new ArrayList<>();

    /** Outcomes to return in place of executing the next Redis requests. */
    final Deque<RedisOutcome> nextRuns = new ArrayDeque<>();

    /** The committed messages, in order. */
    final List<Publication> published = new ArrayList<>();

    final Map<Integer, KeyspaceEvents> events = new TreeMap<>();

    /** After how many atomic commands a request ends. */
    int unitsPerRun = RedisBatch.MAX_COMMANDS;

    /** The keys in all pages so far. */
    long scanned;

    int acks = 2;
    int level = FeatureLevel.CURRENT;
    RedisEnvironment environment = RedisEnvironment.NONE;
    boolean knowsCounts = true;
    int partitions = PARTITIONS;
    Optional<ClusterMap> map = Optional.empty();
    Partitioning partitioning = new Partitioning(PARTITIONS);
    private final Map<Bytes, Bytes> collectionPages = new TreeMap<>();
    private long index = 40;

    @Override
    public int level() {
        return level;
    }

    int partition(String key) {
        return partitioning.of(Bytes.utf8(key));
    }

    String text(String key) {
        return current(Bytes.utf8(key))
                .map(record -> record.value().bytes().toString())
                .orElse("(none)");
    }

    void store(String key, String value) {
        records.put(Bytes.utf8(key), record(Value.json(value), Record.NEVER));
    }

    private Record record(Value value, long expiresMillis) {
        return Record.of(value, new Revision(3, ++index), 0, expiresMillis);
    }

    private Optional<Record> current(Bytes key) {
        return Optional.ofNullable(records.get(key)).filter(record -> !record.expiredAt(System.currentTimeMillis()));
    }

    private void response(Runnable step) {
        held.ifPresentOrElse(steps -> steps.addLast(step), step);
    }

    @Override
    public void write(WriteRequest request, long timeoutMillis, Consumer<Outcome> callback) {
        writes.add(request);
        Outcome planned = nextWrites.pollFirst();
        response(() -> callback.accept(planned == null ? done(request) : planned));
    }

    private Outcome done(WriteRequest request) {
        Map<Bytes, Record> before = Map.copyOf(records);
        List<ItemResult> results = new ArrayList<>();
        for (Command command : request.commands()) {
            Optional<Outcome> refusal = refusal(command);
            if (refusal.isPresent()) {
                records.clear();
                records.putAll(before);
                return refusal.get() instanceof Outcome.ConditionFailed failed
                        ? new Outcome.ConditionFailed(failed.current(), results.size())
                        : refusal.get();
            }
            results.add(apply(command));
        }
        int known = request.acks() == WriteRequest.ALL ? 3 : Math.max(acks, request.acks());
        Optional<Bytes> result = request.isAtomic()
                ? Optional.of(ItemResultsV1.encode(results, List.of()))
                : results.getFirst().result();
        return new Outcome.Applied(new Revision(3, index), results.getFirst().existed(), known, 3, 2, result);
    }

    private Optional<Outcome> refusal(Command command) {
        Optional<Record> before = current(command.key());
        boolean missing = command instanceof Command.Retime && before.isEmpty();
        if (missing || !command.condition().holds(before)) {
            return Optional.of(
                    new Outcome.ConditionFailed(before.map(Record::revision).orElse(Revision.NONE)));
        }
        boolean notANumber = command instanceof Command.Add add
                && before.filter(record -> sum(record, add.amount()).isEmpty()).isPresent();
        return notANumber ? Optional.of(new Outcome.NotApplied(Problem.NOT_AN_INTEGER, "no number")) : Optional.empty();
    }

    private static Optional<Long> sum(Record record, long amount) {
        try {
            return Arguments.number(record.value().bytes()).map(number -> Math.addExact(number, amount));
        } catch (ArithmeticException overflow) {
            return Optional.empty();
        }
    }

    private ItemResult apply(Command command) {
        Optional<Record> before = current(command.key());
        long now = System.currentTimeMillis();
        Optional<Bytes> result = Optional.empty();
        switch (command) {
            case Command.Get _ -> {
                return ItemResult.of(before);
            }
            case Command.Put put -> put(put.key(), put.value(), put.lifetime().expiresMillis(now, before));
            case Command.Delete delete -> records.remove(delete.key());
            case Command.Add add -> {
                long sum = before.flatMap(record -> sum(record, add.amount())).orElse(add.amount());
                Bytes text = Bytes.utf8(Long.toString(sum));
                put(add.key(), Value.json(text.toString()), new Lifetime.Keep().expiresMillis(now, before));
                result = Optional.of(text);
            }
            case Command.Retime retime ->
                put(
                        retime.key(),
                        before.orElseThrow().value(),
                        retime.lifetime().expiresMillis(now, before));
            case Command.Clear clear ->
                records.keySet().removeIf(key -> partitioning.of(key) == partitioning.of(clear.key()));
            case Command.OpenSession _, Command.Replicate _ -> throw new AssertionError("not used by the Redis server");
        }
        return new ItemResult(before.isPresent(), result);
    }

    private void put(Bytes key, Value value, long expiresMillis) {
        records.put(key, record(value, expiresMillis));
    }

    @Override
    public void read(ReadRequest request, long timeoutMillis, Consumer<ReadOutcome> callback) {
        throw new AssertionError("not used by the Redis server");
    }

    @Override
    public void run(RedisBatch request, long timeoutMillis, Consumer<RedisOutcome> callback) {
        runs.add(request);
        RedisOutcome planned = nextRuns.pollFirst();
        response(() -> callback.accept(planned == null ? done(request) : planned));
    }

    /** A command that finds nothing waits until it is unblocked, and then reports {@link #WAITED_NANOS}. */
    @Override
    public BlockedCommand block(RedisBatch request, long timeoutMillis, Consumer<RedisOutcome> callback) {
        RedisOutcome.Done done = done(request);
        if (!BlockingCommand.isNullReply(done.replies().getFirst())) {
            callback.accept(done);
        }
        AtomicBoolean isUnblocked = new AtomicBoolean();
        return _ -> {
            if (!isUnblocked.getAndSet(true)) {
                callback.accept(
                        new RedisOutcome.Done(List.of(new Reply.NullArray()), 0, 0, false).waited(WAITED_NANOS));
            }
        };
    }

    private RedisOutcome.Done done(RedisBatch request) {
        Map<Bytes, ScriptEngine.Program> programs = new TreeMap<>();
        request.scripts()
                .forEach(script -> programs.put(
                        script.sha1(),
                        FakeConnection.SCRIPTS.find(script.sha1()).orElseThrow()));
        var scope = new CommandEngine.Scope(
                "", Permissions.ALL, programs, key -> partitioning.of(key) == request.partition(), Optional.empty());
        List<Reply> replies = new ArrayList<>();
        long before = index;
        long publishedIndex = 0;
        for (AtomicCommand atomicCommand : request.atomicCommands()
                .subList(0, Math.min(unitsPerRun, request.atomicCommands().size()))) {
            Optional<KeyspaceEvents> offered = KeyspaceEvents.offeredBy(atomicCommand);
            KeyspaceEvents current = events.getOrDefault(request.partition(), KeyspaceEvents.NONE);
            if (offered.isPresent()) {
                events.put(request.partition(), offered.get().supersedes(current) ? offered.get() : current);
                replies.add(new Reply.Bulk(PubSubCodecV1.EVENTS.encode(current)));
                continue;
            }
            var context = new Keyspace.Context(
                    request.database(), System.currentTimeMillis(), request.maxValueBytes(), current, environment);
            Keyspace keyspace = new Keyspace(context, new Stored());
            replies.add(new Interpreter(keyspace).run(atomicCommand, scope));
            if (!keyspace.budget().isExceeded()) {
                index += keyspace.changes().cleared().isEmpty() ? 0 : 1;
                records.keySet()
                        .removeIf(key -> keyspace.changes().cleared().contains(key)
                                && partitioning.of(key) == request.partition());
                keyspace.changes().pages().forEachChange(collectionPages::put);
                for (UsedKey used : keyspace.changes().usedKeys) {
                    if (used.isChanged()) {
                        index++;
                        apply(used.write());
                    }
                }
                if (published.addAll(keyspace.changes().publications)) {
                    publishedIndex = ++index;
                }
            }
        }
        return new RedisOutcome.Done(replies, index > before ? acks : 0, publishedIndex, false);
    }

    /** Never drops pages. */
    private final class Stored implements PartitionView {
        @Override
        public Optional<Record> unexpired(Bytes storedKey) {
            return current(storedKey);
        }

        @Override
        public Optional<Bytes> collectionPage(Bytes pageKey) {
            return Optional.ofNullable(collectionPages.get(pageKey));
        }

        @Override
        public Bytes newCollectionId(Bytes databasePrefix) {
            return PageKeys.id(databasePrefix, new Revision(1, ++index), 0);
        }

        @Override
        public Page page(Bytes prefix, Bytes from, int limit) {
            List<Bytes> keys = records.tailMap(from).keySet().stream()
                    .filter(key -> key.startsWith(prefix)
                            && Key.isKey(key)
                            && current(key).isPresent())
                    .toList();
            return new Page(
                    keys.stream().limit(limit).toList(),
                    keys.stream().skip(limit).findFirst());
        }
    }

    @Override
    public void send(ClientRequest request, long timeoutMillis, Consumer<ClientReply> callback) {
        Runnable scan = request instanceof ClientRequest.Count count
                ? () -> callback.accept(count(count))
                : () -> scan(
                        (ClientRequest.Scan) request, outcome -> callback.accept(new ClientReply.Scanned(outcome)));
        heldScans.ifPresentOrElse(steps -> steps.add(scan), scan);
    }

    private ClientReply count(ClientRequest.Count request) {
        if (!nextScans.isEmpty()) {
            return new ClientReply.Scanned(nextScans.removeFirst());
        }
        KeyTally tally = new KeyTally(List.of(), false);
        records.forEach((key, record) -> {
            if (partitioning.of(key) == request.partition()
                    && key.startsWith(request.database().prefix())) {
                tally.add(Space.KEYS, key, RecordCodecV1.encode(record), 1);
            }
        });
        return new ClientReply.Counted(Optional.of(tally.counts()).filter(_ -> knowsCounts), new Revision(3, index));
    }

    private void scan(ClientRequest.Scan scan, Consumer<ScanOutcome> callback) {
        ScanRequest request = scan.request();
        ScanOutcome planned = nextScans.pollFirst();
        if (planned != null) {
            callback.accept(planned);
            return;
        }
        ScannedPage page = new KeyTable(RecoveredReplica.empty(0, 0, 0).state(), 1, new TableMemory())
                .range(request.prefix(), request.from(), request.limit())
                .matching(scan.pattern())
                .page(
                        request,
                        (prefix, from, limit) -> RecordChunk.of(
                                prefix,
                                records.tailMap(from, true).entrySet().stream()
                                        .filter(each -> partitioning.of(each.getKey()) == request.partition())
                                        .limit(limit)
                                        .map(each -> new KeyedRecord(each.getKey(), each.getValue()))
                                        .toList()));
        scanned += page.count();
        ReadOutcome.Served served =
                new ReadOutcome.Served("w1", "leader", Consistency.LINEARIZABLE, new Revision(3, index));
        callback.accept(new ScanOutcome.Page(page.records(), page.count(), page.next(), served));
    }

    @Override
    public void keys(KeyQuery query, Consumer<KeyPage> callback) {
        throw new AssertionError("not used by the Redis server");
    }

    @Override
    public void pull(Consumer<PullReport> callback) {
        throw new AssertionError("not used by the Redis server");
    }

    @Override
    public ClusterMap map() {
        Map<String, WorkerAddress> workers = Map.of(
                "w1", new WorkerAddress("http://127.0.0.1:8001", "127.0.0.1:9001"),
                "w2", new WorkerAddress("http://127.0.0.1:8002", "127.0.0.1:9002"));
        return map.orElse(new ClusterMap(1, Optional.empty(), partitions, 3, 2, Map.of(), workers));
    }

    @Override
    public WorkerStatus status() {
        return new WorkerStatus("w1", Optional.empty(), 4, 16, 8, false, checks, Software.UNKNOWN);
    }

    @Override
    public WorkerSample sample() {
        throw new UnsupportedOperationException();
    }

    @Override
    public Activity activity() {
        throw new UnsupportedOperationException();
    }

    /** Returns a text after the prefix of the database with this code. Nothing is escaped. */
    static String inDatabase(int code, String text) {
        return new Database(code).prefix() + text;
    }

    static String prefixOf(int code) {
        return inDatabase(code, "");
    }
}
