package io.quorate.simulation.client;

import io.quorate.api.Bytes;
import io.quorate.api.CollectionSummary;
import io.quorate.api.Record;
import io.quorate.core.collection.StoredCollection;
import io.quorate.core.key.Database;
import io.quorate.core.key.Key;
import io.quorate.core.log.Change;
import io.quorate.core.log.Entry;
import io.quorate.core.log.FieldTimes;
import io.quorate.core.log.KeyRanges;
import io.quorate.core.log.Publication;
import io.quorate.core.log.Space;
import io.quorate.core.log.SystemKeys;
import io.quorate.core.redis.AtomicCommand;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.redis.Reply;
import io.quorate.core.redis.RetryRecord;
import io.quorate.core.wire.RedisCodecV1;
import io.quorate.simulation.check.CommittedLog;
import io.quorate.simulation.check.RestoredState;
import io.quorate.simulation.cluster.SimulatedCluster;
import io.quorate.simulation.machine.Invariant;
import io.quorate.simulation.machine.Violation;
import io.quorate.simulation.queue.DatabaseClient;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.LongStream;

/**
 * Runs the committed calls on one partition of a database on the {@link RedisModel}, in log order. After each entry, and in
 * each restore, every key must have the type, length, text and expiry that it has in the model.
 *
 * <p>A call is found by its token. A blocking pop has none, and is found by the reply in its retry record.
 */
final class RedisLog {
    /** Begins the keys in the sharded database, and some in the others. */
    static final String HASH_TAG = "{redis}";

    /** Begins the keys that the model lacks. */
    static final String UNCHECKED = HASH_TAG + "unchecked-";

    /**
     * The state after a call or a clear.
     *
     * @param number the position among all steps
     * @param index the log entry
     */
    record Step(int number, long index, Map<String, RedisModel.Stored> keys, List<String> reply) {}

    /** A blocking pop at a gateway. */
    record Pop(long gateway, String element) {}

    private record Attempt(long gateway, long sequence) {}

    final Database database;
    final CommittedLog log;

    /** The calls of FLUSHDB that were neither rejected nor committed. */
    int pendingFlushes;

    /** Whether the blocking pops of the partition are in this database. A retry record does not name one. */
    boolean hasQueues;

    private final SimulatedCluster cluster;
    private final Map<String, RedisCall> sent = new HashMap<>();
    private final Map<String, Step> stepsByToken = new HashMap<>();
    private final Set<String> published = new HashSet<>();
    private final List<Step> steps = new ArrayList<>(List.of(new Step(0, 0, Map.of(), List.of())));
    private final List<Pop> pops = new ArrayList<>();

    /** The stored keys of all names that the model or the log has had. */
    private final Map<String, Bytes> storedKeys = new TreeMap<>();

    /** A retry record is logged again when it is renewed. */
    private final Set<Attempt> attempts = new HashSet<>();

    RedisLog(SimulatedCluster cluster, Database database, CommittedLog log) {
        this.cluster = cluster;
        this.database = database;
        this.log = log;
    }

    Bytes stored(String name) {
        return DatabaseClient.key(database, name);
    }

    RedisBatch batch(AtomicCommand command, boolean writes) {
        return DatabaseClient.batch(cluster, log, database, List.of(command), writes, List.of(), Optional.empty());
    }

    void sent(RedisCall call) {
        sent.put(call.token(), call);
    }

    Optional<Step> stepOf(RedisCall call) {
        return Optional.ofNullable(stepsByToken.get(call.token()));
    }

    Step last() {
        return steps.getLast();
    }

    RedisModel now() {
        return model(last(), log.last());
    }

    /** Returns the committed blocking pops. The caller removes those that reach their client. */
    List<Pop> undelivered() {

        return pops;
    }

    List<String> elements(String key) {
        RedisModel.Stored stored = now().keys.get(key);
        return stored == null ? List.of() : stored.elements();
    }

