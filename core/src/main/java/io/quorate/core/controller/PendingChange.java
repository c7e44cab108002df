package io.quorate.core.controller;

import io.quorate.core.controller.output.ControllerEffect;
import io.quorate.core.controller.output.ControllerEffect.AdminReply;
import io.quorate.core.controller.state.MetadataBatch;
import io.quorate.core.controller.state.MetadataRecord;
import io.quorate.core.port.AdminRequest;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Holds at most one admin request until its metadata record has been applied or has failed, and then replies. */
final class PendingChange {
    private record Pending(long requestId, MetadataRecord record, BooleanSupplier isApplied) {}

    private Optional<Pending> pending = Optional.empty();
    private boolean proposed;

    /**
     * Accepts a request, or replies at once if it has a problem or is already satisfied.
     *
     * @param isApplied whether the state satisfies the request
     */
    void add(
            long requestId,
            MetadataRecord record,
            Optional<String> problem,
            BooleanSupplier isApplied,
            Consumer<ControllerEffect> effects) {
        Optional<String> rejection =
                pending.isPresent() ? Optional.of("Another request is in progress. Try again.") : problem;
        if (rejection.isPresent() || isApplied.getAsBoolean()) {
            effects.accept(new AdminReply(requestId, rejection));
        } else {
            pending = Optional.of(new Pending(requestId, record, isApplied));
        }
    }

    /** Returns the record of the pending request. */
    Optional<MetadataRecord> record() {
        return pending.map(Pending::record);
    }

    void propose(MetadataBatch batch) {
        record().ifPresent(batch::add);
        proposed = pending.isPresent();
    }

    /** Replies if the request was part of the completed proposal. */
    void proposalCompleted(Consumer<ControllerEffect> effects) {
        if (proposed) {
            reply(effects);
        }
    }

    /** Replies to the pending request, with success if the state now satisfies it. */
    void reply(Consumer<ControllerEffect> effects) {
        pending.ifPresent(request -> effects.accept(new AdminReply(
                request.requestId(),
                request.isApplied().getAsBoolean() ? Optional.empty() : Optional.of(AdminRequest.UNKNOWN_OUTCOME))));
        pending = Optional.empty();
        proposed = false;
    }
}
