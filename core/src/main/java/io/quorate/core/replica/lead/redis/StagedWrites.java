package io.quorate.core.replica.lead.redis;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.core.cluster.Now;
import io.quorate.core.log.Change;
import io.quorate.core.log.Space;
import io.quorate.core.log.StagedParts;
import io.quorate.core.log.SystemKeys;
import io.quorate.core.redis.SpaceUse;
import io.quorate.core.replica.context.LeaderComponent;
import io.quorate.core.replica.context.WorkerContext;
import io.quorate.core.replica.entry.OpenEntry;
import io.quorate.core.replica.evaluation.Parts;
import io.quorate.core.replica.lead.pipeline.LeaderContext;
import io.quorate.core.replica.lead.pipeline.RequestView;
import io.quorate.core.replica.lead.pipeline.WriteLimits;
import io.quorate.core.replica.lock.Claim;
import io.quorate.core.replica.poll.Watches;
import io.quorate.core.replica.rules.Rule;
import io.quorate.core.replica.state.Replica;
import io.quorate.core.wire.EntryCodecV1;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Logs changes that do not fit into one entry, all or nothing (ADR 53). TLA+ module {@code LongWrites}.
 *
 * <p>The pages of the collections that a write has created are logged first, as they are: no key refers to them yet.
 * Of the other parts, all but the first are <em>staged</em> as system records. The entry with the changes of the first
 * part <em>decides</em> the write. Each further entry turns one staged part into ordinary changes. A new leader
 * continues a decided write, and discards the pages and parts of any other.
 *
 * <p>No entry has to wait for the commit of its predecessor, because every prefix of the log is a valid state. Other
 * requests add entries in between, and queue behind those in flight. So a tick decodes at most one part, the bytes in
 * flight are limited, and the write pauses before the worker would have to reject others.
 *
 * <p>The partition has one record of {@link StagedParts}, so writes take turns. The caller locks the written keys.
 */
public final class StagedWrites implements LeaderComponent {

    private static final long BACKOFF_NANOS = 2 * Now.NANOS_PER_MILLI;
    private static final long RELOAD_NANOS = 40 * Now.NANOS_PER_MILLI;

    /** A short write waits for the bytes in flight, and for its gateway's previous batch. */
    private static final long MAX_WINDOW_BYTES = 512 << 10;

    /** What the next entry of the current write does. */
    private enum Phase {
        STAGE,
        APPLY,
        DISCARD
    }

    private record Write(Parts parts, SpaceUse use, LongConsumer ended) {}

    private final LeaderContext leader;
    private final Replica replica;
    private final WorkerContext context;
    private final WriteLimits limits;
    private final OpenEntry openEntry;
    private final Watches watches;

    /** The current write, and those that wait for their turn. Each belongs to a long request, which limits them. */
    private final Deque<Write> writes = new ArrayDeque<>();

    /** The first parts of the current write that are not applied yet, as far as they are in memory. */
    private final Deque<Bytes> unapplied = new ArrayDeque<>();

    private Phase phase = Phase.STAGE;

    /** As of the end of the log. */
    private StagedParts staged = StagedParts.NONE;

    private boolean isLoaded;

    /** Whether the current write waits for the barrier, for a load, or for the commit of its last entry. */
    private boolean isSuspended;

    private long inFlightBytes;
    private long lastEntryBytes;
    private long progressNanos;

    private @Nullable Runnable reload;
    private long reloadNanos;

    public StagedWrites(LeaderContext leader, WriteLimits limits, Watches watches) {
        this.leader = leader;
        this.replica = leader.replica();
        this.context = leader.worker();
        this.limits = limits;
        this.openEntry = leader.openEntry();
        this.watches = watches;
    }

    public boolean isIdle() {
        return writes.isEmpty();
    }

    public boolean isLoaded() {
        return isLoaded;
    }

