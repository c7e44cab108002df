package io.quorate.simulation.client;

import io.quorate.api.Bytes;
import io.quorate.api.CollectionSummary;
import io.quorate.api.Record;
import io.quorate.core.collection.StoredCollection;
import io.quorate.core.log.Change;
import io.quorate.core.log.Entry;
import io.quorate.core.log.FieldTimes;
import io.quorate.core.log.SystemKeys;
import io.quorate.core.redis.Reply;
import io.quorate.core.redis.RetryRecord;
import io.quorate.core.wire.RedisCodecV1;
import io.quorate.simulation.check.CommittedLog;
import io.quorate.simulation.machine.Invariant;
import io.quorate.simulation.machine.Violation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Runs the committed calls on one database's collections on the {@link CollectionModel}, in log order. After each entry,
 * every key must have the type, length and expiry that it has in the model.
 *
 * <p>A call is found by its token. A blocking pop has none, and is found by the reply in its retry record.
 */
final class CollectionLog {

    /**
     * The state after a call or a clear.
     *
     * @param number the position among all steps
     * @param index the log entry
     */
    record Step(int number, long index, Map<String, CollectionModel.Stored> keys, List<String> reply) {}

    /** A blocking pop at a gateway. */
    record Pop(long gateway, String element) {}

    private record Attempt(long gateway, long sequence) {}

    final RedisDatabase database;
    final CommittedLog log;
    private final Map<String, CollectionCall> sent = new HashMap<>();
    private final Map<String, Step> stepsByToken = new HashMap<>();
    private final List<Step> steps = new ArrayList<>(List.of(new Step(0, 0, Map.of(), List.of())));
    private final List<Pop> pops = new ArrayList<>();

    /** A retry record is logged again when it is renewed. */
    private final Set<Attempt> attempts = new HashSet<>();

    private long scanned;

    CollectionLog(RedisDatabase database, CommittedLog log) {
        this.database = database;
        this.log = log;
    }

    void sent(CollectionCall call) {
        sent.put(call.token(), call);
    }

    Optional<Step> stepOf(CollectionCall call) {
        scan();
        return Optional.ofNullable(stepsByToken.get(call.token()));
    }

    Step last() {
        scan();
        return steps.getLast();
    }

    /** Returns the committed blocking pops. The caller removes those that reach their client. */
    List<Pop> undelivered() {
        scan();
        return pops;
    }

    List<String> elements(String key) {
        CollectionModel.Stored stored = model(last(), log.last()).keys().get(key);
        return stored == null ? List.of() : stored.elements();
    }

