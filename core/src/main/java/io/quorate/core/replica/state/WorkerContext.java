package io.quorate.core.replica.state;

import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.Now;
import io.quorate.core.cluster.SteadyClock;
import io.quorate.core.log.LogRecord;
import io.quorate.core.replica.rules.Rules;
import io.quorate.core.replica.rules.WorkerSettings;
import io.quorate.core.replica.table.EntrySizes;
import io.quorate.core.wire.ByteWriter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** What the replicas of one worker share: its identity, the time of the input being handled, and the effects so far. */
public final class WorkerContext {
    /**
     * How many replicas at once may have more than the usual entries kept for them, because they are sent a snapshot or
     * lag.
     */
    private static final int MAX_TRANSFERS = 4;

    /** However many replicas there are, each keeps this part of the usual entries as long as there is memory. */
    private static final int MIN_RETAINED_DIVISOR = 4;

    /** Writes records and is told when they are durable. */
    interface DurabilityListener {
        /** Notes that everything up to this sequence number is durable; returns whether that is news. */
        boolean recordDurable(long sequence);

        /** Acts on it; called once every user of the disk has noted it. */
        void durable();
    }

    /** What the worker still accepts, given the memory that is left. */
    public enum MemoryHeadroom {
        /** The worker accepts everything. */
        ENOUGH,
        /** The worker accepts entries of other leaders, but no client writes. */
        LITTLE,
        /** The worker accepts neither. */
        NONE
    }

    /**
     * How a comparison ended: both sides were equal, or the replica took over the leader's state, of that many bytes.
     */
    public record Compared(int partition, long comparison, boolean repaired, long bytes) {}

    private record PendingRecord(long sequence, long bytes, DurabilityListener listener) {}

    public final Member self;
    public final long incarnation;
    public final WorkerSettings settings;
    public final Rules rules;
    /** Encodes what is kept encoded, one thing at a time. */
    final ByteWriter writer = new ByteWriter();

    /** Partitions that the controller should hear of with the next heartbeat. */
    public final BitSet changed = new BitSet();
    /** Partitions that only appended and applied more entries; the controller hears of them once in a while. */
    public final BitSet progressed = new BitSet();
    /**
     * Partitions whose leader has waited for its quorum. Those that no longer wait are removed when this is looked at.
     */
    public final BitSet waiting = new BitSet();
    /** Whether a replica was deleted since the last full report. */
    public boolean fullReportDue;

    /**
     * Whether a controller has registered this start. Until then the disk may be an old copy, so the worker obeys no
     * order, answers no leader and adds nothing to its log.
     */
    public boolean registered;

    /** Up to where a backup has the partitions, as far as that is known; null while none runs. */
    public @Nullable Map<Integer, LogPosition> backedUp;

    private List<Effect> effects = new ArrayList<>();
    private BitSet touched = new BitSet();
    private final Deque<PendingRecord> pendingRecords = new ArrayDeque<>();
    private long lastSequence;
    private long durableSequence;
    private long writtenBytes;
    private long backlogBytes;
    private Now now = new Now(0, 0);
    private long lastLoad;
    private long lastTransfer;
    private long transferBytes;
    private long retainedBytes;
    private boolean diskLow;
    private boolean logFull;
    private MemoryHeadroom headroom = MemoryHeadroom.ENOUGH;
    private int level = FeatureLevel.FIRST;
    private final SteadyClock steady = new SteadyClock();
    private long installs;
    private final List<Compared> comparisons = new ArrayList<>();
    private long requestCount;
    private long wakeAtNanos = Long.MAX_VALUE;

    public WorkerContext(Member self, long incarnation, WorkerSettings settings, Rules rules, long lastSequence) {
        this.self = self;
        this.incarnation = incarnation;
        this.settings = settings;
        this.rules = rules;
        this.lastSequence = lastSequence;
        this.durableSequence = lastSequence;
        this.retainedBytes = settings.retainedBytes();
    }

    /** Notes that the partition is led here and has something to send at the end of the turn. */
    public void touch(int partition) {
        touched.set(partition);
    }

    public IntStream takeTouched() {
        BitSet taken = touched;
        touched = new BitSet();
        return taken.stream();
    }

    public void at(Now time) {
        now = time;
        if (steady.read(time) != 0) {
            // Leaders log their new clock offsets at the next tick.
            wakeBy(time.monotonicNanos());
        }
    }

    /** The time by the worker's {@link SteadyClock}, in milliseconds. */
    long steadyMillis() {
        return now.wallMillis() - steady.steppedMillis();
    }

    public Now now() {
        return now;
    }

    public long nanos() {
        return now.monotonicNanos();
    }

    /** The cluster's feature level as last reported by a controller. Nothing of a higher level may be written. */
    public int level() {
        return level;
    }

