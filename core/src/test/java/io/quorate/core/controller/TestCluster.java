package io.quorate.core.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.core.access.AccessRules;
import io.quorate.core.cluster.Configuration;
import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.Now;
import io.quorate.core.cluster.Software;
import io.quorate.core.controller.MetadataLog.Activity;
import io.quorate.core.controller.MetadataLog.ProposalOutcome;
import io.quorate.core.controller.liveness.Link;
import io.quorate.core.controller.output.ControllerEffect;
import io.quorate.core.controller.state.ClusterState;
import io.quorate.core.controller.state.ControllerRules;
import io.quorate.core.controller.state.ControllerSettings;
import io.quorate.core.controller.state.ElectedLeader;
import io.quorate.core.controller.state.MetadataCodec;
import io.quorate.core.controller.state.MetadataCommand;
import io.quorate.core.controller.state.MetadataRecord;
import io.quorate.core.controller.state.Move;
import io.quorate.core.controller.state.PartitionState;
import io.quorate.core.message.Directive;
import io.quorate.core.message.DirectiveReply;
import io.quorate.core.message.HealthReport;
import io.quorate.core.message.HeartbeatResponse;
import io.quorate.core.message.Message;
import io.quorate.core.port.AdminRequest;
import io.quorate.core.port.ControllerService.PartitionView;
import io.quorate.core.port.ControllerService.SettingChange;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Predicate;

/** One controller, its metadata log and fake workers, in virtual time. */
final class TestCluster {
    static final UUID CLUSTER = new UUID(77, 77);
    private static final long STEP_MILLIS = 5;
    private static final long HEARTBEAT_MILLIS = 200;

    final SortedMap<String, FakeWorker> workers = new TreeMap<>();
    final List<MetadataCommand> log = new ArrayList<>();
    final List<HealthReport.PartitionLoad> loads = new ArrayList<>();
    final List<String> logLines = new ArrayList<>();
    final List<Directive> sent = new ArrayList<>();
    final SortedMap<Long, HeartbeatResponse> responses = new TreeMap<>();
    final SortedMap<Long, Optional<String>> adminReplies = new TreeMap<>();
    final SortedSet<String> voters = new TreeSet<>(List.of("c1"));
    /** Every attempt, as a plus or a minus and the controller. */
    final List<String> voteChanges = new ArrayList<>();

    final SortedSet<String> unreachableControllers = new TreeSet<>();

    ControllerCore controller;
    ControllerSettings settings;
    boolean controllerRuns = true;

    /** Whether the log accepts commands without committing them. */
    boolean logHangs;

    /** Selects the directives to drop. */
    Predicate<Directive> lost = order -> false;

    private final Deque<ControllerEffect> effects = new ArrayDeque<>();
    private final Deque<ControllerEffect.Propose> hanging = new ArrayDeque<>();
    private long epoch;
    private long millis = 1_000_000;
    private long lastRequestId;

    TestCluster(ControllerSettings settings, int workers) {
        this.settings = settings;
        this.controller = new ControllerCore(settings, CLUSTER, ControllerRules.STANDARD);
        activate();
        for (int number = 1; number <= workers; number++) {
            add("w" + number);
        }
    }

    /** Like {@link #of(int, int, int)}, but at the feature level of the previous release. */
    static TestCluster withOldData(int workers, int replicas, int writeQuorum) {
        return atLevel(FeatureLevel.OLDEST_PEER, of(workers, replicas, writeQuorum))
                .run(1_500);
    }

    /** Restarts the controller on the metadata that a release with this feature level would have written. */
    static TestCluster atLevel(int level, TestCluster cluster) {
        List<MetadataCommand> commands = List.copyOf(cluster.log);
        cluster.log.clear();
        cluster.controller = new ControllerCore(cluster.settings, CLUSTER, ControllerRules.STANDARD);
        for (MetadataCommand command : commands) {
            var old = command.records().stream()
                    .map(record -> record instanceof MetadataRecord.LevelRaised
                            ? new MetadataRecord.LevelRaised(level)
                            : record)
                    .toList();
            cluster.commit(MetadataCodec.encode(new MetadataCommand(command.epoch(), old)));
        }
        cluster.activate();
        return cluster;
    }

    /** Creates a cluster with four partitions. */
    static TestCluster of(int workers, int replicas, int writeQuorum) {
        return of(4, workers, replicas, writeQuorum);
    }

    static TestCluster of(int partitions, int workers, int replicas, int writeQuorum) {
        ControllerSettings settings = new ControllerSettings(
                "c1",
                Optional.of(partitions),
                Optional.of(replicas),
                Optional.of(writeQuorum),
                workers,
                200,
                6_000,
                2_000,
                2,
                "",
                Optional.empty(),
                true,
                false);
        return new TestCluster(settings, workers).run(1_500);
    }

    FakeWorker add(String id) {
        FakeWorker worker = new FakeWorker(id, workers.size() + 1);
        worker.running = true;
        workers.put(id, worker);
        return worker;
    }

    FakeWorker worker(String id) {
        return Optional.ofNullable(workers.get(id)).orElseThrow();
    }

