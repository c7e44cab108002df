package io.quorate.core.controller;

import io.quorate.core.backup.Restore;
import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.cluster.Now;
import io.quorate.core.cluster.Software;
import io.quorate.core.controller.ControllerEffect.AnswerHeartbeat;
import io.quorate.core.controller.ControllerEffect.AnswerSetting;
import io.quorate.core.controller.ControllerEffect.Note;
import io.quorate.core.controller.ControllerInput.AccessRequested;
import io.quorate.core.controller.ControllerInput.ActivityChanged;
import io.quorate.core.controller.ControllerInput.AnswersArrived;
import io.quorate.core.controller.ControllerInput.CaughtUp;
import io.quorate.core.controller.ControllerInput.Committed;
import io.quorate.core.controller.ControllerInput.ControllersHeard;
import io.quorate.core.controller.ControllerInput.DrainRequested;
import io.quorate.core.controller.ControllerInput.ForgetRequested;
import io.quorate.core.controller.ControllerInput.HeartbeatArrived;
import io.quorate.core.controller.ControllerInput.LinkChanged;
import io.quorate.core.controller.ControllerInput.ProposalDecided;
import io.quorate.core.controller.ControllerInput.Restored;
import io.quorate.core.controller.ControllerInput.SettingRequested;
import io.quorate.core.controller.ControllerInput.Tick;
import io.quorate.core.controller.liveness.Link;
import io.quorate.core.controller.state.Changes;
import io.quorate.core.controller.state.ClusterState;
import io.quorate.core.controller.state.ControllerRules;
import io.quorate.core.controller.state.ControllerSettings;
import io.quorate.core.controller.state.GroupChange;
import io.quorate.core.controller.state.MetadataCodec;
import io.quorate.core.message.HeartbeatAnswer.NotActive;
import io.quorate.core.port.ChangePlan;
import io.quorate.core.port.ClusterEvent;
import io.quorate.core.port.ControllerService.ClusterView;
import io.quorate.core.port.ControllerService.SettingsProgress;
import io.quorate.core.port.ControllerService.Upkeep;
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
    public static final long RESTING_TICK_MILLIS = 500;

    /** What a person is told who asks for a change while the controller is {@link #hearing}. */
    public static final String HEARING =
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
    private OptionalLong survivedMillis = OptionalLong.empty();
    private Optional<Long> lastTickNanos = Optional.empty();

    /** How long after the last tick the next one was to come. */
    private long plannedTickMillis = TICK_MILLIS;

    /** Whether nothing is going on that has to be looked at often. */
    private boolean resting;

    /** Whether everything is applied that was decided before this controller was started. */
    private boolean caughtUp;

    /** Whether the settings that it was started with were compared with the cluster's. */
    private boolean compared;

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
        noticeLateness(now, effects);
        switch (input) {
            case HeartbeatArrived arrived -> heartbeat(arrived, now, effects);
            case AnswersArrived arrived -> active.ifPresent(on -> on.answers(arrived.answers(), now, effects));
            case Tick tick -> tick(now, effects);
            case Committed committed -> committed(committed, now, effects);
            case CaughtUp _ -> caughtUp = true;
            case Restored restored -> state.become(MetadataCodec.decodeState(restored.snapshot()));
            case ActivityChanged changed -> activity(changed, now, effects);
            case ProposalDecided decided ->
                active.ifPresent(on -> on.proposalDecided(decided.proposal(), decided.outcome(), now, effects));
            case LinkChanged changed -> link(changed, now, effects);
            case SettingRequested requested ->
                evenWhileHearing(
                        requested.ticket(),
                        effects,
                        on -> on.configure(requested.ticket(), requested.change(), effects));
            case ForgetRequested requested ->
                ofActive(
                        requested.ticket(), effects, on -> on.forget(requested.ticket(), requested.workers(), effects));
            case DrainRequested requested -> drain(requested, effects);
            case ControllerInput.BackupRequested requested ->
                ofActive(requested.ticket(), effects, on -> on.backup(requested.ticket(), requested.next(), effects));
            case AccessRequested requested ->
                ofActive(requested.ticket(), effects, on -> on.access(requested.ticket(), requested.rules(), effects));
            case ControllerInput.Survived survived -> survivedMillis = OptionalLong.of(survived.atMillis());
            case ControllerInput.SalvageRequested requested ->
                evenWhileHearing(
                        requested.ticket(),
                        effects,
                        on -> on.salvage().confirm(requested.ticket(), requested.gone(), now, effects));
            case ControllersHeard heard -> {
                controllers.clear();
                controllers.putAll(heard.controllers());
            }
        }
        active.ifPresent(on -> settle(on, now, effects));
        compareSettings(effects);
        rest(input, now);
    }

    /** Nothing that happens leaves a controller at rest but a heartbeat of a worker that rests too. */
    private void rest(ControllerInput input, Now now) {
        switch (input) {
            case Tick _ -> {
                resting = active.map(on -> on.atRest(now)).orElse(caughtUp);
                plannedTickMillis = tickMillis();
            }
            case HeartbeatArrived arrived -> resting &= arrived.heartbeat().quietMillis() > 0;
            case ControllersHeard _ -> {}
            default -> resting = false;
        }
    }

    /** How many milliseconds are to be between two ticks; an input may shorten it. */
    public long tickMillis() {
        return resting ? RESTING_TICK_MILLIS : TICK_MILLIS;
    }

    /** Compares once: a controller that runs already goes on when the settings are changed. */
    private void compareSettings(Consumer<ControllerEffect> effects) {
        if (!compared && (caughtUp || active.isPresent()) && state.settings().isPresent()) {
            compared = true;
            settings.contradiction(state.settings().get())
                    .ifPresent(line -> effects.accept(new ControllerEffect.Contradiction(line)));
        }
    }

    private void settle(ActiveController on, Now now, Consumer<ControllerEffect> effects) {
        on.settle(proposals + 1, now, effect -> {
            if (effect instanceof ControllerEffect.Propose) {
                proposals++;
            }
            effects.accept(effect);
        });
    }

    /** A loop that comes late heard nothing meanwhile: it must not blame the workers for that. */
    private void noticeLateness(Now now, Consumer<ControllerEffect> effects) {
        long allowed = (plannedTickMillis + settings.heartbeatIntervalMillis()) * Now.NANOS_PER_MILLI;
        long since = now.monotonicNanos() - lastTickNanos.orElse(now.monotonicNanos());
        if (since > allowed) {
            lastTickNanos = Optional.of(now.monotonicNanos());
            active.ifPresent(on -> on.late(since, since - allowed, now, effects));
        }
    }

    private void heartbeat(HeartbeatArrived arrived, Now now, Consumer<ControllerEffect> effects) {
        active.ifPresentOrElse(
                on -> on.heartbeat(arrived.ticket(), arrived.heartbeat(), now, effects),
                () -> effects.accept(new AnswerHeartbeat(arrived.ticket(), new NotActive(activeController))));
    }

    private void tick(Now now, Consumer<ControllerEffect> effects) {
        lastTickNanos = Optional.of(now.monotonicNanos());
        active.ifPresent(on -> on.tick(now, effects));
        // A standby logs it too: its setting would otherwise go unnoticed until it takes over.
        Optional<String> region = Warnings.leaderRegion(settings, state).filter(_ -> caughtUp || active());
        region.filter(_ -> !regionLogged).ifPresent(line -> effects.accept(new Note(Note.Weight.WARNING, line)));
        regionLogged = region.isPresent();
    }

    private void committed(Committed committed, Now now, Consumer<ControllerEffect> effects) {
        Changes changes = state.apply(MetadataCodec.decodeCommand(committed.command()), committed.epoch());
        active.ifPresent(on -> on.applied(changes, now, effects));
    }

    private void activity(ActivityChanged changed, Now now, Consumer<ControllerEffect> effects) {
        activeController = changed.activeController();
        long epoch = changed.activity().epoch();
        if (changed.activity().active()
                && active.filter(on -> on.epoch() == epoch).isPresent()) {
            return;
        }
        active.ifPresent(on -> on.end(activeController, effects));
        active = changed.activity().active()
                ? Optional.of(new ActiveController(
                        settings, state, newCluster, epoch, links, controllers, maps, rules, survivedMillis, now))
                : Optional.empty();
        active.ifPresent(on -> effects.accept(new ControllerEffect.Connect(on.addresses())));
    }

    private void link(LinkChanged changed, Now now, Consumer<ControllerEffect> effects) {
        links.put(changed.worker(), changed.link());
        active.ifPresent(on -> on.linkChanged(changed, now, effects));
    }

    /** A recovered controller may remember a drain that was cancelled since, and its salvage may need that worker. */
    private void drain(DrainRequested requested, Consumer<ControllerEffect> effects) {
        Consumer<ActiveController> request = on -> on.drain(requested.ticket(), requested.wanted(), effects);
        if (requested.wanted().leave()) {
            ofActive(requested.ticket(), effects, request);
        } else {
            evenWhileHearing(requested.ticket(), effects, request);
        }
    }

    private void ofActive(long ticket, Consumer<ControllerEffect> effects, Consumer<ActiveController> request) {
        if (hearing()) {
            effects.accept(new AnswerSetting(ticket, Optional.of(HEARING)));
        } else {
            evenWhileHearing(ticket, effects, request);
        }
    }

    private void evenWhileHearing(long ticket, Consumer<ControllerEffect> effects, Consumer<ActiveController> request) {
        active.ifPresentOrElse(request, () -> effects.accept(new AnswerSetting(ticket, Optional.of(NOT_ACTIVE))));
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
        return active.map(on -> new WorkerViews(state, on).all(now)).orElse(List.of());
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
        return new TakenOver(state, active).progress();
    }

    /** Whether it has outlived its group, and orders nothing until a person confirms a salvage. */
    public boolean hearing() {
        return active.filter(on -> on.salvage().hearing()).isPresent();
    }

    /** Why the cluster does not have that feature level, and the way to it; empty if it has. */
    public Optional<String> lacking(int level) {
        return active.map(on -> on.upgrades().lacking(level)).orElse(Optional.of(NOT_ACTIVE));
    }

    /**
     * Why the group of controllers may not change so; empty if it may. A silent controller that leaves does not hold the feature
     * level back, or one that was never started could not be removed.
     *
     * @param heard what the controllers run, the new one included
     */
    public Optional<String> groupProblem(GroupChange change, Map<String, Software> heard) {
        if (active.isEmpty() || hearing()) {
            return Optional.of(hearing() ? HEARING : NOT_ACTIVE);
        }
        Map<String, Software> staying = new TreeMap<>(heard);
        staying.entrySet()
                .removeIf(each -> !change.after().contains(each.getKey())
                        && each.getValue().equals(Software.UNKNOWN));
        return change.problem(state.level(), heard)
                .or(() -> active.get().upgrades().heldBack(GroupChange.LEVEL, staying, List.of()));
    }

    /** What people have set going, and what waits for them. */
    public Upkeep upkeep() {
        List<String> draining = state.drained().stream().filter(state::needs).toList();
        return new Upkeep(
                draining,
                state.drained().stream().filter(id -> !draining.contains(id)).toList(),
                hearing(),
                state.salvages(),
                rollbacks(),
                active.map(on -> Warnings.all(settings, state, on)).orElse(List.of()));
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
        return active.map(on -> on.salvage().plan(now));
    }

    /** What would follow from a change; empty while this controller is not active. */
    public Optional<ChangePlan> plan(ChangePlan.Question question, Now now) {
        return active.map(on -> new Forecast(state, on, question, now).plan());
    }

    /** What happened lately, the oldest first; empty while this controller is not active. */
    public List<ClusterEvent> events() {
        return active.map(on -> on.events().all()).orElse(List.of());
    }

    /** How many workers are up. */
    public int workersUp() {
        return active.map(on -> on.workers().up()).orElse(0);
    }
}
