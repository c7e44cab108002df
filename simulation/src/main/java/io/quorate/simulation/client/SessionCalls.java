package io.quorate.simulation.client;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Outcome;
import io.quorate.api.Problem;
import io.quorate.api.Session;
import io.quorate.api.SessionSequence;
import io.quorate.api.WriteName;
import io.quorate.api.WriteRequest;
import io.quorate.core.cluster.Now;
import io.quorate.core.message.ClientReply;
import io.quorate.core.message.ClientRequest;
import io.quorate.simulation.cluster.SimulatedCluster;
import io.quorate.simulation.cluster.SimulatedWorker;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/** A client with one session per partition. It opens sessions, assigns sequence numbers and tracks completed writes. */
final class SessionCalls {
    private static final long OPENING_NANOS = 4_000 * Now.NANOS_PER_MILLI;
    private static final double ABANDON_PROBABILITY = 0.01;

    /** The sequence numbers of one partition's session. */
    private static final class Sequencer {
        final long sentNanos;
        Optional<Session> session = Optional.empty();
        long last;
        final TreeSet<Long> inFlight = new TreeSet<>();

        Sequencer(long sentNanos) {
            this.sentNanos = sentNanos;
        }
    }

    private final SimulatedCluster cluster;
    private final Map<Integer, Sequencer> current = new HashMap<>();

    SessionCalls(SimulatedCluster cluster) {
        this.cluster = cluster;
    }

    /** Opens a session for the partition if there is none, and occasionally replaces an existing one. */
    void ensureSession(SimulatedWorker worker, Bytes key, int partition, long requestId, long timeoutNanos) {
        Sequencer sequencer = current.get(partition);
        boolean waits = sequencer != null
                && (sequencer.session.isPresent() || cluster.time.nanos() - sequencer.sentNanos < OPENING_NANOS);
        if (!waits || cluster.time.chance(ABANDON_PROBABILITY)) {
            current.put(partition, new Sequencer(cluster.time.nanos()));
            cluster.requests.expect(requestId, reply -> opened(partition, ((ClientReply.Written) reply).outcome()));
            worker.request(
                    requestId, new ClientRequest.Write(WriteRequest.of(new Command.OpenSession(key))), timeoutNanos);
        }
    }

    private void opened(int partition, Outcome outcome) {
        Sequencer sequencer = current.get(partition);
        if (sequencer != null && outcome instanceof Outcome.Applied applied && sequencer.session.isEmpty()) {
            sequencer.session = Optional.of(new Session(partition, applied.revision()));
        }
    }

    /** Returns the ID of the next write, if a session is open and has a free sequence number. */
    Optional<WriteName> nextWriteId(int partition, Bytes content) {
        Sequencer sequencer = current.get(partition);
        if (sequencer == null || sequencer.session.isEmpty()) {
            return Optional.empty();
        }
        long sequence = sequencer.last + 1;
        long lowest = sequencer.inFlight.isEmpty() ? sequence : sequencer.inFlight.first();
        if (!SessionSequence.isValid(sequence, lowest)) {
            return Optional.empty();
        }
        sequencer.last = sequence;
        sequencer.inFlight.add(sequence);
        return Optional.of(SessionSequence.of(sequencer.session.get(), sequence, lowest, content));
    }

    /** Records that the client will not retry the write. */
    void onCompleted(PendingCall call, Outcome outcome) {
        call.write().flatMap(WriteRequest::name).ifPresent(name -> {
            Sequencer sequencer = current.get(call.partition());
            if (name instanceof SessionSequence sequenced
                    && sequencer != null
                    && sequencer.session.filter(sequenced.session()::equals).isPresent()) {
                sequencer.inFlight.remove(sequenced.sequence());
                if (outcome instanceof Outcome.NotApplied(Problem problem, String _)
                        && problem == Problem.SESSION_ENDED) {
                    current.remove(call.partition());
                }
            }
        });
    }
}
