package io.quorate.core.controller;

import io.quorate.core.access.AccessRules;
import io.quorate.core.access.Security;
import io.quorate.core.backup.BackupState;
import io.quorate.core.cluster.Now;
import io.quorate.core.cluster.Software;
import io.quorate.core.cluster.WorkerAddress;
import io.quorate.core.controller.ControllerEffect.AnswerHeartbeat;
import io.quorate.core.controller.ControllerEffect.Note;
import io.quorate.core.controller.ControllerEffect.Note.Weight;
import io.quorate.core.controller.ControllerInput.LinkChanged;
import io.quorate.core.controller.MetadataLog.ProposalOutcome;
import io.quorate.core.controller.leadership.Retry;
import io.quorate.core.controller.liveness.Admission;
import io.quorate.core.controller.liveness.Admission.Verdict;
import io.quorate.core.controller.liveness.Link;
import io.quorate.core.controller.liveness.OldCopies;
import io.quorate.core.controller.liveness.Watermarks;
import io.quorate.core.controller.liveness.WorkerWatch;
import io.quorate.core.controller.liveness.Workers;
import io.quorate.core.controller.placement.Balancer;
import io.quorate.core.controller.placement.FirstConfigurations;
import io.quorate.core.controller.state.Changes;
import io.quorate.core.controller.state.ClusterSettings;
import io.quorate.core.controller.state.ClusterState;
import io.quorate.core.controller.state.ControllerRules;
import io.quorate.core.controller.state.ControllerSettings;
import io.quorate.core.controller.state.DecisionBatch;
import io.quorate.core.controller.state.MetadataCodec;
import io.quorate.core.controller.state.MetadataCommand;
import io.quorate.core.controller.state.MetadataRecord;
import io.quorate.core.controller.state.MetadataRecord.ClusterCreated;
import io.quorate.core.controller.state.MetadataRecord.WorkersDrained;
import io.quorate.core.message.Heartbeat;
import io.quorate.core.message.HeartbeatAnswer.Heard;
import io.quorate.core.message.HeartbeatAnswer.NotYet;
import io.quorate.core.message.OrderAnswer;
import io.quorate.core.port.ClusterEvent.Kind;
import io.quorate.core.port.ControllerService.SettingChange;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * A controller while it is active: what it has heard, what it wants, and the one command that it waits for.
 *
 * <p>It decides only on what is applied: while a command is on its way nothing further is decided, so nothing is decided
 * twice and what happens meanwhile goes into the next command together.
 */
final class ActiveController {
    /** While nothing happens the balance is looked at every CHECK_INTERVAL, and after one more for so many partitions. */
    private static final int PARTITIONS_PER_BALANCE_PAUSE = 4_096;

    private static final long BALANCE_PAUSE_MILLIS = 200;

    private final ControllerSettings settings;
    private final ClusterState state;
    private final ControllerRules rules;
    private final UUID newCluster;
    private final long epoch;
    private final Workers workers;
    private final Partitions partitions;
    private final Watermarks watermarks;
    private final OldCopies oldCopies;
    private final Admission admission;
    private final Registration registration;
    private final Reports reports;
    private final SettingRequests settingRequests;
    private final Upgrades upgrades;
    private final AccessRequests accessRequests;
    private final Drains drains;
    private final Request backup = new Request();
    private final Salvage salvage;
    private final FirstConfigurations firstConfigurations;
    private final Balancer balancer;
    private final MapSender mapSender;
    private final RecentEvents events;
    private final OrdersByWorker outbox = new OrdersByWorker();
    private final DecisionNotes decisionNotes = new DecisionNotes();
    private final LateNotes lateNotes = new LateNotes();
    private final Retry proposing = new Retry();

    private Optional<Long> inFlight = Optional.empty();

    /** Whether something was applied since the command in flight was proposed. */
    private boolean tookEffect;

    private long lastCheckNanos;
    private long lastBalanceNanos;
    private boolean balanceWorthwhile = true;