    /** Records the cluster's feature level, which never decreases. */
    public void level(int reported) {
        if (reported > level) {
            level = reported;
            // A leader may have a clock offset that it was not allowed to log.
            wakeBy(nanos());
        }
    }

    public void emit(Effect effect) {
        effects.add(effect);
    }

    public List<Effect> drain() {
        List<Effect> drained = effects;
        effects = new ArrayList<>();
        return drained;
    }

    /** Writes the record, and tells its user when it is durable. */
    long persist(LogRecord record, DurabilityListener listener) {
        long writtenBefore = writtenBytes;
        long sequence = persist(record);
        long bytes = writtenBytes - writtenBefore;
        pendingRecords.addLast(new PendingRecord(sequence, bytes, listener));
        backlogBytes += bytes;
        return sequence;
    }

    public long persist(LogRecord record) {
        lastSequence++;
        writtenBytes += EntrySizes.of(record);
        emit(new Effect.Persist(lastSequence, record));
        return lastSequence;
    }

    /** Estimate of the bytes of all records written since the start. */
    public long writtenBytes() {
        return writtenBytes;
    }

    public long lastSequence() {
        return lastSequence;
    }

    public long durableSequence() {
        return durableSequence;
    }

    public void durable(long sequence) {
        durableSequence = Math.max(durableSequence, sequence);
        List<DurabilityListener> toNotify = new ArrayList<>();
        while (!pendingRecords.isEmpty() && pendingRecords.getFirst().sequence() <= sequence) {
            PendingRecord pending = pendingRecords.removeFirst();
            backlogBytes -= pending.bytes();
            if (pending.listener().recordDurable(sequence)) {
                toNotify.add(pending.listener());
            }
        }
        toNotify.forEach(DurabilityListener::durable);
    }

    long nextLoad() {
        return ++lastLoad;
    }

    public long nextTransfer() {
        return ++lastTransfer;
    }

    public void disk(boolean low, boolean full) {
        diskLow = low;
        logFull = full;
    }

    /** Whether the disk has so little space left that no client may add data. */
    public boolean diskIsLow() {
        return diskLow;
    }

    /** Whether the shared log is too long, or too much waits for the disk, to take client writes. */
    public boolean logIsFull() {
        return logFull || backlogBytes > 2 * settings.maxBacklogBytes();
    }

    /** Whether so much waits for the disk that only what cannot be sent again should be written. */
    public boolean diskIsBehind() {
        return backlogBytes > settings.maxBacklogBytes();
    }

    public void headroom(MemoryHeadroom left) {
        headroom = left;
    }

    /** Whether client writes would need the memory that is reserved for other leaders' entries. */
    public boolean memoryIsShort() {
        return headroom != MemoryHeadroom.ENOUGH;
    }

    /**
     * Whether entries of other leaders are ignored, to be sent again later: the disk is behind, or memory is used up.
     */
    public boolean dropsAppends() {
        return diskIsBehind() || headroom == MemoryHeadroom.NONE;
    }

    /** How many snapshots this worker has begun to install. */
    public long installs() {
        return installs;
    }

    public void countInstall() {
        installs++;
    }

    /** Notes that a comparison that this worker asked for has ended. */
    public void compared(Compared comparison) {
        comparisons.add(comparison);
    }

    public List<Compared> takeComparisons() {
        List<Compared> taken = List.copyOf(comparisons);
        comparisons.clear();
        return taken;
    }

    /** How many bytes of applied entries each replica keeps that all others have, for watches and for its successor. */
    public long retainedBytes() {
        return retainedBytes;
    }

    /** Notes how many replicas there are: they share half of the memory for entries. */
    public void replicas(int count) {
        long share = settings.transferBytes() / 2 / Math.max(1, count);
        retainedBytes = Math.clamp(share, settings.retainedBytes() / MIN_RETAINED_DIVISOR, settings.retainedBytes());
    }

    /**
     * Reserves memory for the entries that are kept for a replica that is sent a snapshot or lags. Returns the bytes
     * wanted, or fewer if others have them, but at least an equal share; 0 if no share is left.
     */
    public long startTransfer(long wantedBytes) {
        long share = settings.transferBytes() / MAX_TRANSFERS;
        long left = settings.transferBytes() - transferBytes;
        long granted = left < share ? 0 : Math.min(left, Math.max(share, wantedBytes));
        transferBytes += granted;
        return granted;
    }

    public void endTransfer(long grantedBytes) {
        transferBytes -= grantedBytes;
    }

    /** Counts a client's request. */
    public void countRequest() {
        requestCount++;
    }

    public long requestCount() {
        return requestCount;
    }

    /** Asks for a tick at that time at the latest. */
    public void wakeBy(long nanos) {
        wakeAtNanos = Math.min(wakeAtNanos, nanos);
    }

    public long wakeAtNanos() {
        return wakeAtNanos;
    }

    public void clearWakeUp() {
        wakeAtNanos = Long.MAX_VALUE;
    }
}