    /** Takes over what earlier leaders have staged, and requests a tick once that is loaded. */
    public void inherit() {
        read(SystemKeys.STAGED, new RequestView(leader), stored -> {
            isLoaded = true;
            staged = context.rules.enforces(Rule.LEADER_INHERITS_STAGED_PARTS)
                    ? StagedParts.of(stored)
                    : StagedParts.NONE;
            context.wakeBy(context.nanos());
            if (staged.isEmpty()) {
                return;
            }
            LongConsumer ended = _ -> {};
            if (staged.isDecided()) {
                leader.longLocks().hold(0, Claim.toClear());
                ended = _ -> leader.longLocks().release(0);
            }
            writes.add(new Write(Parts.none(), SpaceUse.NONE, ended));
            phase = staged.isDecided() ? Phase.APPLY : Phase.DISCARD;
            isSuspended = true;
            leader.commits().await(openEntry.lastAssignedIndex(), this::resume);
        });
    }

    /**
     * Logs a single part at once, and several after the earlier writes.
     *
     * @param ended receives the last entry once it is applied, or 0 if the disk is too full. If the term ends first, it
     *     is not called, and the outcome is unknown.
     */
    void write(Parts parts, SpaceUse use, LongConsumer ended) {
        if (!limits.pressure.diskSpace().admits(use)) {
            ended.accept(0);
        } else if (parts.size() == 1) {
            openEntry.close();
            addChanges(parts.others().removeFirst());
            openEntry.close();
            long index = openEntry.lastAssignedIndex();
            leader.commits().await(index, () -> ended.accept(index));
        } else {
            progressNanos = writes.isEmpty() ? context.nanos() : progressNanos;
            writes.add(new Write(parts, use, ended));
            context.wakeBy(context.nanos());
        }
    }

    @Override
    public void tick() {
        Runnable failed = reload;
        if (failed != null && context.nanos() < reloadNanos) {
            context.wakeBy(reloadNanos);
        } else if (failed != null) {
            reload = null;
            failed.run();
        } else if (!writes.isEmpty() && !isSuspended && isWindowOpen()) {
            if (mustYield()) {
                context.wakeBy(context.nanos() + BACKOFF_NANOS);
            } else {
                do {
                    step(writes.element());
                } while (continuesStaging() && isWindowOpen());
            }
        }
    }

    /** Staging a part only copies it, so a tick may do that for several. */
    private boolean continuesStaging() {
        Write write = writes.peek();
        return write != null
                && phase == Phase.STAGE
                && staged.end() > 0
                && !write.parts().others().isEmpty();
    }

    /**
     * Leaves a part of the replication window to other requests. A watch gets one entry at a time, because the next
     * ones could displace its position from the retained entries.
     */
    private boolean isWindowOpen() {
        long shareBytes = Math.max(context.settings.appendBytes(), context.settings.inFlightBytes() / 2);
        long windowBytes = Math.min(MAX_WINDOW_BYTES, shareBytes);
        return inFlightBytes == 0 || (inFlightBytes + lastEntryBytes <= windowBytes && !watches.isInUse());
    }

    /** Only a full worker stops a write for longer than the patience, because the write holds locks. */
    private boolean mustYield() {
        return limits.pressure.memoryIsLow()
                || limits.pressure.logIsFull()
                || (context.nanos() < progressNanos + Watches.PATIENCE_NANOS
                        && (limits.pressure.memoryIsReduced() || watches.expectsPolls()));
    }

    private void step(Write write) {
        if (phase == Phase.STAGE && !limits.pressure.diskSpace().admits(write.use())) {
            phase = Phase.DISCARD;
        }
        if (phase == Phase.APPLY && unapplied.isEmpty()) {
            isSuspended = true;
            read(SystemKeys.ofPart(staged.first()), new RequestView(leader), part -> {
                unapplied.add(part.orElseThrow().value().bytes());
                resume();
            });
            return;
        }
        openEntry.close();
        log(
                switch (phase) {
                    case STAGE -> stage(write.parts());
                    case APPLY -> apply();
                    case DISCARD -> discard();
                });
    }