    ActiveController(
            ControllerSettings settings,
            ClusterState state,
            UUID newCluster,
            long epoch,
            Map<String, Link> links,
            SortedMap<String, Software> controllers,
            MapCache maps,
            ControllerRules rules,
            OptionalLong survivedMillis,
            Now now) {
        this.settings = settings;
        this.state = state;
        this.rules = rules;
        this.newCluster = newCluster;
        this.epoch = epoch;
        this.workers = new Workers(settings, state, links, now);
        this.partitions = new Partitions(state, workers, rules, now);
        this.upgrades = new Upgrades(state, workers, controllers, rules);
        this.watermarks = new Watermarks(state);
        this.oldCopies = new OldCopies(state, workers, watermarks, rules);
        this.salvage = new Salvage(
                state,
                workers,
                partitions,
                upgrades,
                oldCopies,
                survivedMillis,
                settings.heartbeatTimeoutMillis(),
                now);
        this.admission = new Admission(state, workers, settings, oldCopies, salvage::hearing);
        this.registration = new Registration(state, admission);
        this.reports = new Reports(state, workers, partitions, admission);
        this.settingRequests = new SettingRequests(state);

        this.accessRequests = new AccessRequests(state, upgrades);
        this.drains = new Drains(state, workers, upgrades);
        this.firstConfigurations =
                new FirstConfigurations(state, workers, partitions.replacement(), settings.expectedWorkers(), now);
        this.balancer = new Balancer(
                state,
                workers,
                partitions.index(),
                partitions.replacement(),
                partitions::watch,
                settings.movesAtOnce());
        this.mapSender = new MapSender(state, workers, maps);
        this.events = new RecentEvents(settings.id(), state, now);
        this.lastCheckNanos = now.monotonicNanos();
        this.lastBalanceNanos = now.monotonicNanos();
    }

    long epoch() {
        return epoch;
    }

    Workers workers() {
        return workers;
    }

    RecentEvents events() {
        return events;
    }

    OldCopies oldCopies() {
        return oldCopies;
    }

    Salvage salvage() {
        return salvage;
    }

    Drains drains() {
        return drains;
    }

    Upgrades upgrades() {
        return upgrades;
    }

    Partitions partitions() {
        return partitions;
    }

    void heartbeat(long ticket, Heartbeat heartbeat, Now now, Consumer<ControllerEffect> effects) {
        if (knowsLaterDecisions(heartbeat)) {
            salvage.fellBehind(heartbeat.worker(), now, effects);
        }
        boolean wasHeld = oldCopies.holds(heartbeat.worker(), now);
        switch (admission.judge(heartbeat, now)) {
            case Verdict.Known known -> heard(ticket, heartbeat, now, effects);
            case Verdict.Register register -> registration.add(ticket, heartbeat, effects);
            case Verdict.Wait wait -> {
                if (!wasHeld && oldCopies.holds(heartbeat.worker(), now)) {
                    effects.accept(new Note(Weight.WARNING, wait.reason()));
                }
                effects.accept(new AnswerHeartbeat(ticket, new NotYet(wait.reason())));
            }
            case Verdict.Refuse refuse -> {
                effects.accept(new Note(Weight.WARNING, refuse.answer().detail()));
                effects.accept(new AnswerHeartbeat(ticket, refuse.answer()));
            }
        }
    }

    /** Map versions and terms come only from the metadata log, so a later one proves that the log was rolled back. */
    private boolean knowsLaterDecisions(Heartbeat heartbeat) {
        return heartbeat.cluster().isPresent()
                && heartbeat.cluster().equals(state.cluster())
                && !state.gaveUp(heartbeat.member())
                && (rules.provesLostDecisions(state.mapVersion(), heartbeat.mapVersion())
                        || heartbeat.reports().stream()
                                .anyMatch(report -> isUnknownTerm(report.partition(), report.term())));
    }

    private boolean isUnknownTerm(int partition, long term) {
        return state.partition(partition)
                .filter(known -> rules.provesLostDecisions(known.term(), term))
                .isPresent();
    }

    private void heard(long ticket, Heartbeat heartbeat, Now now, Consumer<ControllerEffect> effects) {
        WorkerWatch watch = workers.watch(heartbeat.worker(), now);
        boolean wasMissed = !watch.up() && watch.condition != WorkerWatch.Condition.UNHEARD;
        if (reports.heartbeat(heartbeat, now)) {
            check(now, effects);
        }
        if (watermarks.reported(heartbeat.member(), heartbeat.watermark())) {
            // The worker has ignored all orders up to its confirmation.
            partitions.touchAllOf(watch.id);
        }
        if (wasMissed && watch.up()) {
            effects.accept(events.of(watch.id, Kind.BACK, "", now));
        }
        balanceWorthwhile |= !heartbeat.reports().isEmpty();
        effects.accept(new AnswerHeartbeat(
                ticket,
                new Heard(
                        state.cluster().orElseThrow(),
                        heartbeat.sequence(),
                        !watch.fullReport,
                        salvage.hearing() ? Optional.empty() : mapSender.ifWanted(watch, now),
                        access(heartbeat),
                        state.level())));
    }