    Now now() {
        return new Now(millis * Now.NANOS_PER_MILLI, 1_700_000_000_000L + millis);
    }

    /** Activates the controller in a new epoch. */
    void activate() {
        epoch++;
        hanging.clear();
        input(new ControllerInput.ActivityChanged(new Activity(true, epoch, Optional.of("c1")), Optional.empty()));
    }

    /** Replaces the controller with a new one that has the same log and no volatile state. */
    void failOver() {
        ControllerCore next = new ControllerCore(settings, new UUID(88, 88), ControllerRules.STANDARD);
        Bytes state = MetadataCodec.encode(controller.state());
        controller = next;
        input(new ControllerInput.Restored(log.size(), state));
        activate();
    }

    TestCluster run(long forMillis) {
        for (long end = millis + forMillis; millis < end; ) {
            step();
        }
        return this;
    }

    /** Runs until the condition holds and returns the elapsed time. Fails on timeout. */
    long until(long withinMillis, Predicate<TestCluster> condition) {
        long start = millis;
        while (!condition.test(this)) {
            assertThat(millis - start).as(() -> "waited in vain; " + describe()).isLessThan(withinMillis);
            step();
        }
        return millis - start;
    }

    private void step() {
        millis += STEP_MILLIS;
        workers.values().forEach(worker -> worker.replicas.keySet().forEach(p -> worker.replicate(p, this)));
        if (!controllerRuns) {
            return;
        }
        if (millis % controller.tickMillis() == 0) {
            if (settings.isNode() && !controller.voters().equals(voters)) {
                input(new ControllerInput.VotersObserved(new TreeSet<>(voters)));
            }
            input(new ControllerInput.Tick());
        }
        int offset = 0;
        for (FakeWorker worker : workers.values()) {
            offset += 35;
            if (worker.isReachable() && (millis + offset) % HEARTBEAT_MILLIS == 0) {
                heartbeat(worker);
            }
        }
    }

    /** Sends a heartbeat from the worker and returns its request ID. */
    long heartbeat(FakeWorker worker) {
        long requestId = ++lastRequestId;
        input(new ControllerInput.HeartbeatArrived(requestId, worker.heartbeat(now().wallMillis(), this)));
        if (responses.get(requestId) instanceof HeartbeatResponse.Accepted received) {
            worker.cluster = Optional.of(received.cluster());
            worker.fullWanted = received.fullReportWanted();
            received.map().ifPresent(map -> worker.mapVersion = map.version());
            worker.access = received.access().orElse(worker.access);
        }
        return requestId;
    }

    HeartbeatResponse response(long requestId) {
        return Optional.ofNullable(responses.get(requestId)).orElseThrow();
    }

    Optional<String> configure(Optional<Integer> replicas, Optional<Integer> writeQuorum) {
        return submit(new AdminRequest.Configure(new SettingChange(replicas, writeQuorum)));
    }

    Optional<String> forget(String... ids) {
        return submit(new AdminRequest.Forget(List.of(ids)));
    }

    Optional<String> drain(boolean leave, String... ids) {
        return submit(new AdminRequest.Drain(List.of(ids), leave));
    }

    Optional<String> salvage(List<String> gone) {
        return submit(new AdminRequest.Salvage(gone));
    }

    Optional<String> submit(AdminRequest request) {
        long asked = ++lastRequestId;
        input(new ControllerInput.AdminRequested(asked, request));
        run(100);
        return Optional.ofNullable(adminReplies.get(asked)).orElseThrow();
    }

    /** Reports the current release for the controller, so that the feature level rises. */
    TestCluster upgraded() {
        input(new ControllerInput.ControllersProbed(
                new TreeMap<>(Map.of("c1", new Software("2", FeatureLevel.CURRENT)))));
        return run(1_000);
    }

    Optional<String> access(AccessRules rules) {
        return submit(new AdminRequest.SetAccess(rules));
    }

    void link(String worker, Link link) {
        input(new ControllerInput.LinkChanged(worker, link));
    }

    void input(ControllerInput input) {
        controller.handle(input, now(), effects::add);
        while (!effects.isEmpty()) {
            execute(effects.removeFirst());
        }
    }

    private void execute(ControllerEffect effect) {
        switch (effect) {
            case ControllerEffect.Propose propose -> {
                hanging.add(propose);
                commitHanging();
            }
            case ControllerEffect.SendDirectives send ->
                send.directives().directives().forEach(order -> deliver(send.worker(), order));
            case ControllerEffect.SendMap send ->
                send.workers()
                        .forEach(id -> worker(id).mapVersion = send.map() instanceof Message.MapDelta delta
                                ? delta.changes().version()
                                : ((Message.MapChanged) send.map()).map().version());
            case ControllerEffect.RequestHeartbeats call ->
                call.workers().stream()
                        .map(this::worker)
                        .filter(FakeWorker::isReachable)
                        .forEach(this::heartbeat);
            case ControllerEffect.HeartbeatReply response -> responses.put(response.requestId(), response.reply());
            case ControllerEffect.AdminReply response -> adminReplies.put(response.requestId(), response.problem());
            case ControllerEffect.Connect connect -> connect.workers().keySet().forEach(this::connect);
            case ControllerEffect.SettingsConflict contradiction -> logLines.add(contradiction.line());
            case ControllerEffect.AddVoter add -> changeVote(add.controller().id(), true);
            case ControllerEffect.RemoveVoter remove -> changeVote(remove.controller(), false);
            case ControllerEffect.Log note -> logLines.add(note.line());
        }
    }

