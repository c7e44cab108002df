package io.quorate.simulation.cluster;

import io.quorate.api.Bytes;
import io.quorate.core.cluster.Now;
import io.quorate.core.cluster.RedisConfig;
import io.quorate.core.cluster.SalvageRecord;
import io.quorate.core.cluster.Software;
import io.quorate.core.controller.ControllerCore;
import io.quorate.core.controller.ControllerInput;
import io.quorate.core.controller.MetadataLog.Activity;
import io.quorate.core.controller.MetadataLog.ProposalOutcome;
import io.quorate.core.controller.MetadataLog.RejectReason;
import io.quorate.core.controller.state.ClusterState;
import io.quorate.core.controller.state.GroupChange;
import io.quorate.core.controller.state.MetadataCodec;
import io.quorate.core.controller.state.StateChanges;
import io.quorate.core.port.AdminRequest;
import io.quorate.core.port.ControllerService.SettingChange;
import io.quorate.simulation.machine.Invariant;
import io.quorate.simulation.machine.Timeline;
import io.quorate.simulation.machine.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Simulates the controller group and its metadata log, which stores committed commands on a bare majority.
 *
 * <p>One controller is active. On a failover, its pending proposal is either committed first or rejected, as in a
 * consensus log.
 */
public final class SimulatedControllers {
    private static final long ELECTION_NANOS = 700 * Now.NANOS_PER_MILLI;

    record Command(long index, long epoch, Bytes bytes) {}

    private final SimulatedCluster cluster;
    private final Timeline time;
    private final List<SimulatedController> controllers = new ArrayList<>();
    final List<Command> committed = new ArrayList<>();
    private CommittedMetadata metadata;
    /** The controllers that are certain to have every committed command. */
    private List<SimulatedController> holders = List.of();

    private int lastNumber;
    /** The shortest log that a surviving controller may have: it includes the last salvage or the cluster's creation. */
    private int minSurvivingLength = 1;

    private boolean stale;
    private long epoch = 1;
    private Optional<SimulatedController> active = Optional.empty();

    SimulatedControllers(SimulatedCluster cluster) {
        this.cluster = cluster;
        this.time = cluster.time;
        this.metadata = new CommittedMetadata(cluster.coverage);
        for (int i = 1; i <= cluster.topology.controllers(); i++) {
            controllers.add(newController());
        }
    }

    /** Starts all controllers and activates the first. */
    void start() {
        controllers.forEach(SimulatedController::start);
        activate(controllers.getFirst());
    }

    public List<SimulatedController> all() {
        return controllers;
    }

    public Optional<SimulatedController> active() {
        return active;
    }

    /** Changes the settings. Like a drain and a salvage, it needs an active controller, and is otherwise lost. */
    public void configure(int replicas, int writeQuorum) {
        submit(new AdminRequest.Configure(new SettingChange(Optional.of(replicas), Optional.of(writeQuorum))));
    }

    public void configure(RedisConfig config) {
        submit(new AdminRequest.SetRedis(config));
    }

    /** Starts or cancels a drain. */
    public void drain(String worker, boolean leave) {
        submit(new AdminRequest.Drain(List.of(worker), leave));
    }

    /** Confirms a salvage. */
    public void salvage(List<String> lostWorkers) {
        submit(new AdminRequest.Salvage(lostWorkers));
    }

    private void submit(AdminRequest request) {
        active.ifPresent(controller -> controller.submit(request));
    }

    /** Returns the controller that receives a heartbeat. With the injected bug, half of the workers stay with a deposed one. */
    Optional<SimulatedController> heartbeatTarget(String worker) {
        if (!cluster.hasBug(InjectedBug.TWO_CONTROLLERS_DECIDE) || worker.hashCode() % 2 == 0) {
            return active;
        }
        return controllers.stream().filter(this::decidesAlone).findFirst().or(() -> active);
    }

    /** Whether the injected bug keeps a deposed controller active, and unaware of its successor's commands. */
    private boolean decidesAlone(SimulatedController controller) {
        return cluster.hasBug(InjectedBug.TWO_CONTROLLERS_DECIDE)
                && !active.equals(Optional.of(controller))
                && controller.core().filter(ControllerCore::active).isPresent();
    }