    /**
     * Returns the first step from {@code earliest} on after which a read has this reply. Keys and fields expire between steps too.
     *
     * @param startIndex the last committed entry when the read was sent
     */
    Optional<Step> explain(CollectionCall read, List<String> reply, Step earliest, long startIndex) {
        scan();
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

    private CollectionModel model(Step step, long index) {
        return new CollectionModel(step.keys(), log.logTime(index));
    }

    private void scan() {
        while (scanned < log.last()) {
            Entry entry = log.entry(++scanned);
            entry.changes().forEach(this::replay);
            Map<String, CollectionModel.Stored> expected =
                    model(steps.getLast(), scanned).keys();
            CollectionWorkload.keys().forEach(key -> compare(key, Optional.ofNullable(expected.get(key))));
            compareFields(expected.get(CollectionWorkload.EXPIRING_FIELDS));
        }
    }

    /** The stored hash has more fields than the model exactly while one of them is due for the sweep. */
    private void compareFields(CollectionModel.@Nullable Stored modelled) {
        Optional<Record> hash = log.visible(database.stored(CollectionWorkload.EXPIRING_FIELDS), scanned);
        long surplus =
                hash.map(record -> StoredCollection.lengthOf(record.value())).orElse(0L)
                        - (modelled == null ? 0 : modelled.elements().size());
        boolean isDue = hash.isPresent() && FieldTimes.dueMillis(hash.get()) <= log.logTime(scanned);
        if (Long.signum(surplus) != (isDue ? 1 : 0)) {
            throw violation(
                    Invariant.CONDITIONS_FOLLOW_THE_LOG,
                    "after entry %d, a hash has %d more fields than the calls imply".formatted(scanned, surplus));
        }
    }

    private void replay(Change change) {
        switch (change) {
            case Change.Publish publish ->
                replay(publish.publication().message().toString(), true);
            case Change.Put put -> replay(RedisCall.text(put.record()), false);
            case Change.PutSystem renew
            when SystemKeys.isRetryId(renew.id()) -> {
                long gateway = renew.id().asBuffer().getLong(1);
                RetryRecord retry =
                        RedisCodecV1.decodeRetryRecord(renew.record().value().bytes());
                if (retry.replies().size() == 1) {
                    replayPop(
                            new Attempt(gateway, retry.sequence()),
                            retry.replies().getFirst());
                }
            }
            case Change.Clear clear -> {
                CollectionModel model = model(steps.getLast(), scanned);
                model.keys().keySet().removeIf(key -> clear.keys().contains(database.stored(key)));
                add(model, List.of());
            }
            default -> {}
        }
    }

    /** @param isMessage false for a stored token, which RENAME, COPY or a new TTL may store again */
    private void replay(String token, boolean isMessage) {
        CollectionCall call = sent.get(token);
        Step earlier = stepsByToken.get(token);
        if (call != null && earlier == null) {
            CollectionModel model = model(steps.getLast(), scanned);
            stepsByToken.put(token, add(model, call.runOn(model)));
        } else if (earlier != null && isMessage) {
            throw violation(
                    Invariant.REPEATED_IS_DONE_ONCE,
                    "%s ran in entry %d and again in entry %d".formatted(call, earlier.index(), scanned));
        }
    }

    private void replayPop(Attempt attempt, Reply reply) {
        Optional<List<String>> command = popCommand(reply);
        if (command.isEmpty() || !attempts.add(attempt)) {
            return;
        }
        CollectionModel model = model(steps.getLast(), scanned);
        List<String> expected = model.run(command.get());
        if (!expected.equals(CollectionCall.flatten(reply).toList())) {
            throw violation(
                    Invariant.POPPED_EXACTLY_ONCE,
                    "a blocking pop in entry %d takes %s instead of %s".formatted(scanned, reply, expected));
        }
        pops.add(new Pop(attempt.gateway(), expected.getFirst()));
        add(model, expected);
    }

    /** Returns the command with the effect of the blocking pop that has this reply. No other call has such a reply. */
    private static Optional<List<String>> popCommand(Reply reply) {
        if (reply instanceof Reply.Bulk && CollectionCall.flatten(reply).anyMatch(CollectionCall::isElement)) {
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

    private Step add(CollectionModel model, List<String> reply) {
        steps.add(new Step(steps.size(), scanned, model.keys(), reply));
        return steps.getLast();
    }

    private void compare(String key, Optional<CollectionModel.Stored> modelled) {
        record Summary(CollectionSummary value, long expiresMillis) {}
        Optional<Summary> expected = modelled.map(stored -> new Summary(
                new CollectionSummary(stored.type(), stored.elements().size()), stored.expiresMillis()));
        Optional<Summary> actual = log.visible(database.stored(key), scanned)
                .map(StoredCollection::summarize)
                .map(record -> new Summary(
                        CollectionSummary.of(record.value()).orElse(new CollectionSummary("string", 0)),
                        record.expiresMillis()));
        if (!actual.equals(expected)) {
            throw violation(
                    Invariant.CONDITIONS_FOLLOW_THE_LOG,
                    "after entry %d, %s is %s, but the calls imply %s".formatted(scanned, key, actual, expected));
        }
    }

    void requireFaults(boolean faultFree, Object request, Object response) {
        if (faultFree) {
            throw violation(Invariant.CALM_SUCCEEDS, "without faults, %s returned %s".formatted(request, response));
        }
    }

    Violation violation(Invariant invariant, String what) {
        return new Violation(invariant, describe(what));
    }

    String describe(String what) {
        return "partition " + database.partition + ": " + what.replace(CollectionCall.PADDING, "");
    }
}