    /**
     * Returns the first step from {@code earliest} on after which a read has this reply. Keys and fields expire between steps too.
     *
     * @param startIndex the last committed entry when the read was sent
     */
    Optional<Step> explain(RedisCall read, List<String> reply, Step earliest, long startIndex) {

        for (Step step : steps.subList(earliest.number(), steps.size())) {
            long end = step.number() + 1 < steps.size()
                    ? steps.get(step.number() + 1).index()
                    : log.last();
            if (read.runOn(model(step, Math.max(step.index(), startIndex))).equals(reply)
                    || LongStream.rangeClosed(Math.min(end, Math.max(step.index(), startIndex)), end)
                            .anyMatch(index -> read.runOn(model(step, index)).equals(reply))) {
                return Optional.of(step);
            }
        }
        return Optional.empty();
    }

    private RedisModel model(Step step, long index) {
        return new RedisModel(step.keys(), log.logTime(index));
    }

    /** A long request commits with the entry that decides it. Its staged changes follow in later entries. */
    void committed(Entry entry) {
        List<Change> staged = log.staged(entry.index()).isDecided()
                ? log.stagedChanges(entry.index()).toList()
                : List.of();
        entry.changes().forEach(this::replay);
        Set<Bytes> incomplete = new HashSet<>();
        for (Change change : staged) {
            change.clientKey().ifPresent(incomplete::add);
            if (change instanceof Change.Publish(Publication publication)) {
                run(publication.message().toString());
            }
        }
        entry.changes().stream()
                .flatMap(change -> change.clientKey().flatMap(Key::of).stream())
                .filter(key -> key.database().equals(database))
                .map(key -> key.name().asUtf8().orElseThrow())
                .filter(name -> !name.startsWith(UNCHECKED) && (!database.isSharded() || name.startsWith(HASH_TAG)))
                .forEach(name -> storedKeys.computeIfAbsent(name, this::stored));
        compare(
                entry.index(),
                key -> log.state(Space.KEYS, key, entry.index()),
                incomplete,
                Invariant.CONDITIONS_FOLLOW_THE_LOG);
    }

    void checkRestored(RestoredState restored) {
        compare(restored.index, restored::stored, Set.of(), Invariant.LARGE_WRITES_ARE_ATOMIC);
    }

    private void compare(long index, Function<Bytes, Optional<Record>> state, Set<Bytes> skipped, Invariant invariant) {
        Step step = steps.reversed().stream()
                .filter(each -> each.index() <= index)
                .findFirst()
                .orElseThrow();
        Map<String, RedisModel.Stored> expected = model(step, index).keys;
        storedKeys.forEach((name, key) -> {
            Optional<Record> actual = state.apply(key).filter(record -> !record.expiredAt(log.logTime(index)));
            RedisModel.Stored modelled = expected.get(name);
            if (!skipped.contains(key)
                    && !(modelled == null
                            ? actual.isEmpty()
                            : actual.isPresent() && matches(actual.get(), modelled, index))) {
                throw violation(
                        invariant,
                        "after entry %d, %s is %s, but the calls imply %s".formatted(index, key, actual, modelled));
            }
        });
    }

    /** A stored hash has more fields than the model exactly while one of them is due for the sweep. */
    private boolean matches(Record record, RedisModel.Stored modelled, long index) {
        CollectionSummary summary = CollectionSummary.of(
                        StoredCollection.summarize(record).value())
                .orElse(new CollectionSummary("string", 0));
        boolean isDue = FieldTimes.dueMillis(record) <= log.logTime(index);
        return summary.type().equals(modelled.type())
                && Long.signum(summary.length() - modelled.elements().size()) == (isDue ? 1 : 0)
                && record.expiresMillis() == modelled.expiresMillis()
                && (!summary.type().equals("string") || record.value().bytes().equals(Bytes.utf8(modelled.text())));
    }