    /** Returns the state that results from the committed commands. */
    public ClusterState committedState() {
        return metadata.state;
    }

    void propose(SimulatedController proposer, long proposal, Bytes command) {
        long proposedIn = epoch;
        time.within(200, 5_000, () -> {
            boolean stillActive = active.filter(proposer::equals).isPresent() && epoch == proposedIn;
            boolean late = !stillActive && epoch == proposedIn + 1 && active.isEmpty() && time.chance(0.5);
            if (stillActive && !hasMajority()) {
                failOver();
            } else if ((stillActive || late) && hasMajority() && controllers.contains(proposer)) {
                Command entry = new Command(committed.size() + 1L, proposedIn, command);
                commit(entry);
                controllers.stream()
                        .filter(controller -> !decidesAlone(controller))
                        .forEach(controller -> controller.catchUp(time.random.nextLong(50, 3_000)));
                proposer.deliverLater(
                        3_000,
                        new ControllerInput.ProposalCompleted(proposal, new ProposalOutcome.Committed(entry.index())));
            } else if (cluster.hasBug(InjectedBug.TWO_CONTROLLERS_DECIDE)) {
                proposer.commitLocally(new Command(committed.size() + 1L, proposedIn, command), proposal);
            } else {
                proposer.deliverLater(
                        100,
                        new ControllerInput.ProposalCompleted(
                                proposal, new ProposalOutcome.Rejected(RejectReason.NOT_ACTIVE, Optional.empty())));
            }
        });
    }

    private void commit(Command entry) {
        committed.add(entry);
        store();
        List<SalvageRecord> salvages = committedState().salvages();
        StateChanges changes = metadata.committed(entry.bytes(), entry.epoch());
        if (!salvages.equals(committedState().salvages())) {
            stale = false;
            minSurvivingLength = committed.size();
            cluster.coverage.record(Coverage.RareEvent.SALVAGED);
        }
        cluster.releases.checkReadBy(
                Stream.concat(ids().stream(), committedState().workers().keySet().stream()),
                Math.max(
                        committedState().level(),
                        MetadataCodec.decodeCommand(entry.bytes()).level()));
        cluster.observer().onMetadataCommitted(changes);
    }

    private void store() {
        holders = up().stream().limit(majority()).toList();
    }

    private List<SimulatedController> up() {
        return controllers.stream().filter(SimulatedController::isUp).toList();
    }

    private int majority() {
        return controllers.size() / 2 + 1;
    }

    long epoch() {
        return epoch;
    }

    boolean hasMajority() {
        return up().size() >= majority();
    }

    SimulatedController newController() {
        return new SimulatedController("c" + ++lastNumber, cluster, this);
    }

    Set<String> ids() {
        return releasesOf(controllers, _ -> Software.UNKNOWN).keySet();
    }

    /** Returns the release that each member reports when probed. */
    public SortedMap<String, Software> releases() {
        return releasesOf(controllers, this::release);
    }

    private Software release(SimulatedController controller) {
        return controller.isUp() ? cluster.releases.of(controller.id) : Software.UNKNOWN;
    }

    private static SortedMap<String, Software> releasesOf(
            List<SimulatedController> members, Function<SimulatedController, Software> releaseOf) {
        SortedMap<String, Software> releases = new TreeMap<>();
        members.forEach(each -> releases.put(each.id, releaseOf.apply(each)));
        return releases;
    }