    /** The rules if the worker has others. While nobody signs in, hashes are of no use to it, and anybody could ask. */
    private Optional<AccessRules> access(Heartbeat heartbeat) {
        AccessRules rules = state.access();
        return rules.version() == heartbeat.accessVersion()
                        || (salvage.hearing() && rules.version() < heartbeat.accessVersion())
                ? Optional.empty()
                : Optional.of(rules.security() == Security.OFF ? rules.withoutSecrets() : rules);
    }

    void answers(List<OrderAnswer> answers, Now now, Consumer<ControllerEffect> effects) {
        for (OrderAnswer answer : answers) {
            if (answer instanceof OrderAnswer.TermTooOld refusal
                    && workers.onItsDisk(refusal.from())
                    && isUnknownTerm(refusal.partition(), refusal.term())) {
                salvage.fellBehind(refusal.from().worker(), now, effects);
            }
            reports.answer(answer);
        }
    }

    void tick(Now now, Consumer<ControllerEffect> effects) {
        if (now.isPast(lastCheckNanos, settings.checkIntervalMillis())) {
            check(now, effects);
        }
        partitions.due(now);
        decisionNotes.say(now, effects);
    }

    private void check(Now now, Consumer<ControllerEffect> effects) {
        lastCheckNanos = now.monotonicNanos();
        events.checkClocks(workers, now, effects);
        SortedSet<String> changed = workers.check(now);
        for (String worker : changed) {
            WorkerWatch watch = workers.watch(worker, now);
            effects.accept(
                    events.of(worker, watch.down() ? Kind.DOWN : Kind.SUSPECTED, workers.evidence(watch, now), now));
            partitions.touchAllOf(worker);
        }
        balanceWorthwhile |= !changed.isEmpty();
    }

    /** Whether there is nothing to decide, to say or to wait for. */
    boolean atRest(Now now) {
        return inFlight.isEmpty()
                && proposing.due(now)
                && partitions.atRest()
                && mapSender.atRest()
                && workers.atRest();
    }

    /** Takes in that this controller did not run for a while. */
    void late(long gapNanos, long lateNanos, Now now, Consumer<ControllerEffect> effects) {
        workers.late(lateNanos, now);
        lateNotes.late(gapNanos, now, effects);
    }

    void linkChanged(LinkChanged change, Now now, Consumer<ControllerEffect> effects) {
        if (state.worker(change.worker()).isEmpty()) {
            return;
        }
        WorkerWatch watch = workers.watch(change.worker(), now);
        watch.link = change.link();
        switch (change.link()) {
            case CONNECTED -> partitions.touchAllOf(change.worker());
            case REFUSED -> check(now, effects);
            case DISCONNECTED -> {}
        }
    }

    void configure(long ticket, SettingChange change, Consumer<ControllerEffect> effects) {
        settingRequests.add(ticket, change, effects);
    }

    void forget(long ticket, List<String> ids, Consumer<ControllerEffect> effects) {
        upgrades.forget(ticket, ids, effects);
    }

    void access(long ticket, AccessRules rules, Consumer<ControllerEffect> effects) {
        accessRequests.add(ticket, rules, effects);
    }

    void drain(long ticket, WorkersDrained wanted, Consumer<ControllerEffect> effects) {
        drains.add(ticket, wanted, effects);
    }

    void backup(long ticket, BackupState next, Consumer<ControllerEffect> effects) {
        Optional<String> problem = upgrades.lacking(BackupState.LEVEL);
        backup.add(ticket, new MetadataRecord.BackupChanged(next), problem, () -> next.equals(state.backup()), effects);
    }

    private List<Request> requests() {
        return List.of(upgrades.request(), accessRequests.request(), drains.request(), salvage.request(), backup);
    }

