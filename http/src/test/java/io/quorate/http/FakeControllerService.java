package io.quorate.http;

import io.quorate.core.access.AccessRules;
import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.cluster.RedisConfig;
import io.quorate.core.cluster.SalvageRecord;
import io.quorate.core.message.Heartbeat;
import io.quorate.core.message.HeartbeatResponse;
import io.quorate.core.port.AdminRequest;
import io.quorate.core.port.ChangePlan;
import io.quorate.core.port.ClusterEvent;
import io.quorate.core.port.ControllerService;
import io.quorate.core.port.ControllerService.Maintenance;
import io.quorate.core.port.SalvagePlan;
import io.quorate.core.port.Survival;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** A controller with configurable responses. */
final class FakeControllerService implements ControllerService {
    final List<Heartbeat> heartbeats = new ArrayList<>();
    final List<SettingChange> changes = new ArrayList<>();
    final SequencedMap<String, Boolean> checks = new LinkedHashMap<>();
    final List<WorkerView> workers = new ArrayList<>();
    HeartbeatResponse response = new HeartbeatResponse.Accepted(
            FakeWorkerService.CLUSTER, 1, false, Optional.empty(), Optional.empty(), 7, false, RedisConfig.NONE);
    Optional<String> rejection = Optional.empty();
    boolean active = true;
    Optional<String> activeController = Optional.empty();
    ClusterMap map = ClusterMap.EMPTY;
    SettingsProgress progress = new SettingsProgress(List.of(new SettingsProgress.InForce(3, 2, 1)), 0, "");
    ClusterView view = new ClusterView(List.of(), 3, 2, 0, 0, 0, 7);

    FakeControllerService() {
        checks.put("metadata log is open", true);
    }

    @Override
    public void heartbeat(Heartbeat heartbeat, Consumer<HeartbeatResponse> callback) {
        heartbeats.add(heartbeat);
        callback.accept(response);
    }

    @Override
    public ClusterMap map() {
        return map;
    }

    @Override
    public List<WorkerView> workers() {
        return workers;
    }

    @Override
    public ClusterView partitions() {
        return view;
    }

    @Override
    public Optional<Survival> survival(ClusterView current) {
        return Optional.of(Survival.EMPTY);
    }

    @Override
    public SettingsProgress settingsProgress() {
        return progress;
    }

    @Override
    public void submit(AdminRequest request, Consumer<Optional<String>> callback) {
        if (request instanceof AdminRequest.Configure(SettingChange change)) {
            changes.add(change);
        } else if (request instanceof AdminRequest.SetRedis(RedisConfig config)) {
            redisConfig = config;
        }
        callback.accept(request instanceof AdminRequest.Salvage ? salvagePlan().problem() : rejection);
    }

    AccessRules rules = AccessRules.NONE;
    volatile int level = 1;
    volatile RedisConfig redisConfig = RedisConfig.NONE;

    /** Reports the result of each change of the rules. */
    volatile Executor decisions = Runnable::run;

    @Override
    public AccessRules access() {
        return rules;
    }

    @Override
    public void access(UnaryOperator<AccessRules> change, Consumer<Optional<String>> callback) {
        AccessRules next = change.apply(rules);
        Optional<String> problem = next.problem();
        if (problem.isEmpty()) {
            rules = next;
        }
        decisions.execute(() -> callback.accept(problem));
    }

    @Override
    public void hash(String password, List<String> known, Consumer<String> callback) {
        callback.accept("hash of " + password);
    }

    @Override
    public NewToken newToken() {
        return new NewToken("t1", "secret", "digest");
    }

    @Override
    public ControllerStatus status() {
        long up = workers.stream()
                .filter(worker -> worker.status() == WorkerView.Status.UP)
                .count();
        return new ControllerStatus(
                "c1",
                active,
                activeController,
                Optional.of(FakeWorkerService.CLUSTER),
                (int) up,
                workers.size(),
                checks,
                ClusterSamples.SOFTWARE,
                level,
                new TreeMap<>(Map.of("c1", ClusterSamples.SOFTWARE)),
                false);
    }

    @Override
    public ChangePlan plan(ChangePlan.Change question) {
        return new ChangePlan(Optional.of("asked " + question), List.of());
    }

    @Override
    public SalvagePlan salvagePlan() {
        return new SalvagePlan(
                SalvageRecord.Kind.REPLICAS, Optional.of("nothing is lost"), List.of(), List.of(), List.of());
    }

    @Override
    public Maintenance maintenance() {
        return Maintenance.NONE;
    }

    @Override
    public List<ClusterEvent> events() {
        return List.of(new ClusterEvent(
                0, ClusterEvent.Kind.ELECTED, "w2", 16, "w2 is elected in 16 partitions", "w1 is suspected"));
    }

    @Override
    public RedisConfig redisConfig() {
        return redisConfig;
    }
}