    /**
     * Changes the membership if the production rule allows it.
     *
     * @param joining the number of new controllers
     * @param started whether the operator has started them
     */
    public void change(int joining, boolean started, List<SimulatedController> leaving) {
        if (active.isEmpty() || !hasMajority() || stale) {
            return;
        }
        List<SimulatedController> added =
                Stream.generate(this::newController).limit(joining).toList();
        added.stream().filter(_ -> started).forEach(SimulatedController::start);
        List<SimulatedController> next = new ArrayList<>(controllers);
        next.removeAll(leaving);
        next.addAll(added);
        Function<SimulatedController, Software> releaseOf = each ->
                cluster.hasBug(InjectedBug.GROUP_COUNTS_THE_DEAD) ? cluster.releases.of(each.id) : release(each);
        boolean atOnce = cluster.hasBug(InjectedBug.GROUP_CHANGES_AT_ONCE) && started && joining > 1;
        if (!atOnce && problemWith(releasesOf(next, releaseOf)).isPresent()) {
            added.forEach(SimulatedController::crash);
            return;
        }
        cluster.coverage.record(
                joining > 0 ? Coverage.RareEvent.CONTROLLER_ADDED : Coverage.RareEvent.CONTROLLER_REMOVED);
        commitMembers(next);
    }

    /** Changes the membership as a node's controller asks; returns the problem if the production rule forbids it. */
    Optional<String> changeTo(List<SimulatedController> next) {
        Optional<String> problem = problemWith(releasesOf(next, this::release));
        if (problem.isEmpty()) {
            commitMembers(next);
        }
        return problem;
    }

    private Optional<String> problemWith(SortedMap<String, Software> next) {
        return new GroupChange(ids(), next.keySet()).problem(committedState().level(), next);
    }

    private void commitMembers(List<SimulatedController> next) {
        setMembers(next);
        if (!hasMajority()
                || next.stream().filter(each -> !holders.contains(each)).count() >= majority()) {
            throw new Violation(
                    Invariant.GROUP_KEEPS_DECISIONS,
                    "the group is %s, but only %s have all committed commands"
                            .formatted(
                                    releases(),
                                    releasesOf(holders, this::release).keySet()));
        }
        store();
    }

    private void setMembers(List<SimulatedController> next) {
        controllers.stream().filter(each -> !next.contains(each)).forEach(SimulatedController::crash);
        controllers.clear();
        controllers.addAll(next);
        if (active.filter(next::contains).isEmpty()) {
            failOver();
        }
    }

    /** Loses all controllers but one, which is recovered with a prefix of the log. */
    public void loseMajority(RandomGenerator random) {
        if (stale || committed.size() < minSurvivingLength) {
            return;
        }
        committed
                .subList(random.nextInt(minSurvivingLength, committed.size() + 1), committed.size())
                .clear();
        metadata = new CommittedMetadata(cluster.coverage);
        committed.forEach(
                command -> committedState().apply(MetadataCodec.decodeCommand(command.bytes()), command.epoch()));
        SimulatedController survivor = newController();
        if (!cluster.hasBug(InjectedBug.SURVIVOR_DOES_NOT_LISTEN)) {
            survivor.markRecovered();
        }
        stale = true;
        setMembers(List.of(survivor));
        survivor.start();
    }

    /** Whether committed commands were lost and no salvage has followed. */
    public boolean isStale() {
        return stale;
    }

    /** Deposes the active controller, and elects another once a majority is up. */
    public void failOver() {
        epoch++;
        Optional<SimulatedController> before = active;
        active = Optional.empty();
        long delayMicros =
                time.random.nextLong(100, cluster.hasBug(InjectedBug.TWO_CONTROLLERS_DECIDE) ? 8_000_000 : 400_000);
        before.ifPresent(old -> old.deliverLater(
                delayMicros,
                new ControllerInput.ActivityChanged(new Activity(false, epoch, Optional.empty()), Optional.empty())));
        long electedIn = epoch;
        time.after(ELECTION_NANOS, () -> {
            if (electedIn == epoch) {
                List<SimulatedController> up = up();
                if (!hasMajority()) {
                    failOver();
                } else {
                    activate(up.get(time.random.nextInt(up.size())));
                }
            }
        });
    }

    private void activate(SimulatedController controller) {
        active = Optional.of(controller);
        store();
        controller.catchUp(1);
        controller.deliverLater(
                2,
                new ControllerInput.ActivityChanged(
                        new Activity(true, epoch, Optional.of(controller.id)), Optional.of(controller.id)));
    }
}
