package io.quorate.core.controller;

import io.quorate.core.backup.Restore;
import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.cluster.Now;
import io.quorate.core.cluster.Software;
import io.quorate.core.controller.ControllerEffect.AdminReply;
import io.quorate.core.controller.ControllerEffect.HeartbeatReply;
import io.quorate.core.controller.ControllerEffect.Log;
import io.quorate.core.controller.ControllerInput.AccessRequested;
import io.quorate.core.controller.ControllerInput.ActivityChanged;
import io.quorate.core.controller.ControllerInput.CaughtUp;
import io.quorate.core.controller.ControllerInput.Committed;
import io.quorate.core.controller.ControllerInput.ControllersProbed;
import io.quorate.core.controller.ControllerInput.DrainRequested;
import io.quorate.core.controller.ControllerInput.ForgetRequested;
import io.quorate.core.controller.ControllerInput.HeartbeatArrived;
import io.quorate.core.controller.ControllerInput.LinkChanged;
import io.quorate.core.controller.ControllerInput.ProposalCompleted;
import io.quorate.core.controller.ControllerInput.RepliesArrived;
import io.quorate.core.controller.ControllerInput.Restored;
import io.quorate.core.controller.ControllerInput.SettingRequested;
import io.quorate.core.controller.ControllerInput.Tick;
import io.quorate.core.controller.liveness.Link;
import io.quorate.core.controller.state.ClusterState;
import io.quorate.core.controller.state.ControllerRules;
import io.quorate.core.controller.state.ControllerSettings;
import io.quorate.core.controller.state.GroupChange;
import io.quorate.core.controller.state.MetadataCodec;
import io.quorate.core.controller.state.StateChanges;
import io.quorate.core.message.HeartbeatResponse.NotActive;
import io.quorate.core.port.ChangePlan;
import io.quorate.core.port.ClusterEvent;
import io.quorate.core.port.ControllerService.ClusterView;
import io.quorate.core.port.ControllerService.Maintenance;
import io.quorate.core.port.ControllerService.SettingsProgress;
import io.quorate.core.port.ControllerService.WorkerView;
import io.quorate.core.port.SalvagePlan;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A controller without its surroundings: inputs and the time go in, effects come out, nothing else happens.
 *
 * <p>Decisions become commands of the metadata log and count once they come back committed; only that changes the
 * state. A controller that is not active applies what is committed and decides nothing. Not thread-safe.
 */
public final class ControllerCore {
    /** How often {@link ControllerInput.Tick} comes, in milliseconds, while anything is going on. */
    public static final long TICK_MILLIS = 100;

    /** How often it comes while every worker rests and every partition is as it should be. */
    public static final long IDLE_TICK_MILLIS = 500;

    /** What a person is told who asks for a change while the controller is {@link #awaitsSalvage}. */
    public static final String AWAITS_SALVAGE =
            "this controller was recovered or restored from an old copy, and decides nothing: run \"quorate salvage\""
                    + " first";

    private static final String NOT_ACTIVE = "this controller is not active: ask the one that is";

    private final ControllerSettings settings;
    private final UUID newCluster;
    private final ControllerRules rules;
    private final ClusterState state = new ClusterState();
    private final MapCache maps = new MapCache(state);
    private final Map<String, Link> links = new TreeMap<>();
    private final SortedMap<String, Software> controllers = new TreeMap<>();

    private Optional<ActiveController> active = Optional.empty();
    private Optional<String> activeController = Optional.empty();
    private long proposals;
    private OptionalLong recoveredMillis = OptionalLong.empty();
    private Optional<Long> lastTickNanos = Optional.empty();

    /** How long after the last tick the next one was to come. */
    private long plannedTickMillis = TICK_MILLIS;

    /** Whether nothing is going on that has to be looked at often. */
    private boolean idle;

    /** Whether everything is applied that was decided before this controller was started. */
    private boolean caughtUp;

    /** Whether the settings that it was started with were compared with the cluster's. */
    private boolean settingsChecked;

