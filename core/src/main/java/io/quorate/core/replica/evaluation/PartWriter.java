package io.quorate.core.replica.evaluation;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Record;
import io.quorate.api.Value;
import io.quorate.core.log.Change;
import io.quorate.core.log.Entry;
import io.quorate.core.log.Publication;
import io.quorate.core.log.StagedParts;
import io.quorate.core.redis.Budget;
import io.quorate.core.replica.table.EntrySizes;
import io.quorate.core.wire.ByteWriter;
import io.quorate.core.wire.EntryCodecV1;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Divides the changes of a long request into encoded parts, each of which fits into an entry. */
final class PartWriter implements ChangeSink {

    /** Bounds the time for which a replica's event loop applies one part. */
    private static final int MAX_CHANGES = 2_048;

    /** Several parts of this size are in flight at once, and each is encoded only once for the disk and all peers. */
    private static final long MAX_BYTES = 240 << 10;

    /** Encoded parts, and the changes of the next one. */
    private final class Series {
        final Deque<Bytes> parts = new ArrayDeque<>();
        final List<Change> changes = new ArrayList<>();
        long bytes;

        void add(Change change) {
            int size = EntrySizes.of(change);
            if (!fits(changes.size() + 1, bytes + size)) {
                endPart();
            }
            changes.add(change);
            bytes += size;
        }

        void endPart() {
            if (!changes.isEmpty() && !budget.isExceeded()) {
                writer.clear();
                EntryCodecV1.write(
                        writer, new Entry(start.term(), start.index(), 0, start.logTimeMillis(), 0, changes));
                budget.retain(writer.size());
                parts.add(writer.toBytes());
            }
            changes.clear();
            bytes = 0;
        }
    }

    private final Entry start;
    private final Evaluation evaluation;
    private final long maxBytes;
    private final Budget budget;
    private final ByteWriter writer = new ByteWriter();
    private final NavigableSet<Bytes> createdIds;
    private final Set<Bytes> freshIds = new TreeSet<>();
    private final Series fresh = new Series();
    private final Series others = new Series();
    private boolean hasPublished;

    /**
     * @param maxBytes only a part with a single change is larger
     * @param createdIds collection IDs that the request has created, at most {@link StagedParts#MAX_FRESH_IDS}
     */
    PartWriter(Entry start, long maxBytes, Budget budget, List<Bytes> createdIds) {
        this.createdIds = new TreeSet<>(createdIds);
        this.start = start;
        this.evaluation = new Evaluation(start.position().revision(), start.logTimeMillis(), start.clockOffset());
        this.maxBytes = Math.min(maxBytes, MAX_BYTES);
        this.budget = budget;
    }

    void add(Change change) {
        if (!(change instanceof Change.PutPage page && addFresh(page))) {
            others.add(change);
        }
    }

    /** Returns false if the page has to be staged. One that expires could take effect before the decision. */
    private boolean addFresh(Change.PutPage page) {
        Bytes id = createdIds.floor(page.key());
        if (id == null || !page.key().startsWith(id) || page.record().expiresMillis() != Record.NEVER) {
            return false;
        }
        freshIds.add(id);
        fresh.add(page);
        return true;
    }

    private boolean fits(int count, long size) {
        return count <= MAX_CHANGES && size <= maxBytes;
    }

    @Override
    public void addKey(Command write, Optional<Record> before, boolean changesCollection) {
        add(evaluation.changeOf(write, before));
    }

    @Override
    public void addPage(Bytes key, Bytes content) {
        add(content.isEmpty() ? new Change.DeletePage(key) : new Change.PutPage(key, record(content)));
    }

    @Override
    public void addMessage(Publication message) {
        message.fragments().map(Change.Publish::new).forEach(this::add);
        hasPublished = true;
    }

    @Override
    public boolean hasPublished() {
        return hasPublished;
    }

    @Override
    public boolean takesPagesFirst() {
        return true;
    }

    Record record(Bytes content) {
        return Record.of(Value.raw(content, ""), start.position().revision(), start.logTimeMillis(), Record.NEVER);
    }

    boolean isEmpty() {
        return others.parts.isEmpty() && others.changes.isEmpty();
    }

    /** The parts are incomplete if the budget is exceeded. */
    Parts finish() {
        if (others.parts.isEmpty() && fits(fresh.changes.size() + others.changes.size(), fresh.bytes + others.bytes)) {
            others.changes.addAll(0, fresh.changes);
        } else {
            fresh.endPart();
        }
        others.endPart();
        return new Parts(List.copyOf(freshIds), fresh.parts, others.parts);
    }
}
