package io.quorate.core.replica.context;

import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.Now;
import io.quorate.core.pacing.Pressure;
import io.quorate.core.port.SearchEngine;
import io.quorate.core.redis.CommandEngine;
import io.quorate.core.redis.RedisEnvironment;
import io.quorate.core.replica.rules.Rules;
import io.quorate.core.replica.rules.WorkerSettings;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/** The {@link WorkerContext} as its one writer sees it, which records the inputs and takes the outputs. */
public final class MutableContext extends WorkerContext {
    public MutableContext(Member self, long incarnation, WorkerSettings settings, Rules rules, CommandEngine commands) {
        super(self, incarnation, settings, rules, commands);
    }

    public void at(Now time) {
        now = time;
        if (steady.read(time) != 0) {
            // Leaders log their new clock offsets at the next tick.
            wakeBy(time.monotonicNanos());
        }
    }

    /** Records the cluster's feature level, which never decreases. */
    public void level(int reported) {
        if (reported > level) {
            level = reported;
            // Work that depends on the level starts at the next tick.
            wakeBy(nanos());
        }
    }

    public void map(ClusterMap latest) {
        map = latest;
        if (partitioning.isEmpty() && latest.partitions() > 0) {
            partitioning = Optional.of(latest.partitioning());
        }
    }

    public void attach(RedisEnvironment environment) {
        redis = environment;
    }

    public void attach(SearchEngine engine) {
        search = Optional.of(engine);
    }

    public void pressure(Pressure current) {
        pressure = current;
    }

    public void markRegistered() {
        isRegistered = true;
    }

    public void backedUp(@Nullable Map<Integer, LogPosition> covered) {
        backedUp = covered;
    }

    public List<Effect> drain() {
        List<Effect> drained = new ArrayList<>(effects);
        effects.clear();
        return drained;
    }

    /** Passes the touched partitions to an action, which may touch them again. */
    public void takeTouched(IntConsumer action) {
        if (touched.isEmpty()) {
            return;
        }
        BitSet taken = touched;
        touched = new BitSet();
        for (int partition = taken.nextSetBit(0); partition >= 0; partition = taken.nextSetBit(partition + 1)) {
            action.accept(partition);
        }
    }

    public long wakeAtNanos() {
        return Math.min(wakeAtNanos, touchAtNanos);
    }

    /** Touches the partitions that are due. Returns whether the timers must run, and be set again. */
    public boolean wakeUp() {
        if (touchAtNanos <= nanos()) {
            touched.or(touchedLater);
            touchedLater.clear();
            touchAtNanos = Long.MAX_VALUE;
            if (nanos() < wakeAtNanos) {
                return false;
            }
        }
        wakeAtNanos = Long.MAX_VALUE;
        return true;
    }
}
