package io.quorate.simulation.recording;

import io.quorate.core.message.ClientRequest;
import io.quorate.core.message.Message;
import io.quorate.core.message.OrderAnswer;
import io.quorate.core.message.Replication;
import io.quorate.simulation.recording.WorkerScene.Copy;
import io.quorate.simulation.recording.WorkerScene.Role;
import io.quorate.simulation.recording.WorkerScene.Slot;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Says what a change means and which rule is at work. It tells only what was seen, so it stays true under a wrong rule. */
final class Narrator {
    private final Reel reel;

    Narrator(Reel reel) {
        this.reel = reel;
    }

    void changed(String worker, WorkerScene before, WorkerScene now) {
        if (before.state() != WorkerScene.State.DOWN && now.state() != WorkerScene.State.DOWN) {
            role(worker, before.copy(), now.copy());
            if (!now.copy().log().isEmpty()) {
                log(worker, before.copy(), now.copy());
            }
        }
    }

    private void role(String worker, Copy was, Copy now) {
        if (now.holdsBack() && !was.holdsBack()) {
            say(worker, "Lease", "keeps the fence waiting: a lease that it granted may still hold.");
        }
        if (now.role() == was.role()) {
            return;
        }
        switch (now.role()) {
            case ELECTED -> say(worker, "Establish", "leads term " + now.term() + ". Its first entry is a barrier.");
            case LEADER -> say(worker, "Establish", "serves clients in term " + now.term() + ".");
            case LEARNER -> say(worker, "Learn", "becomes a learner: it gets a copy, but does not count yet.");
            case SPARE -> {
                if (!reel.cluster().members().contains(worker)) {
                    say(worker, "Drop", "drops its replica, which is no longer needed.");
                }
            }
            case FOLLOWER, REPLICA -> {
                if (was.leads()) {
                    say(worker, "Fence", "hears of a newer term and stops leading.");
                }
            }
        }
    }

    private void log(String worker, Copy was, Copy now) {
        for (Slot old : was.log()) {
            if (now.log().stream().anyMatch(slot -> slot.index() == old.index() && slot.term() != old.term())) {
                say(worker, "Accept", "drops " + name(old) + ": its leader has another entry there.");
            }
        }
        Slot last = now.log().getLast();
        Optional<Slot> before = was.log().stream()
                .filter(slot -> slot.index() == last.index() && slot.term() == last.term())
                .findFirst();
        if (now.role() == Role.LEADER && before.isEmpty()) {
            say(worker, "Append", "appends " + name(last) + " to its log and sends it to the followers.");
        } else if (was.role() == Role.LEADER
                && now.leads()
                && last.committed()
                && before.filter(Slot::committed).isEmpty()) {
            say(
                    worker,
                    "Commit",
                    "commits %s: %d of %d have acknowledged it."
                            .formatted(
                                    name(last),
                                    now.acks(),
                                    reel.cluster().members().size()));
        } else if (!now.leads() && last.onDisk() && before.filter(Slot::onDisk).isEmpty()) {
            say(worker, "Acknowledge", "has " + name(last) + " on its disk.");
        }
    }

    private static String name(Slot slot) {
        return "#" + slot.index() + " (" + slot.text() + ")";
    }

    /** @param reason for the present term, in words that follow a colon; empty if it is not known */
    void changed(ClusterScene was, ClusterScene now, String reason) {
        added(was.suspected(), now.suspected()).forEach(worker -> decides("", "suspects that " + worker + " is gone."));
        added(was.down(), now.down())
                .forEach(worker -> decides("", "has not heard from " + worker + " for over 6 s, and calls it down."));
        if (now.term() > was.term()) {
            decides(
                    "Fence",
                    "starts term " + now.term() + " and fences the replicas"
                            + (reason.isEmpty() ? "." : ": " + reason + "."));
        }
        if (!now.leader().isEmpty() && was.leader().isEmpty()) {
            decides(
                    "Elect",
                    "elects %s for term %d: of those who answered, nobody's log is ahead."
                            .formatted(now.leader(), now.term()));
        }
    }

    private static Stream<String> added(List<String> was, List<String> now) {
        return now.stream().filter(each -> !was.contains(each));
    }

    /** A worker sends a message about the partition. */
    void sent(String worker, String to, Message message) {
        switch (message) {
            case Message.Forward _ ->
                say(worker, "", "passes the call on to " + to + ", which its map names as the leader.");
            case Message.ReplicationRequests all
            when all.requests().getFirst() instanceof Replication.LeaseRequest ->
                say(
                        worker,
                        "Read",
                        hasLease(worker)
                                ? "asks to renew its lease."
                                : "asks the others for a lease, to be sure that it still leads.");
            case Message.ReplicationReplies all
            when all.replies().getFirst() instanceof Replication.LeaseGranted ->
                say(worker, "Lease", "grants a lease: it will help nobody else to lead for 0.6 s.");
            case Message.ReplicationReplies all
            when all.replies().getFirst() instanceof Replication.Deposed deposed ->
                say(
                        worker,
                        "Accept",
                        "is in term " + deposed.term() + " and refuses what " + to + " sent in an older one.");
            case Message.OrderAnswers all
            when all.answers().getFirst() instanceof OrderAnswer.Fenced fenced ->
                say(
                        worker,
                        "Fence",
                        "will ignore terms before %d, and reports that its log ends at #%d."
                                .formatted(fenced.term(), fenced.last().index()));
            default -> {}
        }
    }

    /** A worker gets a request about the partition. */
    void asked(String worker, ClientRequest request) {
        if (request instanceof ClientRequest.Read
                && hasLease(worker)
                && reel.worker(worker).state() == WorkerScene.State.UP) {
            say(
                    worker,
                    "Read",
                    reel.worker(worker).copy().leaseUntil() == Film.NEVER
                            ? "reads without asking whether it still leads."
                            : "trusts its lease, and reads without waiting for anybody.");
        }
    }

    private boolean hasLease(String worker) {
        return reel.worker(worker).copy().leaseUntil() > reel.now();
    }

    private void say(String worker, String rule, String words) {
        reel.say(worker, rule, worker + " " + words);
    }

    private void decides(String rule, String words) {
        reel.say(Film.CONTROLLER, rule, "The controller " + words);
    }
}