    /** Logs the next part before the decision, or else the decision; returns the progress. */
    private StagedParts stage(Parts parts) {
        if (!parts.freshPages().isEmpty()) {
            addChanges(parts.freshPages().removeFirst());
            return new StagedParts(false, 0, 0, parts.freshIds());
        }
        if (unapplied.isEmpty()) {
            unapplied.add(parts.others().removeFirst());
        }
        if (parts.others().isEmpty()) {
            phase = Phase.APPLY;
            addChanges(unapplied.removeFirst());
            return new StagedParts(true, 0, staged.end());
        }
        unapplied.add(parts.others().removeFirst());
        openEntry.putSystem(SystemKeys.ofPart(staged.end()), unapplied.getLast(), Record.NEVER);
        return new StagedParts(
                !context.rules.enforces(Rule.DECISION_FOLLOWS_STAGING), 0, staged.end() + 1, staged.freshIds());
    }

    private StagedParts apply() {
        addChanges(unapplied.removeFirst());
        return removePart();
    }

    private StagedParts discard() {
        if (context.rules.enforces(Rule.DISCARD_DROPS_FRESH_PAGES)) {
            staged.freshIds().forEach(openEntry::dropPages);
        }
        return staged.first() < staged.end() ? removePart() : StagedParts.NONE;
    }

    private StagedParts removePart() {
        openEntry.add(new Change.Expire(Space.SYSTEM, SystemKeys.ofPart(staged.first())));
        return new StagedParts(phase == Phase.APPLY, staged.first() + 1, staged.end());
    }

    private void addChanges(Bytes part) {
        for (Change change : EntryCodecV1.decodeChanges(part)) {
            switch (change) {
                case Change.Put(Bytes key, Record record) ->
                    openEntry.add(new Change.Put(
                            key,
                            Record.of(
                                    record.value(),
                                    openEntry.revision(),
                                    openEntry.logTimeMillis(),
                                    record.expiresMillis())));
                case Change.PutPage(Bytes key, Record page) ->
                    openEntry.mergePage(key, page.value().bytes());
                case Change.PutSystem(Bytes id, Record retry) ->
                    openEntry.putSystem(
                            id,
                            retry.value().bytes(),
                            openEntry.logTimeMillis() + context.settings.idempotencyMillis());
                default -> openEntry.add(change);
            }
        }
    }

    /** Ends the entry with the progress. If nothing is left, the write ends once the entry is applied. */
    private void log(StagedParts progress) {
        if (!progress.isEmpty() && !progress.equals(staged)) {
            openEntry.putSystem(SystemKeys.STAGED, progress.encode(), Record.NEVER);
        } else if (progress.isEmpty() && !staged.isEmpty()) {
            openEntry.add(new Change.Expire(Space.SYSTEM, SystemKeys.STAGED));
        }
        long before = replica.log.last().index();
        openEntry.close();
        long index = openEntry.lastAssignedIndex();
        long bytes = replica.log.bytesAfter(before);
        staged = progress;
        isSuspended = progress.isEmpty();
        inFlightBytes += bytes;
        lastEntryBytes = bytes;
        progressed();
        leader.commits().await(index, () -> {
            inFlightBytes -= bytes;
            progressed();
            if (progress.isEmpty()) {
                end(phase == Phase.APPLY ? index : 0);
            }
        });
    }

    private void progressed() {
        progressNanos = context.nanos();
        context.wakeBy(progressNanos);
    }

    private void resume() {
        isSuspended = false;
        context.wakeBy(context.nanos());
    }

    private void end(long index) {
        phase = Phase.STAGE;
        staged = StagedParts.NONE;
        unapplied.clear();
        resume();
        writes.remove().ended().accept(index);
    }

    /** Reads one system record at a time, and tries again until the term ends. */
    public void read(Bytes id, RequestView view, Consumer<Optional<Record>> then) {
        Optional<Record> found = view.read(Space.SYSTEM, id);
        if (view.hasMisses()) {
            view.load(() -> read(id, view, then), () -> {
                reload = () -> read(id, new RequestView(leader), then);
                reloadNanos = context.nanos() + RELOAD_NANOS;
                context.wakeBy(reloadNanos);
            });
        } else if (!leader.term().hasEnded()) {
            then.accept(found);
        }
    }

    @Override
    public void stepDown() {
        writes.clear();
        unapplied.clear();
        reload = null;
    }
}
