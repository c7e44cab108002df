package io.quorate.core.controller.liveness;

import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.Now;
import io.quorate.core.cluster.Watermark;
import io.quorate.core.controller.state.ClusterState;
import io.quorate.core.controller.state.MetadataBatch;
import io.quorate.core.controller.state.MetadataRecord.WatermarksRaised;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The highest watermark that each disk has reported. It takes effect as soon as the active controller receives it, and
 * is written to the metadata log soon afterwards, so that it survives a failover or a restart of the controllers.
 */
public final class Watermarks {
    /** Under continuous writes, the interval between two commands that record sequence numbers. */
    static final long PERSIST_INTERVAL_MILLIS = 1_000;

    private final ClusterState state;

    /** Reported watermarks that are higher than those in the metadata log. */
    private final SortedMap<Member, Watermark> pending = new TreeMap<>();

    private OptionalLong persistedNanos = OptionalLong.empty();
    private boolean startConfirmed;

    public Watermarks(ClusterState state) {
        this.state = state;
    }

    /** The disk's highest known watermark. */
    Watermark of(Member member) {
        return state.watermarkOf(member).max(pending.getOrDefault(member, Watermark.NONE));
    }

    /** Records a registered worker's watermark; returns whether it newly confirms an incarnation. */
    public boolean reported(Member member, Watermark watermark) {
        Watermark known = of(member);
        if (known.isBehind(watermark)) {
            pending.put(member, known.max(watermark));
        }
        boolean confirmed = watermark.confirmed() > known.confirmed();
        startConfirmed |= confirmed;
        return confirmed;
    }

    /** Discards the pending watermark of a stale disk that a salvage accepted. */
    public void forget(Member member) {
        pending.remove(member);
    }

    /** Adds the pending watermarks to the batch if they are due. A confirmed incarnation is due at once. */
    public void propose(Now now, MetadataBatch batch) {
        boolean due = startConfirmed
                || persistedNanos.isEmpty()
                || now.hasElapsed(persistedNanos.getAsLong(), PERSIST_INTERVAL_MILLIS);
        if (!due) {
            return;
        }
        pending.entrySet().removeIf(each -> !state.watermarkOf(each.getKey()).isBehind(each.getValue()));
        if (!pending.isEmpty()) {
            batch.add(new WatermarksRaised(pending));
            persistedNanos = OptionalLong.of(now.monotonicNanos());
            startConfirmed = false;
        }
    }
}
