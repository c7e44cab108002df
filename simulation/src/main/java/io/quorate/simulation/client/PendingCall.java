package io.quorate.simulation.client;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Consistency;
import io.quorate.api.ReadRequest;
import io.quorate.api.Revision;
import io.quorate.api.WriteRequest;
import io.quorate.simulation.cluster.SimulatedWorker;
import java.util.List;
import java.util.Optional;

/**
 * An in-flight client call, with the facts that held when it started.
 *
 * @param requestId of this attempt
 * @param write empty for a read
 * @param read ignored for a write
 * @param processEpoch of the worker when it received the call
 * @param startNanos time of the first attempt
 * @param sentNanos time of this attempt
 * @param attempt starts at 1; only idempotent writes are retried
 * @param acknowledged the key's last revision acknowledged to any client
 * @param establishedTerm the highest term in which a leader of the partition had served
 * @param faultFree whether the call must succeed
 */
public record PendingCall(
        long requestId,
        Bytes key,
        int partition,
        Optional<WriteRequest> write,
        ReadRequest read,
        SimulatedWorker worker,
        long processEpoch,
        long startNanos,
        long sentNanos,
        int attempt,
        Revision acknowledged,
        long establishedTerm,
        boolean faultFree) {
    List<Command> commands() {
        return write.map(WriteRequest::commands).orElse(List.of());
    }

    boolean isAtomic() {
        return write.filter(WriteRequest::isAtomic).isPresent();
    }

    boolean isLinearizableRead() {
        return write.isEmpty() && read.consistency() == Consistency.LINEARIZABLE;
    }

    /** Whether this is a local read that accepts any staleness. */
    boolean local() {
        return read.consistency() == Consistency.LOCAL && read.minRevision().equals(Revision.NONE);
    }

    boolean isIdempotent() {
        return write.filter(WriteRequest::isRepeatable).isPresent();
    }

    PendingCall retry(long newRequestId, SimulatedWorker target, long nowNanos) {
        return new PendingCall(
                newRequestId,
                key,
                partition,
                write,
                read,
                target,
                target.processEpoch(),
                startNanos,
                nowNanos,
                attempt + 1,
                acknowledged,
                establishedTerm,
                faultFree);
    }
}
