package io.quorate.core.controller;

import io.quorate.core.access.AccessRules;
import io.quorate.core.access.Security;
import io.quorate.core.backup.BackupState;
import io.quorate.core.cluster.Now;
import io.quorate.core.cluster.RedisConfig;
import io.quorate.core.controller.output.ControllerEffect;
import io.quorate.core.controller.state.ClusterState;
import io.quorate.core.controller.state.MetadataBatch;
import io.quorate.core.controller.state.MetadataRecord;
import io.quorate.core.controller.state.MetadataRecord.AccessChanged;
import io.quorate.core.controller.state.MetadataRecord.BackupChanged;
import io.quorate.core.controller.state.MetadataRecord.WorkersDrained;
import io.quorate.core.port.AdminRequest;
import io.quorate.core.port.ControllerService.SettingChange;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Dispatches {@link AdminRequest}s on the active controller, and replies to each exactly once.
 *
 * <p>A request that maps directly to one metadata record needs only a case in {@link #submit} that calls {@link
 * #enqueue}. The others belong to a component that adds further records to the batch.
 */
final class AdminRequests {
    private final ClusterState state;
    private final SettingRequests settings;
    private final Upgrades upgrades;
    private final Drains drains;
    private final Salvage salvage;

    /** One pending change for each type of record that {@link #enqueue} has received. */
    private final Map<Class<?>, PendingChange> pending = new LinkedHashMap<>();

    AdminRequests(ClusterState state, SettingRequests settings, Upgrades upgrades, Drains drains, Salvage salvage) {
        this.state = state;
        this.settings = settings;
        this.upgrades = upgrades;
        this.drains = drains;
        this.salvage = salvage;
    }

    void submit(long id, AdminRequest request, Now now, Consumer<ControllerEffect> effects) {
        switch (request) {
            case AdminRequest.Configure(SettingChange change) -> settings.add(id, change, effects);
            case AdminRequest.Drain(List<String> workers, boolean leave) ->
                drains.add(id, new WorkersDrained(state.loopsOf(workers), leave), effects);
            case AdminRequest.Forget(List<String> workers) -> upgrades.forget(id, state.loopsOf(workers), effects);
            case AdminRequest.Salvage(List<String> gone) -> salvage.confirm(id, gone, now, effects);
            case AdminRequest.SetAccess(AccessRules rules) ->
                enqueue(id, new AccessChanged(rules), problem(rules), () -> rules.equals(state.access()), effects);
            case AdminRequest.SetRedis(RedisConfig config) ->
                enqueue(
                        id,
                        new MetadataRecord.RedisConfigured(config),
                        Optional.empty(),
                        () -> config.equals(state.redisConfig()),
                        effects);
            case AdminRequest.SetBackup(BackupState next) ->
                enqueue(id, new BackupChanged(next), Optional.empty(), () -> next.equals(state.backup()), effects);
        }
    }

    /** Queues a record for the next command, unless there is a problem or the cluster's feature level is too low. */
    private void enqueue(
            long id,
            MetadataRecord record,
            Optional<String> problem,
            BooleanSupplier isApplied,
            Consumer<ControllerEffect> effects) {
        pending.computeIfAbsent(record.getClass(), _ -> new PendingChange())
                .add(id, record, upgrades.levelProblem(record.level()).or(() -> problem), isApplied, effects);
    }

    private Optional<String> problem(AccessRules rules) {
        return rules.version() == state.access().version() + 1
                ? rules.problem().or(() -> missingCertificates(rules))
                : Optional.of("Another change to users or roles is in progress. Try again.");
    }

    /** Requiring security turns on mTLS between nodes, which would lock out a node without a certificate. */
    private Optional<String> missingCertificates(AccessRules rules) {
        if (rules.security() != Security.REQUIRED || state.access().security() == Security.REQUIRED) {
            return Optional.empty();
        }
        String nodes = String.join(", ", upgrades.nodesWithoutCertificate());
        return nodes.isEmpty()
                ? Optional.empty()
                : Optional.of("These nodes have no node certificate or are unreachable: " + nodes
                        + ". Start them with TLS_DIR, or remove a lost worker with 'quorate forget ID'.");
    }

    /** Adds the queued records to the batch. */
    void propose(MetadataBatch batch) {
        pending.values().forEach(change -> change.propose(batch));
    }

    void proposalCompleted(boolean committed, Consumer<ControllerEffect> effects) {
        settings.proposalCompleted(committed, effects);
        allPending().forEach(change -> change.proposalCompleted(effects));
    }

    void deactivate(Consumer<ControllerEffect> effects) {
        settings.deactivate(effects);
        allPending().forEach(change -> change.reply(effects));
    }

    private Stream<PendingChange> allPending() {
        return Stream.concat(Stream.of(upgrades.request, drains.request, salvage.request), pending.values().stream());
    }
}