    /** Takes in what a command changed. */
    void applied(Changes changes, Now now, Consumer<ControllerEffect> effects) {
        changes.acceptedCopies().forEach(watermarks::forget);
        for (String worker : changes.workers()) {
            reports.restarted(worker, now);
            if (state.worker(worker).isPresent()) {
                firstConfigurations.joined(now);
                effects.accept(events.of(worker, Kind.REGISTERED, "", now));
            } else {
                workers.forget(worker);
                effects.accept(events.of(worker, Kind.FORGOTTEN, "", now));
            }
        }
        partitions.applied(changes, now);
        events.applied(changes, workers, now);
        if (changes.settingsChanged()) {
            partitions.touchEverything();
        }
        if (!changes.workers().isEmpty()) {
            effects.accept(new ControllerEffect.Connect(addresses()));
            registration.applied((ticket, heartbeat) -> heard(ticket, heartbeat, now, effects));
        }
        if (changes.accessChanged()) {
            effects.accept(new ControllerEffect.CallWorkers(
                    addresses().sequencedKeySet().stream().toList()));
        }
        balanceWorthwhile |= !changes.isEmpty();
        tookEffect |= !changes.isEmpty() || changes.watermarksChanged();
    }

    SortedMap<String, WorkerAddress> addresses() {
        SortedMap<String, WorkerAddress> addresses = new TreeMap<>();
        state.workers().forEach((id, worker) -> addresses.put(id, worker.address()));
        return addresses;
    }

    void proposalDecided(long proposal, ProposalOutcome outcome, Now now, Consumer<ControllerEffect> effects) {
        if (!inFlight.equals(Optional.of(proposal))) {
            return;
        }
        inFlight = Optional.empty();
        boolean committed = outcome instanceof ProposalOutcome.Committed && tookEffect;
        settingRequests.decided(committed, effects);
        requests().forEach(request -> request.decided(effects));
        if (committed) {
            proposing.reset();
        } else {
            proposing.said(now);
            partitions.touchEverything();
            effects.accept(new Note(Weight.WARNING, "a decision came to nothing and is made anew: " + outcome));
        }
    }

    /** Does what there is to be done after an input. */
    void settle(long nextProposal, Now now, Consumer<ControllerEffect> effects) {
        if (!salvage.hearing()) {
            partitions.order(now, outbox);
            outbox.flush(effects);
            mapSender.send(now, effects);
        }
        if (inFlight.isEmpty() && proposing.due(now)) {
            decide(nextProposal, now, effects);
        }
    }

    private void decide(long proposal, Now now, Consumer<ControllerEffect> effects) {
        DecisionBatch batch = new DecisionBatch();
        if (salvage.request().record().isPresent()) {
            salvage.decide(batch);
        } else if (salvage.hearing()) {
            registration.decide(now, batch, effects);
            settingRequests.decide(batch, effects);
            drains.request().decide(batch);
        } else if (state.cluster().isEmpty()) {
            batch.add(new ClusterCreated(newCluster, initialSettings()));
        } else {
            registration.decide(now, batch, effects);
            settingRequests.decide(batch, effects);
            upgrades.decide(batch, effects);
            accessRequests.request().decide(batch);
            drains.decide(batch, effects);
            firstConfigurations.decide(now, batch);
            backup.decide(batch);
            if (!state.backup().fences()) {
                partitions.decide(now, batch);
                balance(now, batch);
            }
            watermarks.decide(now, batch);
        }
        List<MetadataRecord> records = batch.records();
        if (!records.isEmpty()) {
            events.proposed(batch);
            decisionNotes.add(batch.reasons());
            decisionNotes.say(now, effects);
            inFlight = Optional.of(proposal);
            tookEffect = false;
            effects.accept(
                    new ControllerEffect.Propose(proposal, MetadataCodec.encode(new MetadataCommand(epoch, records))));
        }
    }

    private void balance(Now now, DecisionBatch batch) {
        boolean soon = balanceWorthwhile && now.isPast(lastBalanceNanos, BALANCE_PAUSE_MILLIS);
        long pause = settings.checkIntervalMillis() * (1 + state.partitions().size() / PARTITIONS_PER_BALANCE_PAUSE);
        if (batch.isEmpty() && (soon || now.isPast(lastBalanceNanos, pause))) {
            lastBalanceNanos = now.monotonicNanos();
            balanceWorthwhile = false;
            balancer.decide(now, batch);
        }
    }

    private ClusterSettings initialSettings() {
        return new ClusterSettings(
                settings.partitions().orElse(ControllerSettings.DEFAULT_PARTITIONS),
                settings.replicas().orElse(ControllerSettings.DEFAULT_REPLICAS),
                settings.writeQuorum());
    }

    /** Answers everybody who waits, as this controller is not active any more. */
    void end(Optional<String> activeController, Consumer<ControllerEffect> effects) {
        registration.end(activeController, effects);
        settingRequests.end(effects);
        requests().forEach(request -> request.end(effects));
    }
}
