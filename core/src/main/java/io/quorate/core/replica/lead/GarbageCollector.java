package io.quorate.core.replica.lead;

import io.quorate.api.Bytes;
import io.quorate.core.cluster.Now;
import io.quorate.core.collection.Garbage;
import io.quorate.core.log.Space;
import io.quorate.core.replica.context.WorkerContext;
import io.quorate.core.replica.entry.OpenEntry;
import io.quorate.core.replica.lead.pipeline.LeaderContext;
import io.quorate.core.replica.lead.pipeline.RequestView;
import io.quorate.core.replica.rules.Rule;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;

/**
 * Deletes a partition's {@link Garbage} in small steps, one entry at a time (ADR 69).
 *
 * <p>It only deletes, and only pages that no key refers to. So it takes no locks, works on a full disk, and does no harm
 * if the collection is dropped or cleared meanwhile.
 */
final class GarbageCollector {

    /** Further garbage records wait in the store, where the {@link ExpirySweeper} finds them. */
    private static final int MAX_QUEUED = 4_096;

    /** Bounds the time for which a replica's event loop applies one step. */
    private static final int MAX_STEP_PAGES = 512;

    /** About what the deletion of a page adds to an entry. */
    private static final int DELETION_BYTES = 32;

    /** The pages that are loaded together. */
    private static final int MAX_MISSES = 32;

    /** The wait after a page could not be loaded. */
    private static final long RETRY_NANOS = 100 * Now.NANOS_PER_MILLI;

    /** One search for the next pages. It is void if the view has missed any, because they read as deleted. */
    private final class Step {
        final RequestView view;
        final List<Bytes> deleted = new ArrayList<>();
        final List<Bytes> finished = new ArrayList<>();
        int misses;

        Step(RequestView view) {
            this.view = view;
        }

        void search() {
            for (Bytes key : queue) {
                if (isFull()) {
                    return;
                }
                if (new Garbage(key, this::read).visit(this::isFull, deleted::add)) {
                    finished.add(key);
                } else if (!context.rules.enforces(Rule.GARBAGE_RECORD_IS_DELETED_LAST)) {
                    deleted.add(key);
                }
            }
        }

        Optional<Bytes> read(Bytes key) {
            Optional<Bytes> content =
                    view.read(Space.PAGES, key).map(record -> record.value().bytes());
            misses += content.isEmpty() && view.hasMisses() ? 1 : 0;
            return content;
        }

        boolean isFull() {
            return deleted.size() + finished.size() >= stepPages || misses >= MAX_MISSES;
        }
    }

    private final LeaderContext leader;
    private final WorkerContext context;
    private final OpenEntry openEntry;
    private final int stepPages;

    /** The keys of garbage records that have been applied, oldest first. Some may be gone. */
    private final SequencedSet<Bytes> queue = new LinkedHashSet<>();

    /** The entry that deletes the last pages of the records that have left the queue. */
    private long finishedIndex;

    private boolean isRunning;
    private long notBeforeNanos;

    GarbageCollector(LeaderContext leader) {
        this.leader = leader;
        this.context = leader.worker();
        this.openEntry = leader.openEntry();
        this.stepPages = Math.clamp(context.settings.appendBytes() / DELETION_BYTES, 1, MAX_STEP_PAGES);
        this.notBeforeNanos = context.nanos();
    }

    /** Queues a garbage record; returns false if the queue is full. */
    boolean add(Bytes key) {
        if (queue.size() >= MAX_QUEUED) {
            return false;
        }
        // The key may be a view of a large entry.
        queue.add(key.compact());
        wake();
        return true;
    }

    /** Whether garbage under a prefix is known to be stored. */
    boolean has(Bytes prefix) {
        return leader.replica().table.applied().index() < finishedIndex
                || queue.stream().anyMatch(key -> key.startsWith(prefix));
    }

    /** Starts a step if one is due. Called only on an established leader. */
    void tick() {
        if (isRunning || queue.isEmpty() || leader.longLocks().holdsPartition()) {
            return;
        }
        if (context.nanos() < notBeforeNanos) {
            wake();
            return;
        }
        isRunning = true;
        run(new RequestView(leader));
    }

    private void run(RequestView view) {
        if (leader.term().hasEnded() || leader.longLocks().holdsPartition()) {
            pause(0);
            return;
        }
        Step step = new Step(view);
        step.search();
        if (view.hasMisses()) {
            view.load(() -> run(view), () -> pause(RETRY_NANOS));
            return;
        }
        if (!openEntry.hasRoomFor(step.deleted.size(), (long) DELETION_BYTES * step.deleted.size())) {
            openEntry.close();
        }
        step.deleted.forEach(key -> openEntry.mergePage(key, Bytes.EMPTY));
        step.finished.forEach(queue::remove);
        finishedIndex = step.finished.isEmpty() ? finishedIndex : openEntry.lastAssignedIndex();
        leader.commits().await(openEntry.lastAssignedIndex(), () -> {
            context.redis().reclaimed(step.deleted.size());
            pause(0);
        });
    }

    private void pause(long nanos) {
        isRunning = false;
        notBeforeNanos = context.nanos() + nanos;
        wake();
    }

    private void wake() {
        if (!isRunning && !queue.isEmpty()) {
            context.wakeBy(Math.max(notBeforeNanos, context.nanos()));
        }
    }
}
