package io.quorate.core.replica.lead;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Lifetime;
import io.quorate.api.Limits;
import io.quorate.api.Record;
import io.quorate.api.Value;
import io.quorate.core.log.Change;
import io.quorate.core.log.IdempotencyIds;
import io.quorate.core.log.KeyRanges;
import io.quorate.core.log.Publication;
import io.quorate.core.log.Space;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Keyspace;
import io.quorate.core.redis.Reply;
import io.quorate.core.redis.RunRequest;
import io.quorate.core.redis.SlotRecord;
import io.quorate.core.redis.Unit;
import io.quorate.core.redis.UsedKey;
import io.quorate.core.replica.evaluation.Evaluation;
import io.quorate.core.replica.state.WorkerContext;
import io.quorate.core.wire.RunCodecV1;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Logs the units of one Redis request, so that it is applied at most once however often it is sent.
 *
 * <p>Units share the open entry until one of them changes a string that the entry has changed already, because each version
 * of it has its own revision. Every entry in which the request has changes also gets a {@link SlotRecord} with the
 * replies up to there. A retry {@linkplain #replay replays} those records and continues after them.
 *
 * <p>A first attempt that changes nothing logs nothing, and a gateway that has retried ignores its reply. A retry always
 * ends with a last record: otherwise a delayed attempt could set a lock after the client was told that it is taken.
 */
final class RunLog {

    /** A larger reply is not stored, because it might not fit into the entry. */
    private static final long MAX_STORED_REPLY_BYTES = Limits.MAX_VALUE_BYTES + (64 << 10);

    private static final Reply NOT_STORED =
            Errors.failure("UNKNOWN the command was applied, but its reply was too large to be stored for a retry");

    private final Batch batch;
    private final WorkerContext context;
    private final RunRequest request;
    private final List<Reply> replies = new ArrayList<>();
    private long replyBytes;
    private long changedBytes;

    /** The number of units that records cover. */
    private int recorded;

    /** The number of units up to the last one with changes. */
    private int changed;

    /** The ID of the next record, once it is computed. */
    private @Nullable Bytes recordId;

    private boolean isLast;
    private long lastIndex;
    private long publishedIndex;

    RunLog(Batch batch, WorkerContext context, RunRequest request) {
        this.batch = batch;
        this.context = context;
        this.request = request;
    }

    /** Takes the replies of earlier attempts; returns false if the slot has moved on to a later request. */
    boolean replay(RunView view) {
        while (request.attempt().isPresent()
                && context.rules.replaysSlotRecords()
                && !isLast
                && recorded < request.units().size()) {
            Optional<Record> found = view.read(Space.IDEMPOTENCY, recordId());
            Optional<SlotRecord> slot =
                    found.map(record -> RunCodecV1.decodeSlot(record.value().bytes()));
            long sequence = request.attempt().get().sequence();
            if (slot.isEmpty() || slot.get().sequence() != sequence) {
                return slot.isEmpty() || slot.get().sequence() < sequence;
            }
            replies.addAll(slot.get().replies());
            replyBytes += Reply.size(slot.get().replies());
            recordedUpTo(replies.size());
            changed = recorded;
            isLast = slot.get().isLast();
            lastIndex = found.orElseThrow().revision().index();
            publishedIndex = slot.get().hasPublished() ? lastIndex : publishedIndex;
        }
        return true;
    }

    private Bytes recordId() {
        if (recordId == null) {
            RunRequest.Attempt attempt = request.attempt().orElseThrow();
            recordId = IdempotencyIds.ofSlot(attempt.gateway(), attempt.slot(), recorded);
        }
        return recordId;
    }

    private void recordedUpTo(int end) {
        recorded = end;
        recordId = null;
    }

    /** Whether another unit may run. */
    boolean hasNext() {
        return !isLast && replies.size() < request.units().size();
    }

    /** Whether the request has logged so much that the leader's backpressure should apply again. */
    boolean isFull() {
        return changedBytes >= Batch.MAX_BYTES;
    }

    Unit next() {
        return request.units().get(replies.size());
    }

    /** Adds the reply of a unit that has no effect. */
    void add(Reply reply) {
        replies.add(reply);
        replyBytes += Reply.size(reply);
    }

    /** Adds the reply of a unit together with its changes and messages, all in one entry. */
    void add(Reply reply, Keyspace keyspace, RunView view) {
        if (!keyspace.cleared().isEmpty()) {
            clear(reply, keyspace.cleared());
            return;
        }
        List<UsedKey> writes = new ArrayList<>(2);
        boolean conflicts = false;
        for (UsedKey used : keyspace.usedKeys()) {
            if (used.isChanged()) {
                writes.add(used);
                conflicts |= used.changesCollection()
                        ? !batch.canMerge(used.storedKey())
                        : batch.changes(Space.KEYS, used.storedKey());
            }
        }
        if (writes.isEmpty() && keyspace.publications().isEmpty()) {
            add(reply);
            return;
        }
        if (conflicts
                || !batch.hasRoomFor(writes.size() + keyspace.collectionPages().changes(), keyspace.changedBytes())
                || batch.changes(Space.IDEMPOTENCY, recordId())) {
            record(changed);
            batch.close();
        }
        writes.forEach(used -> write(used, view));
        BiConsumer<Bytes, Bytes> writePage = (key, content) -> {
            if (!view.remote().takePage(key, content)) {
                batch.mergePage(key, content);
            }
        };
        keyspace.collectionPages().forEachChange(writePage);
        keyspace.droppedIds().forEach(id -> writePage.accept(id, Bytes.EMPTY));
        for (Publication each : keyspace.publications()) {
            batch.add(
                    new Change.Publish(new Publication(each.channel(), each.message(), each.isShard(), predecessor())));
            publishedIndex = batch.index();
        }
        add(reply);
        changed = replies.size();
        changedBytes += keyspace.changedBytes();
    }

    private void write(UsedKey used, RunView view) {
        Command write = used.write();
        boolean keepsTtl = write instanceof Command.Put put && put.lifetime() instanceof Lifetime.Keep;
        Optional<Record> before = keepsTtl ? view.read(Space.KEYS, write.key()) : Optional.empty();
        Change change =
                view.remote().evaluation(write.key(), batch.evaluation()).of(write, before)
                                instanceof Evaluation.Result.Store store
                        ? new Change.Put(write.key(), store.record())
                        : new Change.Delete(write.key());
        if (view.remote().take(change)) {
            return;
        }
        if (used.changesCollection()) {
            batch.merge(write.key(), change);
        } else {
            batch.add(change);
        }
    }

    /** Logs a clear in an entry that changes no other key. */
    private void clear(Reply reply, KeyRanges keys) {
        record(changed);
        batch.close();
        batch.add(new Change.Clear(keys));
        add(reply);
        changed = replies.size();
        record(changed);
        batch.close();
    }

    private Optional<Publication.Predecessor> predecessor() {
        return request.after().filter(after -> publishedIndex == 0 && after.partition() != request.partition());
    }

    /** Logs the last record, unless another attempt has. */
    void finish() {
        if (isLast) {
            return;
        }
        if (!context.rules.logsLastRecord(request.isRetry())) {
            record(changed);
        } else if (recorded < request.units().size()) {
            // Changes without a record are in the open entry, which must get the record too.
            if (changed == recorded
                    && (batch.changes(Space.IDEMPOTENCY, recordId()) || !batch.hasRoomFor(1, replyBytes))) {
                batch.close();
            }
            isLast = true;
            record(replies.size());
        }
    }

    /** Stores the replies to the units before {@code end} that have no record yet. */
    private void record(int end) {
        if (end == recorded && !isLast) {
            return;
        }
        List<Reply> stored = replies.subList(recorded, end);
        if (replyBytes > MAX_STORED_REPLY_BYTES) {
            stored = stored.stream()
                    .map(reply -> Reply.size(reply) > MAX_STORED_REPLY_BYTES ? NOT_STORED : reply)
                    .toList();
        }
        Bytes encoded = RunCodecV1.encode(
                new SlotRecord(request.attempt().orElseThrow().sequence(), isLast, publishedIndex > 0, stored));
        long now = batch.logTimeMillis();
        Record record =
                Record.of(Value.raw(encoded, ""), batch.revision(), now, now + context.settings.idempotencyMillis());
        batch.add(new Change.RenewSession(recordId(), record));
        lastIndex = batch.index();
        recordedUpTo(end);
    }

    List<Reply> replies() {
        return replies;
    }

    long replyBytes() {
        return replyBytes;
    }

    /** The last entry with a record of the request; 0 if there is none. */
    long lastIndex() {
        return lastIndex;
    }

    long publishedIndex() {
        return publishedIndex;
    }
}
