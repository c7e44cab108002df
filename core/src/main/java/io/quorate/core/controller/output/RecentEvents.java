package io.quorate.core.controller.output;

import io.quorate.core.cluster.Configuration;
import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.Now;
import io.quorate.core.controller.liveness.ClockEvents;
import io.quorate.core.controller.liveness.Workers;
import io.quorate.core.controller.output.ControllerEffect.Log;
import io.quorate.core.controller.state.ClusterState;
import io.quorate.core.controller.state.MetadataBatch;
import io.quorate.core.controller.state.PartitionState;
import io.quorate.core.controller.state.StateChanges;
import io.quorate.core.port.ClusterEvent;
import io.quorate.core.port.ClusterEvent.Kind;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The last {@link ClusterEvent#MAX_RETAINED} events since this controller became active. Changes to many partitions for
 * one reason are merged, so that a large failover does not evict its own cause.
 */
public final class RecentEvents {
    private static final long MERGE_WINDOW_MILLIS = 10_000;

    private record Subject(Kind kind, String who, String what, String why) {}

    private record MergedEvent(Subject subject, Now since, BitSet partitions) {}

    private final ClusterState state;
    private final ClockEvents clocks;
    private final Deque<MergedEvent> ring = new ArrayDeque<>();
    /** The events that may absorb further partitions: those since the last worker event. */
    private final Map<Subject, MergedEvent> mergeable = new LinkedHashMap<>();

    private final Map<Integer, PartitionState> before;
    private final Map<Integer, String> termReasons = new LinkedHashMap<>();
    private final Map<Integer, String> moveReasons = new LinkedHashMap<>();

    public RecentEvents(String controller, ClusterState state, Now now) {
        this.state = state;
        this.clocks = new ClockEvents(controller, now);
        this.before = new LinkedHashMap<>(state.partitions());
        add(new Subject(Kind.ACTIVE, controller, "controller " + controller + " is active", ""), now);
    }

    /** Returns the events, oldest first. */
    public List<ClusterEvent> all() {
        return ring.stream().map(RecentEvents::event).toList();
    }

    private static ClusterEvent event(MergedEvent merged) {
        Subject subject = merged.subject();
        int count = merged.partitions().cardinality();
        String where = switch (count) {
            case 0 -> "";
            case 1 -> " in partition " + merged.partitions().nextSetBit(0);
            default -> " in " + count + " partitions";
        };
        return new ClusterEvent(
                merged.since().wallMillis(),
                subject.kind(),
                subject.who(),
                count,
                subject.what() + where,
                subject.why());
    }

    /** Records a worker event, and returns its log line. */
    public Log workerEvent(String worker, Kind kind, String why, Now now) {
        return workerEvent(
                worker, kind, kind == Kind.BACK ? "up again" : kind.name().toLowerCase(Locale.ROOT), why, now);
    }

    /** These have no kinds of their own, because programs rely on the released set. */
    public Log degradedEvent(String worker, Optional<String> cause, Now now) {
        return cause.isPresent()
                ? workerEvent(worker, Kind.SUSPECTED, "degraded", cause.get(), now)
                : workerEvent(worker, Kind.BACK, "no longer degraded", "", now);
    }

    /** Records that a controller has joined or left the group, with the kinds that a worker has for that. */
    public Log voteEvent(String controller, String name, boolean votes, Now now) {
        String what = name + (votes ? " has a vote" : " no longer has a vote");
        add(new Subject(votes ? Kind.REGISTERED : Kind.FORGOTTEN, controller, what, ""), now);
        return new Log(Log.Severity.INFO, what);
    }

    private Log workerEvent(String worker, Kind kind, String condition, String why, Now now) {
        String what = "worker " + worker + " is " + condition;
        mergeable.clear();
        add(new Subject(kind, worker, what, why), now);
        return why.isEmpty() ? new Log(Log.Severity.INFO, what) : new Log(Log.Severity.WARNING, what + ": " + why);
    }

    /** Reports a step of this controller's clock, and workers whose clocks differ from it. */
    public void checkClocks(Workers workers, Now now, Consumer<ControllerEffect> effects) {
        for (ClusterEvent event : clocks.check(workers.all(), now)) {
            add(new Subject(event.kind(), event.who(), event.what(), event.why()), now);
            effects.accept(new Log(Log.Severity.WARNING, event.what() + ": " + event.why()));
        }
    }

    /** Stores the reasons of proposed changes, which become events only if they are committed. */
    public void proposed(MetadataBatch batch) {
        termReasons.putAll(batch.termReasons);
        moveReasons.putAll(batch.moveReasons);
    }

    public void applied(StateChanges changes, Workers workers, Now now) {
        state.partitions(changes.partitions()).forEach(next -> {
            PartitionState previous = before.put(next.partition(), next);
            if (previous != null) {
                compare(previous, next, workers, now);
            }
        });
    }

    private void compare(PartitionState previous, PartitionState next, Workers workers, Now now) {
        int number = next.partition();
        String why = termReasons.getOrDefault(number, "");
        if (next.term() > previous.term()) {
            merge(new Subject(Kind.ELECTION, "", "a leader election starts", why), number, now);
        }
        if (previous.elected().isEmpty() && next.elected().isPresent()) {
            String leader = next.elected().get().leader().worker();
            merge(new Subject(Kind.ELECTED, leader, leader + " is elected", why), number, now);
        }
        Configuration from = previous.effectiveConfiguration();
        Configuration to = next.effectiveConfiguration();
        String successors = to.without(from).stream().map(Member::worker).collect(Collectors.joining(" and "));
        from.without(to).forEach(removed -> {
            String what = removed.worker()
                    + (successors.isEmpty() ? " no longer holds a replica" : " is replaced by " + successors);
            merge(
                    new Subject(Kind.REPLACED, removed.worker(), what, replacementReason(removed, workers, number)),
                    number,
                    now);
        });
    }

    private String replacementReason(Member removed, Workers workers, int partition) {
        if (workers.lost(removed)) {
            return removed.worker() + (workers.hasCurrentDisk(removed) ? " is down" : " has a new disk");
        }
        return workers.drained(removed) ? removed.worker() + " is drained" : moveReasons.getOrDefault(partition, "");
    }

    private void merge(Subject subject, int partition, Now now) {
        MergedEvent merged = mergeable.get(subject);
        if (merged == null
                || merged.partitions().get(partition)
                || now.hasElapsed(merged.since().monotonicNanos(), MERGE_WINDOW_MILLIS)) {
            merged = add(subject, now);
            mergeable.put(subject, merged);
        }
        merged.partitions().set(partition);
    }

    private MergedEvent add(Subject subject, Now now) {
        if (ring.size() == ClusterEvent.MAX_RETAINED) {
            MergedEvent oldest = ring.removeFirst();
            mergeable.remove(oldest.subject(), oldest);
        }
        MergedEvent merged = new MergedEvent(subject, now, new BitSet());
        ring.addLast(merged);
        return merged;
    }
}
