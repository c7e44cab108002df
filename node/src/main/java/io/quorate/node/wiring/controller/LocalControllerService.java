package io.quorate.node.wiring.controller;

import io.quorate.core.access.AccessRules;
import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.cluster.RedisConfig;
import io.quorate.core.cluster.Software;
import io.quorate.core.message.Heartbeat;
import io.quorate.core.message.HeartbeatResponse;
import io.quorate.core.port.AdminRequest;
import io.quorate.core.port.ChangePlan;
import io.quorate.core.port.ClusterEvent;
import io.quorate.core.port.ControllerService;
import io.quorate.core.port.ControllerService.ClusterView;
import io.quorate.core.port.ControllerService.ControllerStatus;
import io.quorate.core.port.ControllerService.Maintenance;
import io.quorate.core.port.ControllerService.SettingsProgress;
import io.quorate.core.port.ControllerService.WorkerView;
import io.quorate.core.port.SalvagePlan;
import io.quorate.core.port.Survival;
import io.quorate.node.access.Authenticator;
import io.quorate.node.access.Secrets;
import io.quorate.platform.text.Urls;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Implements {@link ControllerService} on the local core: requests become inputs, and effects complete the callbacks.
 */
final class LocalControllerService implements ControllerService {
    private final ControllerLoop loop;
    private final ControllerOptions options;
    private final Supplier<Optional<String>> activeController;
    private final Supplier<Software> software;
    final HeartbeatCache idleWorkers;
    private final AccessChangeQueue accessChanges;

    /** @param activeController supplies the HTTP address of the active controller, if known */
    LocalControllerService(
            ControllerLoop loop,
            ControllerOptions options,
            Supplier<Optional<String>> activeController,
            Supplier<Software> software) {
        this.loop = loop;
        this.options = options;
        this.activeController = activeController;
        this.software = software;
        this.accessChanges = new AccessChangeQueue(
                this::access, (rules, callback) -> submit(new AdminRequest.SetAccess(rules), callback));
        this.idleWorkers = new HeartbeatCache(loop::heartbeat, loop::send);
    }

    @Override
    public void heartbeat(Heartbeat heartbeat, Consumer<HeartbeatResponse> callback) {
        loop.heartbeat(heartbeat, response -> {
            // The core of a node without a vote does not know the active controller.
            callback.accept(
                    response instanceof HeartbeatResponse.NotActive(Optional<String> known)
                                    && options.node().hasBothRoles()
                            ? new HeartbeatResponse.NotActive(
                                    activeController.get().or(() -> known))
                            : response);
            idleWorkers.record(heartbeat, response);
        });
    }

    @Override
    public ClusterMap map() {
        return loop.core.map();
    }

    @Override
    public List<WorkerView> workers() {
        return loop.core.workers(loop.now());
    }

    @Override
    public List<ClusterEvent> events() {
        return loop.core.events();
    }

    @Override
    public ClusterView partitions() {
        return loop.core.partitions(loop.now());
    }

    @Override
    public Optional<Survival> survival(ClusterView view) {
        return loop.core.active()
                ? Optional.of(loop.core.survival(view, activeController.get().orElse("URL")))
                : Optional.empty();
    }

    @Override
    public SettingsProgress settingsProgress() {
        return loop.core.settingsProgress();
    }

    @Override
    public void submit(AdminRequest request, Consumer<Optional<String>> callback) {
        loop.submit(request, callback);
    }

    @Override
    public ChangePlan plan(ChangePlan.Change change) {
        return loop.core.plan(change, loop.now()).orElseThrow();
    }

    @Override
    public SalvagePlan salvagePlan() {
        return loop.core.salvagePlan(loop.now()).orElseThrow();
    }

    @Override
    public Maintenance maintenance() {
        return loop.core.maintenance();
    }

    @Override
    public RedisConfig redisConfig() {
        return loop.core.state().redisConfig();
    }

    @Override
    public boolean wantsProfile() {
        return options.config().wantsProfile();
    }

    @Override
    public AccessRules access() {
        return loop.core.state().access();
    }

    @Override
    public void access(UnaryOperator<AccessRules> change, Consumer<Optional<String>> callback) {
        accessChanges.add(change, callback);
    }

    @Override
    public void hash(String password, List<String> known, Consumer<String> callback) {
        Thread.ofVirtual().name("password").start(() -> {
            String hash = Secrets.hash(password, known);
            loop.run(() -> callback.accept(hash));
        });
    }

    @Override
    public NewToken newToken() {
        String secret = Secrets.newToken();
        return new NewToken(Secrets.newId(), secret, Secrets.digest(secret));
    }

    @Override
    public ControllerStatus status() {
        boolean active = loop.core.active();
        Optional<String> activeAddress = activeController.get();
        SequencedMap<String, Boolean> checks = new LinkedHashMap<>();
        checks.put("a controller is active", active || activeAddress.isPresent());
        return new ControllerStatus(
                options.id(),
                active,
                activeAddress,
                loop.core.map().cluster(),
                loop.core.workersUp(),
                loop.core.map().processes(),
                checks,
                software.get(),
                loop.core.state().level(),
                loop.core.controllers(),
                isOpen());
    }

    private boolean isOpen() {
        return access().allowsAnonymous()
                && !options.node().config().security().isProtected()
                && Stream.concat(
                                Stream.of(options.network().host()),
                                loop.core.map().workers().values().stream()
                                        .map(worker -> String.valueOf(Urls.host(worker.http()))))
                        .anyMatch(Authenticator::isExposed);
    }
}
