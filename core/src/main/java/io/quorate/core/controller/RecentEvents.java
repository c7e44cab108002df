package io.quorate.core.controller;

import io.quorate.core.cluster.Configuration;
import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.Now;
import io.quorate.core.controller.ControllerEffect.Note;
import io.quorate.core.controller.liveness.ClockEvents;
import io.quorate.core.controller.liveness.Workers;
import io.quorate.core.controller.state.Changes;
import io.quorate.core.controller.state.ClusterState;
import io.quorate.core.controller.state.DecisionBatch;
import io.quorate.core.controller.state.PartitionState;
import io.quorate.core.port.ClusterEvent;
import io.quorate.core.port.ClusterEvent.Kind;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The last {@link ClusterEvent#MOST_KEPT} events since a controller became active. What happens to many partitions for one
 * reason is one event, so that a fail-over of thousands does not push its own cause out.
 */
final class RecentEvents {
    private static final long TOGETHER_MILLIS = 10_000;

    private record Subject(Kind kind, String who, String what, String why) {}

    private record Kept(Subject subject, Now since, BitSet partitions) {}

    private final ClusterState state;
    private final ClockEvents clocks;
    private final Deque<Kept> ring = new ArrayDeque<>();
    /** The events that further partitions may join: those since the last news of a process. */
    private final Map<Subject, Kept> open = new LinkedHashMap<>();

    private final Map<Integer, PartitionState> before;
    private final Map<Integer, String> termReasons = new LinkedHashMap<>();
    private final Map<Integer, String> moveReasons = new LinkedHashMap<>();

    RecentEvents(String controller, ClusterState state, Now now) {
        this.state = state;
        this.clocks = new ClockEvents(controller, now);
        this.before = new LinkedHashMap<>(state.partitions());
        add(new Subject(Kind.ACTIVE, controller, "controller " + controller + " is active", ""), now);
    }

    /** The oldest first. */
    List<ClusterEvent> all() {
        return ring.stream().map(RecentEvents::event).toList();
    }

    private static ClusterEvent event(Kept kept) {
        Subject subject = kept.subject();
        int count = kept.partitions().cardinality();
        String where = switch (count) {
            case 0 -> "";
            case 1 -> " in partition " + kept.partitions().nextSetBit(0);
            default -> " in " + count + " partitions";
        };
        return new ClusterEvent(
                kept.since().wallMillis(), subject.kind(), subject.who(), count, subject.what() + where, subject.why());
    }

    /** Keeps news of a worker, and returns its line for the log. */
    Note of(String worker, Kind kind, String why, Now now) {
        String what = "worker " + worker + " is "
                + (kind == Kind.BACK ? "heard again" : kind.name().toLowerCase(Locale.ROOT));
        open.clear();
        add(new Subject(kind, worker, what, why), now);
        return why.isEmpty() ? new Note(Note.Weight.INFO, what) : new Note(Note.Weight.WARNING, what + ": " + why);
    }

    /** Reports a step of this controller's clock, and workers whose clocks differ from it. */
    void checkClocks(Workers workers, Now now, Consumer<ControllerEffect> effects) {
        for (ClusterEvent event : clocks.check(workers.all(), now)) {
            add(new Subject(event.kind(), event.who(), event.what(), event.why()), now);
            effects.accept(new Note(Note.Weight.WARNING, event.what() + ": " + event.why()));
        }
    }

    /** Keeps the reasons of decisions, which become events only if they are committed. */
    void proposed(DecisionBatch batch) {
        termReasons.putAll(batch.termReasons());
        moveReasons.putAll(batch.moveReasons());
    }

    void applied(Changes changes, Workers workers, Now now) {
        changes.partitions().stream()
                .forEach(number -> state.partition(number).ifPresent(next -> {
                    PartitionState was = before.put(number, next);
                    if (was != null) {
                        compare(was, next, workers, now);
                    }
                }));
    }

    private void compare(PartitionState was, PartitionState next, Workers workers, Now now) {
        int number = next.partition();
        String why = termReasons.getOrDefault(number, "");
        if (next.term() > was.term()) {
            join(new Subject(Kind.ELECTION, "", "an election begins", why), number, now);
        }
        if (was.elected().isEmpty() && next.elected().isPresent()) {
            String leader = next.elected().get().leader().worker();
            join(new Subject(Kind.ELECTED, leader, leader + " is elected", why), number, now);
        }
        String heirs = onlyIn(next.inForce(), was.inForce()).map(Member::worker).collect(Collectors.joining(" and "));
        onlyIn(was.inForce(), next.inForce()).forEach(gone -> {
            String what = gone.worker() + (heirs.isEmpty() ? " gives up its replica" : " is replaced by " + heirs);
            join(new Subject(Kind.REPLACED, gone.worker(), what, whyReplaced(gone, workers, number)), number, now);
        });
    }

    private static Stream<Member> onlyIn(Configuration one, Configuration other) {
        return one.members().stream().filter(member -> !other.contains(member));
    }

    private String whyReplaced(Member gone, Workers workers, int partition) {
        if (workers.lost(gone)) {
            return gone.worker() + (workers.onItsDisk(gone) ? " is down" : " has another disk");
        }
        return workers.drained(gone) ? gone.worker() + " is drained" : moveReasons.getOrDefault(partition, "");
    }

    private void join(Subject subject, int partition, Now now) {
        Kept kept = open.get(subject);
        if (kept == null
                || kept.partitions().get(partition)
                || now.isPast(kept.since().monotonicNanos(), TOGETHER_MILLIS)) {
            kept = add(subject, now);
            open.put(subject, kept);
        }
        kept.partitions().set(partition);
    }

    private Kept add(Subject subject, Now now) {
        if (ring.size() == ClusterEvent.MOST_KEPT) {
            Kept oldest = ring.removeFirst();
            open.remove(oldest.subject(), oldest);
        }
        Kept kept = new Kept(subject, now, new BitSet());
        ring.addLast(kept);
        return kept;
    }
}