    /** Whether the log already says that no worker is in LEADER_REGION. */
    private boolean regionLogged;

    /**
     * @param newCluster the cluster's UUID in case that this controller creates it
     */
    public ControllerCore(ControllerSettings settings, UUID newCluster) {
        this(settings, newCluster, ControllerRules.STANDARD);
    }

    /**
     * @param newCluster the cluster's UUID in case that this controller creates it
     * @param rules what it decides by
     */
    public ControllerCore(ControllerSettings settings, UUID newCluster, ControllerRules rules) {
        this.settings = settings;
        this.newCluster = newCluster;
        this.rules = rules;
    }

    /** Takes an input in; what is to be done because of it is handed to {@code effects} before this returns. */
    public void handle(ControllerInput input, Now now, Consumer<ControllerEffect> effects) {
        detectPause(now, effects);
        switch (input) {
            case HeartbeatArrived arrived -> heartbeat(arrived, now, effects);
            case RepliesArrived arrived ->
                active.ifPresent(current -> current.handleReplies(arrived.answers(), now, effects));
            case Tick tick -> tick(now, effects);
            case Committed committed -> committed(committed, now, effects);
            case CaughtUp _ -> caughtUp = true;
            case Restored restored -> state.replaceWith(MetadataCodec.decodeState(restored.snapshot()));
            case ActivityChanged changed -> activity(changed, now, effects);
            case ProposalCompleted decided ->
                active.ifPresent(
                        current -> current.proposalCompleted(decided.proposal(), decided.outcome(), now, effects));
            case LinkChanged changed -> link(changed, now, effects);
            case SettingRequested requested ->
                evenWhileHearing(
                        requested.requestId(),
                        effects,
                        current -> current.configure(requested.requestId(), requested.change(), effects));
            case ForgetRequested requested ->
                ofActive(
                        requested.requestId(),
                        effects,
                        current -> current.forget(requested.requestId(), requested.workers(), effects));
            case DrainRequested requested -> drain(requested, effects);
            case ControllerInput.BackupRequested requested ->
                ofActive(
                        requested.requestId(),
                        effects,
                        current -> current.backup(requested.requestId(), requested.next(), effects));
            case AccessRequested requested ->
                ofActive(
                        requested.requestId(),
                        effects,
                        current -> current.access(requested.requestId(), requested.rules(), effects));
            case ControllerInput.Recovered survived -> recoveredMillis = OptionalLong.of(survived.atMillis());
            case ControllerInput.SalvageRequested requested ->
                evenWhileHearing(
                        requested.requestId(),
                        effects,
                        current -> current.salvage().confirm(requested.requestId(), requested.gone(), now, effects));
            case ControllersProbed heard -> {
                controllers.clear();
                controllers.putAll(heard.controllers());
            }
        }
        active.ifPresent(current -> flush(current, now, effects));
        checkSettings(effects);
        updateIdle(input, now);
    }

    /** Nothing that happens leaves a controller at rest but a heartbeat of a worker that rests too. */
    private void updateIdle(ControllerInput input, Now now) {
        switch (input) {
            case Tick _ -> {
                idle = active.map(current -> current.isIdle(now)).orElse(caughtUp);
                plannedTickMillis = tickMillis();
            }
            case HeartbeatArrived arrived -> idle &= arrived.heartbeat().quietMillis() > 0;
            case ControllersProbed _ -> {}
            default -> idle = false;
        }
    }

    /** How many milliseconds are to be between two ticks; an input may shorten it. */
    public long tickMillis() {
        return idle ? IDLE_TICK_MILLIS : TICK_MILLIS;
    }

    /** Compares once: a controller that runs already goes on when the settings are changed. */
    private void checkSettings(Consumer<ControllerEffect> effects) {
        if (!settingsChecked
                && (caughtUp || active.isPresent())
                && state.settings().isPresent()) {
            settingsChecked = true;
            settings.conflict(state.settings().get())
                    .ifPresent(line -> effects.accept(new ControllerEffect.SettingsConflict(line)));
        }
    }

