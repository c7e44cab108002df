package io.quorate.core.replica.lead.redis;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Record;
import io.quorate.core.key.Database;
import io.quorate.core.log.Change;
import io.quorate.core.log.KeyRanges;
import io.quorate.core.log.Publication;
import io.quorate.core.log.Space;
import io.quorate.core.log.SystemKeys;
import io.quorate.core.redis.AtomicCommand;
import io.quorate.core.redis.ChangeSet;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.redis.Reply;
import io.quorate.core.redis.RetryRecord;
import io.quorate.core.redis.UsedKey;
import io.quorate.core.replica.context.WorkerContext;
import io.quorate.core.replica.entry.OpenEntry;
import io.quorate.core.replica.evaluation.ChangeSink;
import io.quorate.core.replica.evaluation.RemoteKeys;
import io.quorate.core.replica.evaluation.StoredReplies;
import io.quorate.core.replica.lead.pipeline.RequestView;
import io.quorate.core.replica.rules.Rule;
import io.quorate.core.wire.RedisCodecV1;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Logs the atomic commands of one Redis request, so that it is applied at most once however often it is sent.
 *
 * <p>Atomic commands share the open entry until one of them changes a string that the entry has changed already,
 * because each version of it has its own revision. Every entry in which the request has changes also gets a {@link
 * RetryRecord} with the replies up to there. A retry {@linkplain #replay replays} those records and continues after
 * them.
 *
 * <p>A first attempt that changes nothing logs nothing, and a gateway that has retried ignores its reply. A retry
 * always ends with a last record: otherwise a delayed attempt could set a lock after the client was told that it is
 * taken.
 */
final class RedisBatchLog implements ChangeSink {

    private final OpenEntry openEntry;
    private final WorkerContext context;
    private final RedisBatch request;
    private final RequestView view;
    final List<Reply> replies;
    private long replyBytes;
    private long changedBytes;

    /** The number of atomic commands that records cover. */
    private int recorded;

    /** The number of atomic commands up to the last one with changes. */
    private int changed;

    /** The ID of the next record, once it is computed. */
    private @Nullable Bytes recordId;

    private boolean isLast;
    private long lastIndex;
    private long publishedIndex;

    RedisBatchLog(OpenEntry openEntry, WorkerContext context, RedisBatch request, RequestView view) {
        this.view = view;
        this.openEntry = openEntry;
        this.context = context;
        this.request = request;
        this.replies = new ArrayList<>(request.atomicCommands().size());
    }

    /** Takes the replies of earlier attempts; returns false if the retry session has moved on to a later request. */
    boolean replay() {
        while (request.attempt().isPresent()
                && context.rules.enforces(Rule.RETRY_REUSES_REPLIES)
                && !isLast
                && recorded < request.atomicCommands().size()) {
            Optional<Record> found = view.read(Space.SYSTEM, recordId());
            long sequence = request.attempt().get().sequence();
            long stored = found.isEmpty()
                    ? -1
                    : RedisCodecV1.retrySequence(found.get().value().bytes());
            if (stored != sequence) {
                return stored < sequence;
            }
            RetryRecord retry =
                    RedisCodecV1.decodeRetryRecord(found.orElseThrow().value().bytes());
            replies.addAll(retry.replies());
            replyBytes += Reply.size(retry.replies());
            recordedUpTo(replies.size());
            changed = recorded;
            isLast = retry.isLast();
            lastIndex = found.orElseThrow().revision().index();
            publishedIndex = retry.hasPublished() ? lastIndex : publishedIndex;
        }
        return true;
    }

    private Bytes recordId() {
        if (recordId == null) {
            RedisBatch.Attempt attempt = request.attempt().orElseThrow();
            recordId = SystemKeys.ofRetry(attempt.gateway(), attempt.session(), recorded);
        }
        return recordId;
    }

    private void recordedUpTo(int end) {
        recorded = end;
        recordId = null;
    }

    /** Whether another atomic command may run. */
    boolean hasNext() {
        return !isLast && replies.size() < request.atomicCommands().size();
    }

    /** Whether the request has logged so much that the leader's backpressure should apply again. */
    boolean isFull() {
        return changedBytes >= OpenEntry.MAX_BYTES;
    }

    AtomicCommand next() {
        return request.atomicCommands().get(replies.size());
    }

    boolean hasChanges() {
        return changedBytes > 0;
    }

    /** Adds the reply of an atomic command that has no effect. */
    void add(Reply reply) {
        replies.add(reply);
        replyBytes += Reply.size(reply);
    }

    /** Adds the replies of an atomic command or a run together with the changes and messages, all in one entry. */
    void add(List<Reply> added, ChangeSet changes, long bytes) {
        if (!changes.cleared().isEmpty()) {
            clear(added.getFirst(), changes.cleared());
            return;
        }
        int writes = 0;
        boolean conflicts = false;
        for (UsedKey used : changes.usedKeys) {
            if (used.isChanged()) {
                writes++;
                conflicts |= used.changesCollection()
                        ? !openEntry.canMerge(used.storedKey())
                        : openEntry.changes(Space.KEYS, used.storedKey());
            }
        }
        if (writes == 0 && changes.publications.isEmpty()) {
            added.forEach(this::add);
            return;
        }
        if (conflicts
                || !openEntry.hasRoomFor(writes + changes.pages().changes(), bytes)
                || openEntry.changes(Space.SYSTEM, recordId())) {
            record(changed);
            openEntry.close();
        }
        addAll(changes, view, request);
        added.forEach(this::add);
        changed = replies.size();
        changedBytes += bytes;
    }

    /** Adds the reply of a long request, whose changes and last record end in this entry. */
    void addLogged(Reply reply, long index, boolean hasPublished) {
        replies.add(reply);
        isLast = true;
        lastIndex = index;
        publishedIndex = hasPublished ? index : 0;
    }

    @Override
    public void addKey(Command write, Optional<Record> before, boolean changesCollection) {
        Change change =
                view.remote().evaluation(write.key(), openEntry.evaluation()).changeOf(write, before);
        if (view.remote().take(change)) {
            return;
        }
        if (changesCollection) {
            openEntry.merge(write.key(), change);
        } else {
            openEntry.add(change);
        }
    }

    @Override
    public void addPage(Bytes key, Bytes content) {
        if (!view.remote().takePage(key, content)) {
            openEntry.mergePage(key, content);
        }
    }

    @Override
    public void addMessage(Publication message) {
        openEntry.add(new Change.Publish(message));
        publishedIndex = openEntry.index();
    }

    @Override
    public boolean hasPublished() {
        return publishedIndex > 0;
    }

    /** The keys tell {@link RemoteKeys} which partition gets each page. */
    @Override
    public boolean takesPagesFirst() {
        return false;
    }

    /** Logs a clear in an entry that changes no other key. */
    private void clear(Reply reply, KeyRanges keys) {
        record(changed);
        openEntry.close();
        boolean isExact = context.rules.enforces(Rule.FLUSH_SPARES_OTHER_DATABASES);
        openEntry.add(new Change.Clear(isExact ? keys : KeyRanges.withPrefixes(List.of(Database.COMMON_PREFIX))));
        add(reply);
        changed = replies.size();
        record(changed);
        openEntry.close();
    }

    /** Logs the last record, unless another attempt has. */
    void finish() {
        if (isLast) {
            return;
        }
        if (!request.isRetry() || !context.rules.enforces(Rule.RETRY_LOGS_ITS_END)) {
            record(changed);
        } else if (recorded < request.atomicCommands().size()) {
            // Changes without a record are in the open entry, which must get the record too.
            if (changed == recorded
                    && (openEntry.changes(Space.SYSTEM, recordId()) || !openEntry.hasRoomFor(1, replyBytes))) {
                openEntry.close();
            }
            isLast = true;
            record(replies.size());
        }
    }

    /** Stores the replies to the atomic commands before {@code end} that have no record yet. */
    private void record(int end) {
        if (end == recorded && !isLast) {
            return;
        }
        List<Reply> stored = end - recorded == replies.size() ? replies : replies.subList(recorded, end);
        if (replyBytes > StoredReplies.MAX_BYTES) {
            stored = stored.stream().map(StoredReplies::of).toList();
        }
        Bytes encoded = RedisCodecV1.encode(
                new RetryRecord(request.attempt().orElseThrow().sequence(), isLast, hasPublished(), stored));
        openEntry.putSystem(recordId(), encoded, openEntry.logTimeMillis() + context.settings.idempotencyMillis());
        lastIndex = openEntry.index();
        recordedUpTo(end);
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