    private void changeVote(String id, boolean votes) {
        voteChanges.add((votes ? "+" : "-") + id);
        boolean fails = unreachableControllers.contains(id);
        if (!fails) {
            var _ = votes ? voters.add(id) : voters.remove(id);
            input(new ControllerInput.VotersObserved(new TreeSet<>(voters)));
        }
        input(new ControllerInput.VoteChanged(
                epoch, Optional.of("It is not responding.").filter(_ -> fails)));
    }

    private void connect(String id) {
        if (worker(id).isReachable()) {
            link(id, Link.CONNECTED);
        }
    }

    private void deliver(String id, Directive order) {
        FakeWorker worker = worker(id);
        sent.add(order);
        if (lost.test(order) || !worker.isReachable()) {
            return;
        }
        List<DirectiveReply> answered = worker.execute(order);
        if (!answered.isEmpty()) {
            input(new ControllerInput.RepliesArrived(id, answered));
        }
    }

    void commitHanging() {
        while (!logHangs && !hanging.isEmpty()) {
            ControllerEffect.Propose propose = hanging.removeFirst();
            commit(propose.command());
            input(new ControllerInput.ProposalCompleted(propose.proposal(), new ProposalOutcome.Committed(log.size())));
        }
    }

    void commit(Bytes command) {
        log.add(MetadataCodec.decodeCommand(command));
        input(new ControllerInput.Committed(log.size(), epoch, command));
    }

    ClusterState state() {
        return controller.state();
    }

    PartitionState partition(int partition) {
        return state().partition(partition).orElseThrow();
    }

    Optional<String> leader(int partition) {
        return state().partition(partition)
                .flatMap(PartitionState::elected)
                .map(ElectedLeader::leader)
                .map(Member::worker);
    }

    List<String> members(int partition) {
        return partition(partition).configuration().members().stream()
                .map(Member::worker)
                .toList();
    }

    PartitionView view(int partition) {
        return controller.partitions(now()).partitions().get(partition);
    }

    Optional<FakeWorker.Replica> replica(int partition, Member member) {
        return Optional.ofNullable(workers.get(member.worker()))
                .filter(worker -> worker.running && worker.replicates && worker.disk.equals(member.disk()))
                .flatMap(worker -> Optional.ofNullable(worker.replicas.get(partition)));
    }

    /** Returns the partitions with a balancing move. */
    List<Integer> balancing() {
        return state().partitions().values().stream()
                .filter(each -> each.move()
                        .filter(move -> move.kind() == Move.Kind.BALANCE)
                        .isPresent())
                .map(PartitionState::partition)
                .toList();
    }

    boolean writable(int partition) {
        return state().partition(partition)
                .flatMap(PartitionState::elected)
                .flatMap(elected -> replica(partition, elected.leader()))
                .filter(replica -> replica.leading != null && replica.established)
                .isPresent();
    }

    boolean allWritable() {
        return !state().partitions().isEmpty()
                && state().partitions().keySet().stream().allMatch(this::writable);
    }

    boolean allHealthy() {
        return allWritable() && controller.partitions(now()).underReplicated() == 0;
    }

    /** Kills the worker. Connections to it are refused. */
    void kill(String id) {
        worker(id).stop();
        link(id, Link.REFUSED);
        workers.values().stream().filter(FakeWorker::isReachable).forEach(other -> other.unreachable.add(id));
        workers.values().stream().filter(FakeWorker::isReachable).forEach(this::heartbeat);
    }

    void restart(String id) {
        worker(id).start();
        workers.values().forEach(other -> other.unreachable.remove(id));
        link(id, Link.CONNECTED);
        heartbeat(worker(id));
    }

    String describe() {
        StringBuilder text = new StringBuilder();
        state().partitions()
                .values()
                .forEach(each ->
                        text.append("\n%d: term %d, leader %s, established %d, %s, kept %s, learners %s, move %s, %s"
                                .formatted(
                                        each.partition(),
                                        each.term(),
                                        leader(each.partition()),
                                        each.establishedTerm(),
                                        brief(each.configuration()),
                                        each.retained().stream()
                                                .map(kept -> kept.term() + brief(kept.configuration()))
                                                .toList(),
                                        each.learners(),
                                        each.move(),
                                        view(each.partition()).detail())));
        logLines.forEach(note -> text.append('\n').append(note));
        return text.toString();
    }

    private static String brief(Configuration configuration) {
        return configuration.members().stream()
                        .map(member -> member.worker() + '/' + member.disk().getLeastSignificantBits())
                        .toList()
                + " W=" + configuration.writeQuorum();
    }
}
