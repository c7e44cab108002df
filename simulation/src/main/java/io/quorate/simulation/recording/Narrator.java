package io.quorate.simulation.recording;

import io.quorate.core.message.ClientRequest;
import io.quorate.core.message.DirectiveReply;
import io.quorate.core.message.ForwardedRequest;
import io.quorate.core.message.Message;
import io.quorate.core.message.Replication;
import io.quorate.core.transaction.TransactionRequest;
import io.quorate.simulation.recording.RecordedWorker.EntryView;
import io.quorate.simulation.recording.RecordedWorker.ReplicaView;
import io.quorate.simulation.recording.RecordedWorker.Role;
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

    void changed(String worker, RecordedWorker before, RecordedWorker now) {
        if (before.state() != RecordedWorker.State.DOWN && now.state() != RecordedWorker.State.DOWN) {
            role(worker, before.copy(), now.copy());
            if (!now.copy().log().isEmpty()) {
                log(worker, before.copy(), now.copy());
            }
            if (before.copy().role() == Role.LEADER
                    && before.copy().locked() != now.copy().locked()) {
                describe(worker, "", now.copy().locked() ? "has locked the key." : "has unlocked the key.");
            }
        }
    }

    private void role(String worker, ReplicaView previous, ReplicaView now) {
        if (now.holdsBack() && !previous.holdsBack()) {
            describe(worker, "Lease", "delays its fence reply until the lease that it granted expires.");
        }
        if (now.role() == previous.role()) {
            return;
        }
        switch (now.role()) {
            case ELECTED ->
                describe(worker, "Establish", "leads term " + now.term() + ". Its first entry is a barrier.");
            case LEADER -> describe(worker, "Establish", "serves clients in term " + now.term() + ".");
            case LEARNER -> describe(worker, "Learn", "becomes a learner: it receives data, but cannot vote yet.");
            case SPARE -> {
                if (!recording.cluster().members().contains(worker)) {
                    describe(worker, "Drop", "drops its replica, which is no longer needed.");
                }
            }
            case FOLLOWER, REPLICA -> {
                if (previous.leads()) {
                    describe(worker, "Fence", "learns of a newer term and steps down.");
                }
            }
        }
    }

    private void log(String worker, ReplicaView previous, ReplicaView now) {
        for (EntryView old : previous.log()) {
            if (now.log().stream().anyMatch(entry -> entry.index() == old.index() && entry.term() != old.term())) {
                describe(worker, "Accept", "discards " + name(old) + ", which conflicts with the leader's log.");
            }
        }
        EntryView last = now.log().getLast();
        Optional<EntryView> before = previous.log().stream()
                .filter(entry -> entry.index() == last.index() && entry.term() == last.term())
                .findFirst();
        if (now.role() == Role.LEADER && before.isEmpty()) {
            describe(worker, "Append", "appends " + name(last) + " to its log and sends it to the followers.");
        } else if (previous.role() == Role.LEADER
                && now.leads()
                && last.committed()
                && before.filter(EntryView::committed).isEmpty()) {
            describe(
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
            describe(worker, "Acknowledge", "has " + name(last) + " on its disk.");
        }
    }

    private static String name(EntryView entry) {
        return "#" + entry.index() + " (" + entry.text() + ")";
    }

    /** @param reason why the current term started, as a clause; empty if unknown */
    void changed(RecordedCluster previous, RecordedCluster now, String reason) {
        added(previous.suspected(), now.suspected())
                .forEach(worker -> describeController("", "suspects that " + worker + " has failed."));
        added(previous.down(), now.down())
                .forEach(worker -> describeController(
                        "", "has had no heartbeat from " + worker + " for over 6 s and marks it down."));
        if (now.term() > previous.term()) {
            describeController(
                    "Fence",
                    "starts term " + now.term() + " and fences the replicas"
                            + (reason.isEmpty() ? "." : ": " + reason + "."));
        }
        if (!now.stuck().isEmpty() && !now.stuck().equals(previous.stuck())) {
            describeController("Elect", "cannot elect a leader: " + now.stuck());
        }
        if (!now.leader().isEmpty() && previous.leader().isEmpty()) {
            describeController(
                    "Elect",
                    "elects %s for term %d: no voter has a more recent log.".formatted(now.leader(), now.term()));
        }
    }

    private static Stream<String> added(List<String> previous, List<String> now) {
        return now.stream().filter(each -> !previous.contains(each));
    }

    void sent(String worker, String to, Message message) {
        switch (message) {
            case Message.Forward(ForwardedRequest forwarded)
            when forwarded.request() instanceof ClientRequest.Step step -> step(worker, to, step.request());
            case Message.Forward _ ->
                describe(worker, "", "forwards the call to " + to + ", the leader according to its partition map.");
            case Message.ReplicationRequests all
            when all.requests().getFirst() instanceof Replication.LeaseRequest ->
                describe(
                        worker,
                        "Read",
                        hasLease(worker)
                                ? "requests a renewal of its lease."
                                : "requests a lease to confirm that it is still the leader.");
            case Message.ReplicationReplies all
            when all.replies().getFirst() instanceof Replication.LeaseGranted ->
                describe(worker, "Lease", "grants a lease: it will not help to elect another leader for 0.6 s.");
            case Message.ReplicationReplies all
            when all.replies().getFirst() instanceof Replication.Deposed deposed ->
                describe(
                        worker,
                        "Accept",
                        "is in term " + deposed.term() + " and rejects a message that " + to
                                + " sent in an older term.");
            case Message.DirectiveReplies all
            when all.replies().getFirst() instanceof DirectiveReply.Fenced fenced ->
                describe(
                        worker,
                        "Fence",
                        "will ignore terms before %d, and reports that its log ends at #%d."
                                .formatted(fenced.term(), fenced.last().index()));
            default -> {}
        }
    }

    private void step(String worker, String to, TransactionRequest request) {
        switch (request) {
            case TransactionRequest.Prepare _ ->
                describe(worker, "Prepare", "asks " + to + " to lock its key for a transaction.");
            case TransactionRequest.Commit _ ->
                describe(worker, "Resolve", "tells " + to + " that the transaction has committed.");
            case TransactionRequest.MayRelease _ ->
                describe(worker, "Abort", "asks " + to + " whether the transaction has aborted.");
            default -> {}
        }
    }

    void received(String worker, ClientRequest request) {
        RecordedWorker view = recording.worker(worker);
        if (!(request instanceof ClientRequest.Read) || view.state() != RecordedWorker.State.UP) {
            return;
        }
        if (view.copy().locked() && view.copy().leads()) {
            describe(worker, "", "holds the read back, because the key is locked.");
        } else if (hasLease(worker)) {
            describe(
                    worker,
                    "Read",
                    view.copy().leaseUntil() == Recording.NEVER
                            ? "serves the read without confirming its leadership."
                            : "holds a lease, so it serves the read locally.");
        }
    }

    private boolean hasLease(String worker) {
        return recording.worker(worker).copy().leaseUntil() > recording.now();
    }

    private void describe(String worker, String rule, String text) {
        recording.explain(worker, rule, worker + " " + text);
    }

    private void describeController(String rule, String text) {
        recording.explain(Recording.CONTROLLER, rule, "The controller " + text);
    }
}
