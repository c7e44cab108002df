package io.quorate.core.controller;

import io.quorate.core.controller.ControllerEffect.AdminReply;
import io.quorate.core.controller.state.MetadataBatch;
import io.quorate.core.controller.state.MetadataRecord;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Something that a person wants decided, one at a time; answered when it is decided or cannot be. */
final class RequestSlot {
    private record Pending(long requestId, MetadataRecord record, BooleanSupplier holds) {}

    private Optional<Pending> pending = Optional.empty();
    private boolean proposed;

    /**
     * Takes it in, or answers what speaks against it.
     *
     * @param isApplied whether it is as was asked
     */
    void add(
            long requestId,
            MetadataRecord record,
            Optional<String> problem,
            BooleanSupplier isApplied,
            Consumer<ControllerEffect> effects) {
        Optional<String> refusal =
                pending.isPresent() ? Optional.of("another request is being decided: try again") : problem;
        if (refusal.isPresent() || isApplied.getAsBoolean()) {
            effects.accept(new AdminReply(requestId, refusal));
        } else {
            pending = Optional.of(new Pending(requestId, record, isApplied));
        }
    }

    /** What is to be decided. */
    Optional<MetadataRecord> record() {
        return pending.map(Pending::record);
    }

    void propose(MetadataBatch batch) {
        record().ifPresent(batch::add);
        proposed = pending.isPresent();
    }

    /** Answers the request if it was proposed. */
    void proposalCompleted(Consumer<ControllerEffect> effects) {
        if (proposed) {
            reply(effects);
        }
    }

    /** Answers the request by what has become of it. */
    void reply(Consumer<ControllerEffect> effects) {
        pending.ifPresent(request -> effects.accept(new AdminReply(
                request.requestId(),
                request.holds().getAsBoolean()
                        ? Optional.empty()
                        : Optional.of("it may not have been decided: look, and try again"))));
        pending = Optional.empty();
        proposed = false;
    }
}
