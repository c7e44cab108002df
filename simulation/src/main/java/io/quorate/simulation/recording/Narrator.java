package io.quorate.simulation.recording;

import io.quorate.core.message.ClientRequest;
import io.quorate.core.message.DirectiveReply;
import io.quorate.core.message.Message;
import io.quorate.core.message.Replication;
import io.quorate.simulation.recording.WorkerScene.EntryView;
import io.quorate.simulation.recording.WorkerScene.ReplicaView;
import io.quorate.simulation.recording.WorkerScene.Role;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Describes each state change and names the protocol rule behind it. It reports only what was observed, so the text
 * stays true with an injected bug.
 */
final class Narrator {
    private final RecordingBuilder recording;

    Narrator(RecordingBuilder recording) {
        this.recording = recording;
    }

    void changed(String worker, WorkerScene before, WorkerScene now) {
        if (before.state() != WorkerScene.State.DOWN && now.state() != WorkerScene.State.DOWN) {
            role(worker, before.copy(), now.copy());
            if (!now.copy().log().isEmpty()) {
                log(worker, before.copy(), now.copy());
            }
        }
    }

    private void role(String worker, ReplicaView was, ReplicaView now) {
        if (now.holdsBack() && !was.holdsBack()) {
            say(worker, "Lease", "delays its fence reply until the lease that it granted expires.");
        }
        if (now.role() == was.role()) {
            return;
        }
        switch (now.role()) {
            case ELECTED -> say(worker, "Establish", "leads term " + now.term() + ". Its first entry is a barrier.");
            case LEADER -> say(worker, "Establish", "serves clients in term " + now.term() + ".");
            case LEARNER -> say(worker, "Learn", "becomes a learner: it receives data, but cannot vote yet.");
            case SPARE -> {
                if (!recording.cluster().members().contains(worker)) {
                    say(worker, "Drop", "drops its replica, which is no longer needed.");
                }
            }
            case FOLLOWER, REPLICA -> {
                if (was.leads()) {
                    say(worker, "Fence", "learns of a newer term and steps down.");
                }
            }
        }
    }

    private void log(String worker, ReplicaView was, ReplicaView now) {
        for (EntryView old : was.log()) {
            if (now.log().stream().anyMatch(slot -> slot.index() == old.index() && slot.term() != old.term())) {
                say(worker, "Accept", "discards " + name(old) + ", which conflicts with the leader's log.");
            }
        }
        EntryView last = now.log().getLast();
        Optional<EntryView> before = was.log().stream()
                .filter(slot -> slot.index() == last.index() && slot.term() == last.term())
                .findFirst();
        if (now.role() == Role.LEADER && before.isEmpty()) {
            say(worker, "Append", "appends " + name(last) + " to its log and sends it to the followers.");
        } else if (was.role() == Role.LEADER
                && now.leads()
                && last.committed()
                && before.filter(EntryView::committed).isEmpty()) {
            say(
                    worker,
                    "Commit",
                    "commits %s: %d of %d replicas have acknowledged it."
                            .formatted(
                                    name(last),
                                    now.acks(),
                                    recording.cluster().members().size()));
        } else if (!now.leads()
                && last.onDisk()
                && before.filter(EntryView::onDisk).isEmpty()) {
            say(worker, "Acknowledge", "has " + name(last) + " on its disk.");
        }
    }

    private static String name(EntryView slot) {
        return "#" + slot.index() + " (" + slot.text() + ")";
    }

    /** @param reason why the current term started, as a clause; empty if unknown */
    void changed(ClusterScene was, ClusterScene now, String reason) {
        added(was.suspected(), now.suspected())
                .forEach(worker -> sayOfController("", "suspects that " + worker + " has failed."));
        added(was.down(), now.down())
                .forEach(worker -> sayOfController(
                        "", "has had no heartbeat from " + worker + " for over 6 s and marks it down."));
        if (now.term() > was.term()) {
            sayOfController(
                    "Fence",
                    "starts term " + now.term() + " and fences the replicas"
                            + (reason.isEmpty() ? "." : ": " + reason + "."));
        }
        if (!now.leader().isEmpty() && was.leader().isEmpty()) {
            sayOfController(
                    "Elect",
                    "elects %s for term %d: no voter has a more recent log.".formatted(now.leader(), now.term()));
        }
    }

    private static Stream<String> added(List<String> was, List<String> now) {
        return now.stream().filter(each -> !was.contains(each));
    }

    void sent(String worker, String to, Message message) {
        switch (message) {
            case Message.Forward _ ->
                say(worker, "", "forwards the call to " + to + ", the leader according to its partition map.");
            case Message.ReplicationRequests all
            when all.requests().getFirst() instanceof Replication.LeaseRequest ->
                say(
                        worker,
                        "Read",
                        hasLease(worker)
                                ? "requests a renewal of its lease."
                                : "requests a lease to confirm that it is still the leader.");
            case Message.ReplicationReplies all
            when all.replies().getFirst() instanceof Replication.LeaseGranted ->
                say(worker, "Lease", "grants a lease: it will not help to elect another leader for 0.6 s.");
            case Message.ReplicationReplies all
            when all.replies().getFirst() instanceof Replication.Deposed deposed ->
                say(
                        worker,
                        "Accept",
                        "is in term " + deposed.term() + " and rejects a message that " + to
                                + " sent in an older term.");
            case Message.DirectiveReplies all
            when all.replies().getFirst() instanceof DirectiveReply.Fenced fenced ->
                say(
                        worker,
                        "Fence",
                        "will ignore terms before %d, and reports that its log ends at #%d."
                                .formatted(fenced.term(), fenced.last().index()));
            default -> {}
        }
    }

    void received(String worker, ClientRequest request) {
        if (request instanceof ClientRequest.Read
                && hasLease(worker)
                && recording.worker(worker).state() == WorkerScene.State.UP) {
            say(
                    worker,
                    "Read",
                    recording.worker(worker).copy().leaseUntil() == Recording.NEVER
                            ? "serves the read without confirming its leadership."
                            : "holds a lease, so it serves the read locally.");
        }
    }

    private boolean hasLease(String worker) {
        return recording.worker(worker).copy().leaseUntil() > recording.now();
    }

    private void say(String worker, String rule, String text) {
        recording.explain(worker, rule, worker + " " + text);
    }

    private void sayOfController(String rule, String text) {
        recording.explain(Recording.CONTROLLER, rule, "The controller " + text);
    }
}
