package io.quorate.core.controller;

import io.quorate.api.Limits;
import io.quorate.core.controller.output.ControllerEffect;
import io.quorate.core.controller.state.ClusterSettings;
import io.quorate.core.controller.state.ClusterState;
import io.quorate.core.controller.state.Growth;
import io.quorate.core.controller.state.MetadataBatch;
import io.quorate.core.controller.state.MetadataRecord;
import io.quorate.core.controller.state.MetadataRecord.SettingsChanged;
import io.quorate.core.port.AdminRequest;
import io.quorate.core.port.ControllerService.SettingChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Queues changes to REPLICAS and WRITE_QUORUM, and proposes them one at a time. */
final class SettingRequests {
    /** The maximum number of settings changes, and of registrations, that wait for a commit. */
    static final int MAX_WAITING = 1_024;

    private record Waiting(long requestId, SettingChange change) {}

    private final ClusterState state;
    private final List<Waiting> waiting = new ArrayList<>();
    private Optional<Waiting> proposed = Optional.empty();

    SettingRequests(ClusterState state) {
        this.state = state;
    }

    void add(long requestId, SettingChange change, Consumer<ControllerEffect> effects) {
        Optional<String> problem = waiting.size() >= MAX_WAITING
                ? Optional.of("Too many changes are pending. Try again.")
                : problem(change);
        if (problem.isPresent()) {
            effects.accept(new ControllerEffect.AdminReply(requestId, problem));
        } else {
            waiting.add(new Waiting(requestId, change));
        }
    }

    /** Adds the next effective change to the batch. Invalid changes and no-ops get their reply at once. */
    void propose(MetadataBatch batch, Consumer<ControllerEffect> effects) {
        while (!waiting.isEmpty() && proposed.isEmpty()) {
            Waiting next = waiting.removeFirst();
            Optional<String> problem = problem(next.change);
            if (problem.isPresent() || changesNothing(next.change)) {
                effects.accept(new ControllerEffect.AdminReply(next.requestId, problem));
            } else {
                proposed = Optional.of(next);
                batch.add(record(next.change));
                growthAfter(next.change).ifPresent(growth -> batch.add(new MetadataRecord.GrowthChanged(growth)));
            }
        }
    }

    /** Replies to the proposed request. */
    void proposalCompleted(boolean committed, Consumer<ControllerEffect> effects) {
        proposed.ifPresent(request -> effects.accept(new ControllerEffect.AdminReply(
                request.requestId, committed ? Optional.empty() : Optional.of(AdminRequest.UNKNOWN_OUTCOME))));
        proposed = Optional.empty();
    }

    /** Replies to all pending requests, because this controller is no longer active. */
    void deactivate(Consumer<ControllerEffect> effects) {
        proposalCompleted(false, effects);
        waiting.forEach(request -> effects.accept(new ControllerEffect.AdminReply(
                request.requestId, Optional.of("Another controller has become active. Try again."))));
        waiting.clear();
    }

    Optional<String> problem(SettingChange change) {
        if (state.settings().isEmpty()) {
            return Optional.of("The cluster has not been created yet.");
        }
        int replicas = replicas(change);
        int writeQuorum = writeQuorum(change);
        if (replicas < 1 || replicas > Limits.MAX_REPLICAS) {
            return Optional.of("REPLICAS must be between 1 and " + Limits.MAX_REPLICAS + ", not " + replicas + ".");
        }
        return ClusterSettings.isValid(replicas, writeQuorum)
                ? Optional.empty()
                : Optional.of(
                        "WRITE_QUORUM must be between 1 and REPLICAS (" + replicas + "), not " + writeQuorum + ".");
    }

    SettingsChanged record(SettingChange change) {
        return new SettingsChanged(replicas(change), writeQuorum(change));
    }

    /** Present if the change ends the growth of a setting, as choosing its current value does too. */
    private Optional<Growth> growthAfter(SettingChange change) {
        return state.growth()
                .map(growth -> growth.withChosen(
                        change.replicas().isPresent(), change.writeQuorum().isPresent()))
                .filter(next -> !state.growth().equals(Optional.of(next)));
    }

    private boolean changesNothing(SettingChange change) {
        ClusterSettings settings = settings();
        return growthAfter(change).isEmpty()
                && replicas(change) == settings.replicas()
                && settings.writeQuorum().equals(Optional.of(writeQuorum(change)));
    }

    private int replicas(SettingChange change) {
        return change.replicas().orElse(settings().replicas());
    }

    private int writeQuorum(SettingChange change) {
        return change.writeQuorum().orElse(settings().effectiveWriteQuorum());
    }

    private ClusterSettings settings() {
        return state.settings().orElseThrow();
    }
}
