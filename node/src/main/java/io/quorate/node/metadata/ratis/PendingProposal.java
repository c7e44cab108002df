package io.quorate.node.metadata.ratis;

import io.quorate.api.Bytes;
import io.quorate.core.controller.MetadataLog.ProposalOutcome;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * A proposed command whose outcome has not been reported yet.
 *
 * @param mayBeInLog set just before the append; from then on, a failure leaves the outcome unknown
 */
record PendingProposal(long callId, Bytes command, Consumer<ProposalOutcome> callback, AtomicBoolean mayBeInLog) {}
