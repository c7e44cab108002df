package io.quorate.core.controller;

import io.quorate.core.backup.Restore;
import io.quorate.core.backup.RoundId;
import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.cluster.NodeController;
import io.quorate.core.cluster.Now;
import io.quorate.core.cluster.Software;
import io.quorate.core.controller.ControllerInput.ActivityChanged;
import io.quorate.core.controller.ControllerInput.AdminRequested;
import io.quorate.core.controller.ControllerInput.CaughtUp;
import io.quorate.core.controller.ControllerInput.Committed;
import io.quorate.core.controller.ControllerInput.ControllersProbed;
import io.quorate.core.controller.ControllerInput.HeartbeatArrived;
import io.quorate.core.controller.ControllerInput.LinkChanged;
import io.quorate.core.controller.ControllerInput.ProposalCompleted;
import io.quorate.core.controller.ControllerInput.RepliesArrived;
import io.quorate.core.controller.ControllerInput.Restored;
import io.quorate.core.controller.ControllerInput.Tick;
import io.quorate.core.controller.liveness.Link;
import io.quorate.core.controller.liveness.WorkerTracker;
import io.quorate.core.controller.output.ControllerEffect;
import io.quorate.core.controller.output.ControllerEffect.AdminReply;
import io.quorate.core.controller.output.ControllerEffect.HeartbeatReply;
import io.quorate.core.controller.output.ControllerEffect.Log;
import io.quorate.core.controller.output.MapCache;
import io.quorate.core.controller.state.ClusterState;
import io.quorate.core.controller.state.ControllerRules;
import io.quorate.core.controller.state.ControllerSettings;
import io.quorate.core.controller.state.GroupChange;
import io.quorate.core.controller.state.MetadataCodec;
import io.quorate.core.controller.state.NewCluster;
import io.quorate.core.controller.state.StateChanges;
import io.quorate.core.message.HeartbeatResponse.NotActive;
import io.quorate.core.port.AdminRequest;
import io.quorate.core.port.ChangePlan;
import io.quorate.core.port.ClusterEvent;
import io.quorate.core.port.ControllerService.ClusterView;
import io.quorate.core.port.ControllerService.Maintenance;
import io.quorate.core.port.ControllerService.SettingsProgress;
import io.quorate.core.port.ControllerService.WorkerView;
import io.quorate.core.port.SalvagePlan;
import io.quorate.core.port.Survival;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The controller as a deterministic state machine: {@link #handle} takes an input and the current time, and emits
 * effects. It has no threads, clock or I/O, so the server and the simulation run the same code.
 *
 * <p>Every controller applies the committed commands of the metadata log to its {@link ClusterState}. Nothing else
 * changes that state, so all controllers agree on it at the same log index. Only the leader of the log, the active
 * controller, also has an {@link ActiveController}, which handles heartbeats and admin requests and proposes commands.
 * A standby rejects both.
 *
 * <p>Every input that has a request ID gets exactly one reply, at the latest when the controller is deactivated.
 *
 * <p>Not thread-safe and not reentrant: an effect must not call {@link #handle}.
 */
public final class ControllerCore {
    /** The normal interval between {@link ControllerInput.Tick}s. */
    public static final long TICK_MILLIS = 100;

    /** The tick interval while all workers are quiesced and all partitions are healthy. */
    public static final long IDLE_TICK_MILLIS = 500;

    /** The error for an admin request while the controller {@link #awaitsSalvage}. */
    public static final String AWAITS_SALVAGE =
            "This controller was recovered or restored from a stale snapshot and makes no changes. Run"
                    + " 'quorate salvage' first.";

    private final ControllerSettings settings;
    private final NewCluster newCluster;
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

    /** The expected interval between the last tick and the next. */
    private long plannedTickMillis = TICK_MILLIS;

    private boolean idle;

    /** Whether all commands committed before startup have been applied. */
    private boolean caughtUp;

    /** Whether the startup settings have been compared with the cluster's. */
    private boolean settingsChecked;

    /** Whether the warning that LEADER_REGION has no workers has been logged. */
    private boolean regionLogged;

    /**
     * @param newCluster the cluster's UUID if this controller creates the cluster
     * @param rules other than the standard ones only if the simulation injects a bug
     */
    public ControllerCore(ControllerSettings settings, UUID newCluster, ControllerRules rules) {
        this(settings, new NewCluster(newCluster, Optional.empty(), Optional.empty()), rules);
    }

    public ControllerCore(ControllerSettings settings, NewCluster newCluster, ControllerRules rules) {
        this.settings = settings;
        this.newCluster = newCluster;
        this.rules = rules;
    }

    /** Handles one input. All resulting effects are passed to {@code effects} before this method returns. */
    public void handle(ControllerInput input, Now now, Consumer<ControllerEffect> effects) {
        detectPause(now, effects);
        switch (input) {
            case HeartbeatArrived arrived -> heartbeat(arrived, now, effects);
            case RepliesArrived arrived ->
                active.ifPresent(current -> current.handleReplies(arrived.replies(), now, effects));
            case Tick tick -> tick(now, effects);
            case Committed committed -> committed(committed, now, effects);
            case CaughtUp _ -> caughtUp = true;
            case Restored restored -> state.replaceWith(MetadataCodec.decodeState(restored.snapshot()));
            case ActivityChanged changed -> activity(changed, now, effects);
            case ProposalCompleted completed ->
                active.ifPresent(
                        current -> current.proposalCompleted(completed.proposal(), completed.outcome(), now, effects));
            case LinkChanged changed -> link(changed, now, effects);
            case AdminRequested requested -> submit(requested, now, effects);
            case ControllerInput.Recovered recovered -> recoveredMillis = OptionalLong.of(recovered.atMillis());
            case ControllerInput.VotersObserved observed ->
                active.ifPresent(current -> current.votes.observed(observed.voters(), now, effects));
            case ControllerInput.VoteChanged result ->
                active.ifPresent(current -> current.voteChanged(result, now, effects));
            case ControllersProbed probed -> {
                controllers.clear();
                controllers.putAll(probed.controllers());
            }
        }
        active.ifPresent(current -> current.flush(() -> ++proposals, now, effects));
        checkSettings(effects);
        updateIdle(input, now);
    }

    /** Any input ends the idle state, except a controller probe and a heartbeat from a quiesced worker. */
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

    /** Returns the current tick interval. Any input may shorten it. */
    public long tickMillis() {
        return idle ? IDLE_TICK_MILLIS : TICK_MILLIS;
    }

    /** Compares the startup settings with the cluster's, once. */
    private void checkSettings(Consumer<ControllerEffect> effects) {
        if (!settingsChecked
                && (caughtUp || active.isPresent())
                && state.settings().isPresent()) {
            settingsChecked = true;
            settings.conflict(state.settings().get())
                    .ifPresent(line -> effects.accept(new ControllerEffect.SettingsConflict(line)));
            Stream.concat(
                            settings.superseded(state.settings().get()).stream(),
                            newCluster.superseded(state.redisConfig()).stream())
                    .forEach(line -> effects.accept(new Log(Log.Severity.WARNING, line)));
        }
    }

    /** Detects a stalled event loop, so that workers are not suspected for heartbeats that it could not receive. */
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
        // A standby logs this too; otherwise its setting would go unnoticed until a failover.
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
                && active.filter(current -> current.epoch == epoch).isPresent()) {
            return;
        }
        active.ifPresent(current -> current.deactivate(activeController, effects));
        active = changed.activity().active()
                ? Optional.of(new ActiveController(
                        settings, state, newCluster, epoch, links, controllers, maps, rules, recoveredMillis, now))
                : Optional.empty();
        active.ifPresent(_ -> effects.accept(new ControllerEffect.Connect(state.addresses())));
    }

    private void link(LinkChanged changed, Now now, Consumer<ControllerEffect> effects) {
        links.put(changed.worker(), changed.link());
        active.ifPresent(current -> current.linkChanged(changed, now, effects));
    }

    private void submit(AdminRequested requested, Now now, Consumer<ControllerEffect> effects) {
        refusal(requested.request().allowedBeforeSalvage())
                .ifPresentOrElse(
                        problem -> effects.accept(new AdminReply(requested.requestId(), Optional.of(problem))),
                        () -> active.orElseThrow()
                                .adminRequests
                                .submit(requested.requestId(), requested.request(), now, effects));
    }

    /** Returns why this controller makes no change now; empty if it does. */
    private Optional<String> refusal(boolean isAllowedBeforeSalvage) {
        if (active.isEmpty()) {
            return Optional.of(AdminRequest.NOT_ACTIVE);
        }
        if (active.get().migration.isPending()) {
            return Optional.of(LevelMigration.PENDING);
        }
        return awaitsSalvage() && !isAllowedBeforeSalvage ? Optional.of(AWAITS_SALVAGE) : Optional.empty();
    }

    /** Whether all commands committed before startup have been applied. */
    public boolean caughtUp() {
        return caughtUp;
    }

    public boolean active() {
        return active.isPresent();
    }

    /** Returns the applied state. The caller must not modify it. */
    public ClusterState state() {
        return state;
    }

    public ClusterMap map() {
        return maps.map();
    }

    /** Returns the registered workers, sorted by ID; empty on a standby. */
    public List<WorkerView> workers(Now now) {
        return active.map(current -> new WorkerViews(state, current).all(now)).orElse(List.of());
    }

    /** Returns all partitions. The controller must be active. */
    public ClusterView partitions(Now now) {
        return new PartitionViews(state, active.orElseThrow(), now).all();
    }

    /**
     * Returns the failures that the cluster survives now. The controller must be active.
     *
     * @param view the current result of {@link #partitions}
     * @param address the URL that further nodes can join
     */
    public Survival survival(ClusterView view, String address) {
        ActiveController current = active.orElseThrow();
        return view.partitions().isEmpty() && !current.salvage.isRequired()
                ? Survival.EMPTY
                : new SurvivalReport(state, current, new Redundancy(state, current, view, controllers), address)
                        .survival();
    }

    /** Returns the release of each controller as of the last probe; empty before the first. */
    public SortedMap<String, Software> controllers() {
        return Collections.unmodifiableSortedMap(controllers);
    }

    /** Returns the members of the group as last observed; empty on a standby. */
    public SortedSet<String> voters() {
        return active.map(current -> current.votes.voters()).orElse(Collections.emptySortedSet());
    }

    /** Returns the controllers that the running nodes have announced; empty on a standby. */
    public List<NodeController> nodeControllers() {
        return active.stream()
                .flatMap(current -> current.workers.all().stream())
                .filter(WorkerTracker::up)
                .flatMap(tracker -> tracker.controller.stream())
                .toList();
    }

    /** Returns how many partitions have adopted the cluster's settings. */
    public SettingsProgress settingsProgress() {
        return new SettingsRollout(state, active).progress();
    }

    /**
     * Whether the state may be missing committed changes, so that no directives are sent until an operator confirms a
     * salvage.
     */
    public boolean awaitsSalvage() {
        return active.filter(current -> current.salvage.isRequired()).isPresent();
    }

    /**
     * Returns why the membership change is not allowed; empty if it is.
     *
     * @param releases the release of each controller, including the new one
     */
    public Optional<String> groupProblem(GroupChange change, Map<String, Software> releases) {
        return refusal(false).or(() -> change.problem(state.level(), releases));
    }

    public Maintenance maintenance() {
        List<String> draining = state.drained().stream()
                .filter(id -> state.needsAnyLoop(id)
                        || active.filter(current -> current.votes.mayHaveVote(id))
                                .isPresent())
                .toList();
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
                .filter(salvage -> !salvage.partitions().isEmpty())
                .map(salvage -> "salvaged at " + Instant.ofEpochMilli(salvage.atMillis()));
        Stream<String> restore = state.backup().restore().stream()
                .filter(last -> last.stage() == Restore.Stage.INSTALLING || last.stage() == Restore.Stage.DONE)
                .map(last -> "restored from a backup in term " + last.position().term());
        return Stream.concat(salvages, restore).toList();
    }

    /** Returns what a salvage would discard now; empty on a standby. */
    public Optional<SalvagePlan> salvagePlan(Now now) {
        return active.map(current -> current.salvage.plan(now));
    }

    /** Returns the predicted result of a change; empty on a standby. */
    public Optional<ChangePlan> plan(ChangePlan.Change change, Now now) {
        return active.map(current -> new ChangePlanner(state, current, change, now).plan());
    }

    /** Returns the recent events, oldest first; empty on a standby. */
    public List<ClusterEvent> events() {
        return active.map(current -> current.events.all()).orElse(List.of());
    }

    public int workersUp() {
        return active.map(current -> current.workers.up()).orElse(0);
    }

    /** Returns the ID of a backup round that starts now. The controller must be active. */
    public RoundId round(Now now) {
        return active.orElseThrow().round(now);
    }
}