    private void replay(Change change) {
        switch (change) {
            case Change.Publish(Publication publication) -> {
                String token = publication.message().toString();
                run(token);
                requireOnce(token, sent.containsKey(token) && !published.add(token));
            }
            case Change.Put put -> {
                String token = put.record().value().bytes().toString();
                // RENAME, COPY or a new TTL may store the token of an HTTP write again.
                requireOnce(
                        token,
                        !run(token)
                                && sent.containsKey(token)
                                && sent.get(token).form() == RedisCall.Form.COMMAND);
            }
            case Change.PutSystem renew
            when hasQueues && SystemKeys.isRetryId(renew.id()) -> {
                long gateway = renew.id().asBuffer().getLong(1);
                RetryRecord retry =
                        RedisCodecV1.decodeRetryRecord(renew.record().value().bytes());
                if (retry.replies().size() == 1) {
                    replayPop(
                            new Attempt(gateway, retry.sequence()),
                            retry.replies().getFirst());
                }
            }
            case Change.Clear(KeyRanges keys)
            when keys.contains(stored(HASH_TAG)) -> {
                // HTTP clients clear whole partitions.
                if (!keys.equals(KeyRanges.ALL) && --pendingFlushes < 0) {
                    throw violation(
                            Invariant.REPEATED_IS_DONE_ONCE,
                            "entry %d flushes %s without a call".formatted(log.last(), database));
                }
                add(new RedisModel(Map.of(), 0), List.of());
            }
            default -> {}
        }
    }

    /** Runs the call with this token; returns false if there is none, or if it has run. */
    private boolean run(String token) {
        RedisCall call = sent.get(token);
        if (call == null || stepsByToken.containsKey(token)) {
            return false;
        }
        RedisModel model = now();
        stepsByToken.put(token, add(model, call.runOn(model)));
        return true;
    }

    private void requireOnce(String token, boolean isRepeated) {
        if (isRepeated) {
            throw violation(
                    Invariant.REPEATED_IS_DONE_ONCE,
                    "%s runs again in entry %d".formatted(sent.get(token), log.last()));
        }
    }

    private void replayPop(Attempt attempt, Reply reply) {
        Optional<List<String>> command = popCommand(reply);
        if (command.isEmpty() || !attempts.add(attempt)) {
            return;
        }
        RedisModel model = now();
        List<String> expected = model.run(command.get());
        if (!expected.equals(RedisCall.flatten(reply, RedisModel::isElement).toList())) {
            throw violation(
                    Invariant.POPPED_EXACTLY_ONCE,
                    "a blocking pop in entry %d takes %s instead of %s".formatted(log.last(), reply, expected));
        }
        pops.add(new Pop(attempt.gateway(), expected.getFirst()));
        add(model, expected);
    }

    /** Returns the command with the effect of the blocking pop that has this reply. No other call has such a reply. */
    private static Optional<List<String>> popCommand(Reply reply) {
        if (reply instanceof Reply.Bulk
                && RedisCall.flatten(reply, RedisModel::isElement).count() == 1) {
            return Optional.of(List.of("LMOVE", CollectionWorkload.QUEUE, CollectionWorkload.TAKEN));
        }
        if (reply instanceof Reply.Array(List<Reply> items)
                && !items.isEmpty()
                && items.getFirst() instanceof Reply.Bulk(Bytes key)
                && CollectionWorkload.keys().contains(key.toString())) {
            return Optional.of(List.of(items.size() == 2 ? "RPOP" : "ZPOPMIN", key.toString(), "1"));
        }
        return Optional.empty();
    }

    private Step add(RedisModel model, List<String> reply) {
        model.keys.keySet().forEach(name -> storedKeys.computeIfAbsent(name, this::stored));
        steps.add(new Step(steps.size(), log.last(), model.keys, reply));
        return steps.getLast();
    }

    void requireFaults(boolean faultFree, Object request, Object response) {
        if (faultFree) {
            throw violation(Invariant.CALM_SUCCEEDS, "without faults, %s returned %s".formatted(request, response));
        }
    }

    Violation violation(Invariant invariant, String what) {
        return log.violation(invariant, what.replace(RedisCall.PADDING, ""));
    }
}
