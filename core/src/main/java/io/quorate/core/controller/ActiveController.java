package io.quorate.core.controller;

import io.quorate.core.access.AccessRules;
import io.quorate.core.access.Security;
import io.quorate.core.backup.RoundId;
import io.quorate.core.cluster.Now;
import io.quorate.core.cluster.Software;
import io.quorate.core.controller.ControllerInput.LinkChanged;
import io.quorate.core.controller.MetadataLog.ProposalOutcome;
import io.quorate.core.controller.leadership.ResendBackoff;
import io.quorate.core.controller.liveness.Admission;
import io.quorate.core.controller.liveness.Admission.Verdict;
import io.quorate.core.controller.liveness.DegradedWorkers;
import io.quorate.core.controller.liveness.Link;
import io.quorate.core.controller.liveness.StaleDisks;
import io.quorate.core.controller.liveness.Watermarks;
import io.quorate.core.controller.liveness.WorkerTracker;
import io.quorate.core.controller.liveness.Workers;
import io.quorate.core.controller.output.ChangeReasonLogger;
import io.quorate.core.controller.output.ControllerEffect;
import io.quorate.core.controller.output.ControllerEffect.HeartbeatReply;
import io.quorate.core.controller.output.ControllerEffect.Log;
import io.quorate.core.controller.output.ControllerEffect.Log.Severity;
import io.quorate.core.controller.output.MapCache;
import io.quorate.core.controller.output.MapSender;
import io.quorate.core.controller.output.PauseLogger;
import io.quorate.core.controller.output.RecentEvents;
import io.quorate.core.controller.placement.Balancer;
import io.quorate.core.controller.placement.InitialPlacement;
import io.quorate.core.controller.state.ClusterState;
import io.quorate.core.controller.state.ControllerRules;
import io.quorate.core.controller.state.ControllerSettings;
import io.quorate.core.controller.state.MetadataBatch;
import io.quorate.core.controller.state.MetadataCodec;
import io.quorate.core.controller.state.MetadataCommand;
import io.quorate.core.controller.state.MetadataRecord;
import io.quorate.core.controller.state.NewCluster;
import io.quorate.core.controller.state.StateChanges;
import io.quorate.core.message.DirectiveReply;
import io.quorate.core.message.Heartbeat;
import io.quorate.core.message.HeartbeatResponse.Accepted;
import io.quorate.core.message.HeartbeatResponse.NotReady;
import io.quorate.core.port.ClusterEvent.Kind;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * The state and logic of a controller during one epoch as the active controller. It is created on election and
 * discarded on deactivation, so everything here must be recoverable from the committed {@link ClusterState} and from
 * heartbeats.
 *
 * <p>Each input first updates the volatile state: {@link Workers} tracks liveness, {@link PartitionReconciler} tracks
 * what the replicas report, and {@link AdminRequests} holds operator requests. Then {@link #flush} sends the directives
 * and the partition map that follow from the current state, and {@link #propose} lets each component add records to one
 * metadata command. The command changes the state only when it comes back committed, in {@link #applied}.
 *
 * <p>Invariants:
 * <ul>
 * <li>At most one command is in flight, and records are derived from applied state only. So no change is proposed
 *     twice, and changes that accumulate in the meantime are batched into the next command.
 * <li>Directives are derived from committed state and reports, never from a proposal, so a lost directive is simply
 *     derived again.
 * <li>A command carries its epoch, and has no effect if the log commits it in another one.
 * <li>While a salvage is required, the state may be missing committed changes. No directive or map is sent, and only
 *     registrations, settings, cancelled drains and the salvage itself are proposed.
 * <li>While a {@link LevelMigration} is pending, nothing else happens.
 * </ul>
 */
final class ActiveController {

    private final ControllerSettings settings;
    private final ClusterState state;
    private final ControllerRules rules;
    private final NewCluster newCluster;
    final long epoch;
    final Workers workers;
    final PartitionReconciler partitions;
    private final Watermarks watermarks;
    final StaleDisks staleDisks;
    private final Admission admission;
    private final PendingRegistrations registrations;
    private final ReportProcessor reports;
    private final SettingRequests settingRequests;
    final LevelMigration migration;
    private final Upgrades upgrades;
    final AdminRequests adminRequests;
    final Drains drains;
    final Salvage salvage;
    final Votes votes;
    private final GrowthPolicy growth;
    private final InitialPlacement initialPlacement;
    final Balancer balancer;
    private final MapSender mapSender;
    final RecentEvents events;
    private final ChangeReasonLogger reasonLog = new ChangeReasonLogger();
    private final PauseLogger pauseLog = new PauseLogger();
    private final ResendBackoff proposalBackoff = new ResendBackoff();

    private Optional<Long> inFlight = Optional.empty();

    /** Whether any change was applied since the command in flight was proposed. */
    private boolean tookEffect;

    private long lastCheckNanos;

    private long lastRoundNanos;

    ActiveController(
            ControllerSettings settings,
            ClusterState state,
            NewCluster newCluster,
            long epoch,
            Map<String, Link> links,
            SortedMap<String, Software> controllers,
            MapCache maps,
            ControllerRules rules,
            OptionalLong recoveredMillis,
            Now now) {
        this.settings = settings;
        this.state = state;
        this.rules = rules;
        this.newCluster = newCluster;
        this.epoch = epoch;
        this.workers = new Workers(settings, state, links, now);
        this.partitions = new PartitionReconciler(state, workers, rules, now);
        this.upgrades = new Upgrades(state, workers, controllers, rules);
        this.migration = new LevelMigration(state, controllers, settings.heartbeatTimeoutMillis());
        this.watermarks = new Watermarks(state);
        this.staleDisks = new StaleDisks(state, workers, watermarks, rules);
        this.salvage = new Salvage(
                state, workers, partitions, staleDisks, recoveredMillis, settings.heartbeatTimeoutMillis(), now);
        this.admission = new Admission(state, workers, settings, staleDisks, salvage::isRequired);
        this.registrations = new PendingRegistrations(state, admission);
        this.reports = new ReportProcessor(state, workers, partitions, admission);
        this.settingRequests = new SettingRequests(state);

        this.drains = new Drains(state, workers);
        this.adminRequests = new AdminRequests(state, settingRequests, upgrades, drains, salvage);
        this.initialPlacement = new InitialPlacement(partitions.replacement, settings.expectedWorkers(), now);
        this.balancer = new Balancer(partitions.replacement, partitions::tracker, settings, now);
        this.mapSender = new MapSender(state, workers, maps);
        this.events = new RecentEvents(settings.id(), state, now);
        this.votes = new Votes(settings.id(), epoch, state, workers, events, rules);
        this.growth = new GrowthPolicy(state, workers, votes, rules);
        this.lastCheckNanos = now.monotonicNanos();

        this.lastRoundNanos = now.monotonicNanos();
    }

    RoundId round(Now now) {
        return new RoundId(epoch, now.monotonicNanos());
    }

    void heartbeat(long requestId, Heartbeat heartbeat, Now now, Consumer<ControllerEffect> effects) {
        if (migration.isPending()) {
            effects.accept(new HeartbeatReply(requestId, new NotReady(migration.heartbeat(heartbeat, now, effects))));
            return;
        }
        if (provesRollback(heartbeat)) {
            salvage.rollbackDetected(heartbeat.worker(), now, effects);
        }
        boolean wasHeld = staleDisks.holds(heartbeat.worker(), now);
        switch (admission.evaluate(heartbeat, now)) {
            case Verdict.Known known -> acceptHeartbeat(requestId, heartbeat, now, effects);
            case Verdict.Register register -> registrations.add(requestId, heartbeat, effects);
            case Verdict.Wait wait -> {
                if (!wasHeld && staleDisks.holds(heartbeat.worker(), now)) {
                    effects.accept(new Log(Severity.WARNING, wait.reason()));
                }
                effects.accept(new HeartbeatReply(requestId, new NotReady(wait.reason())));
            }
            case Verdict.Reject reject -> {
                effects.accept(new Log(Severity.WARNING, reject.rejection().detail()));
                effects.accept(new HeartbeatReply(requestId, reject.rejection()));
            }
        }
    }

    /**
     * Map versions and terms come only from the metadata log, so a worker with a later one proves that the log was
     * rolled back.
     */
    private boolean provesRollback(Heartbeat heartbeat) {
        return heartbeat.cluster().isPresent()
                && heartbeat.cluster().equals(state.cluster())
                && !state.isAbandoned(heartbeat.member())
                && (rules.provesLostMetadata(state.mapVersion(), heartbeat.mapVersion())
                        || heartbeat.reports().stream()
                                .anyMatch(report -> isUnknownTerm(report.partition(), report.term())));
    }

    private boolean isUnknownTerm(int partition, long term) {
        return state.partition(partition)
                .filter(known -> rules.provesLostMetadata(known.term(), term))
                .isPresent();
    }

    private void acceptHeartbeat(long requestId, Heartbeat heartbeat, Now now, Consumer<ControllerEffect> effects) {
        WorkerTracker tracker = workers.tracker(heartbeat.worker(), now);
        boolean wasUnreachable = !tracker.up() && tracker.condition != WorkerTracker.Condition.UNKNOWN;
        if (reports.heartbeat(heartbeat, now)) {
            check(now, effects);
        }
        if (watermarks.reported(heartbeat.member(), heartbeat.watermark())) {
            // The worker ignored all directives until its watermark was confirmed.
            partitions.markWorkerDirty(tracker.id);
        }
        if (wasUnreachable && tracker.up()) {
            effects.accept(events.workerEvent(tracker.id, Kind.BACK, "", now));
        }
        registrations.accepted(heartbeat);
        balancer.runSoonIf(!heartbeat.reports().isEmpty());
        effects.accept(new HeartbeatReply(
                requestId,
                new Accepted(
                        state.cluster().orElseThrow(),
                        heartbeat.sequence(),
                        !tracker.fullReport,
                        salvage.isRequired() ? Optional.empty() : mapSender.mapIfOutdated(tracker, now),
                        access(heartbeat),
                        state.level(),
                        workers.degraded().contains(tracker.id) || !tracker.up(),
                        state.redisConfig())));
    }

    /**
     * Returns the access rules if the worker has another version. With security off, password hashes are omitted: the
     * worker does not need them, and any client could send a heartbeat.
     */
    private Optional<AccessRules> access(Heartbeat heartbeat) {
        AccessRules rules = state.access();
        return rules.version() == heartbeat.accessVersion()
                        || (salvage.isRequired() && rules.version() < heartbeat.accessVersion())
                ? Optional.empty()
                : Optional.of(rules.security() == Security.OFF ? rules.withoutSecrets() : rules);
    }

    void handleReplies(List<DirectiveReply> replies, Now now, Consumer<ControllerEffect> effects) {
        for (DirectiveReply reply : replies) {
            if (reply instanceof DirectiveReply.TermTooOld tooOld
                    && workers.hasCurrentDisk(tooOld.from())
                    && isUnknownTerm(tooOld.partition(), tooOld.term())) {
                salvage.rollbackDetected(tooOld.from().worker(), now, effects);
            }
            reports.handleReply(reply);
        }
    }

    void tick(Now now, Consumer<ControllerEffect> effects) {
        if (migration.isPending()) {
            // The workers that are kept waiting must not count as down afterwards.
            workers.controllerPaused(Long.MAX_VALUE, now);
            return;
        }
        if (now.hasElapsed(lastCheckNanos, settings.checkIntervalMillis())) {
            check(now, effects);
        }
        if (now.hasElapsed(lastRoundNanos, DegradedWorkers.ROUND_MILLIS)) {
            compareWorkers(now, effects);
        }
        if (state.growth().isPresent()) {
            votes.placeLeaders();
            growth.runSoon();
        }
        partitions.markDueDirty(now);
        reasonLog.log(now, effects);
    }

    /** The next change follows at once, so that a group of two is brief. */
    void voteChanged(ControllerInput.VoteChanged result, Now now, Consumer<ControllerEffect> effects) {
        votes.completed(result, now, effects);
        growth.runSoon();
    }

    private void compareWorkers(Now now, Consumer<ControllerEffect> effects) {
        lastRoundNanos = now.monotonicNanos();
        balancer.measureLoad(now);
        for (String process : workers.diagnose(now)) {
            effects.accept(events.degradedEvent(process, workers.degraded().cause(process, now), now));
            partitions.markAllDirty();
        }
        if (!workers.degraded().isEmpty()) {
            partitions.markPendingRepairsDirty();
        }
    }

    private void check(Now now, Consumer<ControllerEffect> effects) {
        lastCheckNanos = now.monotonicNanos();
        events.checkClocks(workers, now, effects);
        SortedSet<String> changed = workers.check(now);
        for (String worker : changed) {
            WorkerTracker tracker = workers.tracker(worker, now);
            effects.accept(events.workerEvent(
                    worker, tracker.down() ? Kind.DOWN : Kind.SUSPECTED, workers.evidence(tracker, now), now));
            partitions.markWorkerDirty(worker);
        }
        for (WorkerTracker tracker : workers.all()) {
            if (tracker.expireRestart(now)) {
                partitions.markWorkerDirty(tracker.id);
            }
        }
        balancer.runSoonIf(!changed.isEmpty());
    }

    /** Whether there is nothing to propose, send or wait for. */
    boolean isIdle(Now now) {
        return inFlight.isEmpty()
                && proposalBackoff.due(now)
                && partitions.isQuiescent()
                && mapSender.isQuiescent()
                && workers.isQuiescent();
    }

    /** Accounts for a pause of this process, during which no heartbeat could be received. */
    void handlePause(long gapNanos, long lateNanos, Now now, Consumer<ControllerEffect> effects) {
        workers.controllerPaused(lateNanos, now);
        pauseLog.paused(gapNanos, now, effects);
    }

    void linkChanged(LinkChanged change, Now now, Consumer<ControllerEffect> effects) {
        if (state.worker(change.worker()).isEmpty()) {
            return;
        }
        WorkerTracker tracker = workers.tracker(change.worker(), now);
        tracker.link = change.link();
        switch (change.link()) {
            case CONNECTED -> partitions.markWorkerDirty(change.worker());
            case REFUSED -> check(now, effects);
            case TIMED_OUT -> workers.degraded().linkTimedOut(tracker, now);
            case DISCONNECTED -> {}
        }
    }

    /** Updates the volatile state after a command was applied. */
    void applied(StateChanges changes, Now now, Consumer<ControllerEffect> effects) {
        changes.acceptedStaleDisks.forEach(watermarks::forget);
        for (String worker : changes.workers()) {
            reports.restarted(worker, now);
            if (state.worker(worker).isPresent()) {
                initialPlacement.joined(now);
                effects.accept(events.workerEvent(worker, Kind.REGISTERED, "", now));
            } else {
                workers.forget(worker);
                effects.accept(events.workerEvent(worker, Kind.FORGOTTEN, "", now));
            }
        }
        partitions.applied(changes, now);
        events.applied(changes, workers, now);
        if (changes.contains(StateChanges.Part.SETTINGS)) {
            partitions.markAllDirty();
        }
        if (!changes.workers().isEmpty()) {
            effects.accept(new ControllerEffect.Connect(state.addresses()));
            registrations.applied((requestId, heartbeat) -> acceptHeartbeat(requestId, heartbeat, now, effects));
        }
        if (changes.contains(StateChanges.Part.ACCESS_OR_LEVEL)) {
            effects.accept(new ControllerEffect.RequestHeartbeats(
                    List.copyOf(state.workers().keySet())));
        }
        balancer.runSoonIf(!changes.isEmpty());
        tookEffect |= !changes.isEmpty() || changes.contains(StateChanges.Part.WATERMARKS);
    }

    void proposalCompleted(long proposal, ProposalOutcome outcome, Now now, Consumer<ControllerEffect> effects) {
        if (!inFlight.equals(Optional.of(proposal))) {
            return;
        }
        inFlight = Optional.empty();
        boolean committed = outcome instanceof ProposalOutcome.Committed && tookEffect;
        adminRequests.proposalCompleted(committed, effects);
        if (committed) {
            proposalBackoff.reset();
        } else {
            proposalBackoff.sent(now);
            partitions.markAllDirty();
            effects.accept(new Log(Severity.WARNING, "Metadata command was not committed; retrying: " + outcome));
        }
    }

    /** Sends pending directives and proposes the next command. Called after every input. */
    void flush(LongSupplier nextProposal, Now now, Consumer<ControllerEffect> effects) {
        if (!salvage.isRequired() && !migration.isPending()) {
            partitions.sendDirectives(round(now), now, effects);
            mapSender.send(now, effects);
        }
        if (inFlight.isEmpty() && proposalBackoff.due(now)) {
            propose(nextProposal, now, effects);
        }
    }

    private void propose(LongSupplier nextProposal, Now now, Consumer<ControllerEffect> effects) {
        MetadataBatch batch = new MetadataBatch();
        if (migration.isPending()) {
            migration.propose(now, batch);
        } else if (salvage.request.record().isPresent()) {
            salvage.propose(batch);
        } else if (salvage.isRequired()) {
            registrations.propose(now, batch, effects);
            settingRequests.propose(batch, effects);
            drains.request.propose(batch);
        } else if (state.cluster().isEmpty()) {
            newCluster.propose(settings, rules.initialLevel(), batch);
        } else {
            registrations.propose(now, batch, effects);
            settingRequests.propose(batch, effects);
            upgrades.propose(batch, effects);
            adminRequests.propose(batch);
            drains.propose(batch, effects);
            growth.propose(now, batch, effects);
            initialPlacement.propose(now, batch);
            if (!state.backup().isFencing()) {
                partitions.propose(now, batch);
                balancer.propose(now, batch);
            }
            registrations.proposeEndpoints(batch);
            watermarks.propose(now, batch);
        }
        List<MetadataRecord> records = batch.records();
        if (!records.isEmpty()) {
            events.proposed(batch);
            reasonLog.add(batch.termReasons.values());
            reasonLog.add(batch.moveReasons.values());
            reasonLog.log(now, effects);
            long proposal = nextProposal.getAsLong();
            inFlight = Optional.of(proposal);
            tookEffect = false;
            effects.accept(
                    new ControllerEffect.Propose(proposal, MetadataCodec.encode(new MetadataCommand(epoch, records))));
        }
    }

    /** Replies to all pending requests, because this controller is no longer active. */
    void deactivate(Optional<String> activeController, Consumer<ControllerEffect> effects) {
        registrations.close(activeController, effects);
        adminRequests.deactivate(effects);
    }
}