    private void flush(ActiveController current, Now now, Consumer<ControllerEffect> effects) {
        current.flush(proposals + 1, now, effect -> {
            if (effect instanceof ControllerEffect.Propose) {
                proposals++;
            }
            effects.accept(effect);
        });
    }

    /** A loop that comes late heard nothing meanwhile: it must not blame the workers for that. */
    private void detectPause(Now now, Consumer<ControllerEffect> effects) {
        long allowed = (plannedTickMillis + settings.heartbeatIntervalMillis()) * Now.NANOS_PER_MILLI;
        long since = now.monotonicNanos() - lastTickNanos.orElse(now.monotonicNanos());
        if (since > allowed) {
            lastTickNanos = Optional.of(now.monotonicNanos());
            active.ifPresent(current -> current.handlePause(since, since - allowed, now, effects));
        }
    }

    private void heartbeat(HeartbeatArrived arrived, Now now, Consumer<ControllerEffect> effects) {
        active.ifPresentOrElse(
                current -> current.heartbeat(arrived.requestId(), arrived.heartbeat(), now, effects),
                () -> effects.accept(new HeartbeatReply(arrived.requestId(), new NotActive(activeController))));
    }

    private void tick(Now now, Consumer<ControllerEffect> effects) {
        lastTickNanos = Optional.of(now.monotonicNanos());
        active.ifPresent(current -> current.tick(now, effects));
        // A standby logs it too: its setting would otherwise go unnoticed until it takes over.
        Optional<String> region = Warnings.leaderRegion(settings, state).filter(_ -> caughtUp || active());
        region.filter(_ -> !regionLogged).ifPresent(line -> effects.accept(new Log(Log.Severity.WARNING, line)));
        regionLogged = region.isPresent();
    }

    private void committed(Committed committed, Now now, Consumer<ControllerEffect> effects) {
        StateChanges changes = state.apply(MetadataCodec.decodeCommand(committed.command()), committed.epoch());
        active.ifPresent(current -> current.applied(changes, now, effects));
    }

    private void activity(ActivityChanged changed, Now now, Consumer<ControllerEffect> effects) {
        activeController = changed.activeController();
        long epoch = changed.activity().epoch();
        if (changed.activity().active()
                && active.filter(current -> current.epoch() == epoch).isPresent()) {
            return;
        }
        active.ifPresent(current -> current.deactivate(activeController, effects));
        active = changed.activity().active()
                ? Optional.of(new ActiveController(
                        settings, state, newCluster, epoch, links, controllers, maps, rules, recoveredMillis, now))
                : Optional.empty();
        active.ifPresent(current -> effects.accept(new ControllerEffect.Connect(current.addresses())));
    }

    private void link(LinkChanged changed, Now now, Consumer<ControllerEffect> effects) {
        links.put(changed.worker(), changed.link());
        active.ifPresent(current -> current.linkChanged(changed, now, effects));
    }

    /** A recovered controller may remember a drain that was cancelled since, and its salvage may need that worker. */
    private void drain(DrainRequested requested, Consumer<ControllerEffect> effects) {
        Consumer<ActiveController> request =
                current -> current.drain(requested.requestId(), requested.wanted(), effects);
        if (requested.wanted().draining()) {
            ofActive(requested.requestId(), effects, request);
        } else {
            evenWhileHearing(requested.requestId(), effects, request);
        }
    }

    private void ofActive(long requestId, Consumer<ControllerEffect> effects, Consumer<ActiveController> request) {
        if (awaitsSalvage()) {
            effects.accept(new AdminReply(requestId, Optional.of(AWAITS_SALVAGE)));
        } else {
            evenWhileHearing(requestId, effects, request);
        }
    }

    private void evenWhileHearing(
            long requestId, Consumer<ControllerEffect> effects, Consumer<ActiveController> request) {
        active.ifPresentOrElse(request, () -> effects.accept(new AdminReply(requestId, Optional.of(NOT_ACTIVE))));
    }

    /** Whether it has applied all that was decided before it was started. */
    public boolean caughtUp() {
        return caughtUp;
    }

