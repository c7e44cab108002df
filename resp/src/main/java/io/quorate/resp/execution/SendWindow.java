package io.quorate.resp.execution;

import java.util.ArrayList;
import java.util.List;

/**
 * Limits how much of one connection's pipeline is in flight, because other clients' commands wait behind it (ADR 98).
 * As in TCP Vegas, the window shrinks when replies take longer than the network and the disks explain. Confined to the
 * event loop.
 */
public final class SendWindow {
    /** The window is measured in commands, and this many bytes count as a further one. */
    private static final int BYTES_PER_UNIT = 1 << 10;

    static final int MIN_UNITS = 32;
    static final int INITIAL_UNITS = 1_024;

    /** A reply is late if it takes this much longer than the base latency, and twice as long. */
    private static final long MAX_QUEUEING_NANOS = 3_000_000;

    /** In each round trip, the window loses or gains this fraction (1/n). */
    private static final int SHRINK_DIVISOR = 2;

    private static final int GROWTH_DIVISOR = 4;

    /** After this many late replies to full windows, a base latency is measured again: the leader may have moved. */
    private static final int MAX_LATE_REPLIES = 128;

    /** The shortest recent latency of the reads or the writes of a partition. */
    private static final class BaseLatency {
        /** 0 until a small request has been answered. Until then, windows shrink, so that there will be one. */
        long nanos;

        int lateReplies;
    }

    /** What the connections of a worker have measured together. */
    public static final class BaseLatencies {
        private final List<BaseLatency> all = new ArrayList<>();

        private BaseLatency of(int partition, boolean writes) {
            int index = 2 * partition + (writes ? 1 : 0);
            while (all.size() <= index) {
                all.add(new BaseLatency());
            }
            return all.get(index);
        }
    }

    private final BaseLatencies bases;

    /** It grows only while it is full, so the limits on pending commands bound it. */
    private long limit = INITIAL_UNITS;

    private long inFlight;

    public SendWindow(BaseLatencies bases) {
        this.bases = bases;
    }

    static long units(int commands, long bytes) {
        return commands + bytes / BYTES_PER_UNIT;
    }

    long limit() {
        return limit;
    }

    boolean isFull() {
        return inFlight >= limit;
    }

    void sent(long units) {
        inFlight += units;
    }

    void answered(long units, int partition, boolean writes, long nanos) {
        BaseLatency base = bases.of(partition, writes);
        if (base.nanos == 0 ? Math.min(units, limit) <= MIN_UNITS : nanos < base.nanos) {
            base.nanos = nanos;
        }
        if (base.nanos == 0 || nanos - base.nanos > Math.max(base.nanos, MAX_QUEUEING_NANOS)) {
            if (isFull() && ++base.lateReplies == MAX_LATE_REPLIES) {
                base.lateReplies = 0;
                base.nanos = 0;
            }
            limit = Math.max(MIN_UNITS, limit - units / SHRINK_DIVISOR);
        } else if (isFull()) {
            limit += Math.ceilDiv(Math.min(units, limit), GROWTH_DIVISOR);
        }
        inFlight -= units;
    }

    /** During an outage, each small part would wait for its own timeout. */
    void failed(long units) {
        limit = Math.max(limit, INITIAL_UNITS);
        inFlight -= units;
    }
}