    /** Whether this controller decides. */
    public boolean active() {
        return active.isPresent();
    }

    /** What was decided, as far as this controller has applied it; not to be changed. */
    public ClusterState state() {
        return state;
    }

    /** The cluster map as decided so far. */
    public ClusterMap map() {
        return maps.map();
    }

    /** Every registered worker by id; empty while this controller is not active. */
    public List<WorkerView> workers(Now now) {
        return active.map(current -> new WorkerViews(state, current).all(now)).orElse(List.of());
    }

    /** Every partition; while this controller is not active only as decided, not as heard. */
    public ClusterView partitions(Now now) {
        return new PartitionViews(state, active, now).all();
    }

    /** What each controller runs, as this one heard last; empty until they were asked. */
    public SortedMap<String, Software> controllers() {
        return Collections.unmodifiableSortedMap(controllers);
    }

    /** How far the partitions have taken the cluster's settings over. */
    public SettingsProgress settingsProgress() {
        return new SettingsRollout(state, active).progress();
    }

    /** Whether it has outlived its group, and orders nothing until a person confirms a salvage. */
    public boolean awaitsSalvage() {
        return active.filter(current -> current.salvage().isRequired()).isPresent();
    }

    /** Why the cluster does not have that feature level, and the way to it; empty if it has. */
    public Optional<String> levelProblem(int level) {
        return active.map(current -> current.upgrades().levelProblem(level)).orElse(Optional.of(NOT_ACTIVE));
    }

    /**
     * Why the group of controllers may not change so; empty if it may. A silent controller that leaves does not hold the feature
     * level back, or one that was never started could not be removed.
     *
     * @param heard what the controllers run, the new one included
     */
    public Optional<String> groupProblem(GroupChange change, Map<String, Software> heard) {
        if (active.isEmpty() || awaitsSalvage()) {
            return Optional.of(awaitsSalvage() ? AWAITS_SALVAGE : NOT_ACTIVE);
        }
        Map<String, Software> staying = new TreeMap<>(heard);
        staying.entrySet()
                .removeIf(each -> !change.after().contains(each.getKey())
                        && each.getValue().equals(Software.UNKNOWN));
        return change.problem(state.level(), heard)
                .or(() -> active.get().upgrades().blockers(GroupChange.LEVEL, staying, List.of()));
    }

    /** What people have set going, and what waits for them. */
    public Maintenance maintenance() {
        List<String> draining = state.drained().stream().filter(state::needs).toList();
        return new Maintenance(
                draining,
                state.drained().stream().filter(id -> !draining.contains(id)).toList(),
                awaitsSalvage(),
                state.salvages(),
                rollbacks(),
                active.map(current -> Warnings.all(settings, state, current)).orElse(List.of()));
    }

    private List<String> rollbacks() {
        Stream<String> salvages = state.salvages().stream()
                .filter(mark -> !mark.partitions().isEmpty())
                .map(mark -> "salvaged at " + Instant.ofEpochMilli(mark.atMillis()));
        Stream<String> restore = state.backup().restore().stream()
                .filter(last -> last.stage() == Restore.Stage.INSTALLING || last.stage() == Restore.Stage.DONE)
                .map(last -> "restored from a backup in term " + last.position().term());
        return Stream.concat(salvages, restore).toList();
    }

    /** What a salvage would give up now; empty while this controller is not active. */
    public Optional<SalvagePlan> salvagePlan(Now now) {
        return active.map(current -> current.salvage().plan(now));
    }

    /** What would follow from a change; empty while this controller is not active. */
    public Optional<ChangePlan> plan(ChangePlan.Change question, Now now) {
        return active.map(current -> new ChangePlanner(state, current, question, now).plan());
    }

    /** What happened lately, the oldest first; empty while this controller is not active. */
    public List<ClusterEvent> events() {
        return active.map(current -> current.events().all()).orElse(List.of());
    }

    /** How many workers are up. */
    public int workersUp() {
        return active.map(current -> current.workers().up()).orElse(0);
    }
}
