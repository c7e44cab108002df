package io.quorate.node.wiring.worker;

import io.quorate.core.cluster.RedisEndpoints;
import io.quorate.node.config.MemoryBudget;
import io.quorate.node.config.SettingType;
import io.quorate.node.telemetry.Telemetry;
import io.quorate.node.wiring.Release;
import io.quorate.node.wiring.Service;
import io.quorate.node.wiring.Supervisor;
import io.quorate.node.wiring.stats.WorkerMeters;
import io.quorate.platform.failure.StartupException;
import io.quorate.platform.tls.NodeTls;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The worker of a node: its event loops, which start and stop together and share their metrics. */
public final class WorkerLoops implements Service {
    private final List<WorkerOptions> options;
    public final Telemetry telemetry = new Telemetry(Release.SOFTWARE);
    private final List<Supervisor<WorkerNode>> loops;

    /** @param onExit receives the failure of any loop, after which the caller stops the others */
    public WorkerLoops(Vertx vertx, List<WorkerOptions> options, Consumer<String> onExit) {
        this.options = options;
        this.loops =
                options.stream().map(loop -> supervise(vertx, loop, onExit)).toList();
        telemetry.open(
                () -> loops.getFirst().instance().filter(WorkerNode::isOpen).isPresent());
        first().node().tls().ifPresent(tls -> {
            telemetry.certificate(tls::expiresAt);
            checkAdvertisedHosts(tls, first().config().redisPorts().advertised());
        });
    }

    /** Clients that discover workers verify their certificates against the advertised names. */
    private static void checkAdvertisedHosts(NodeTls tls, RedisEndpoints redis) {
        if (redis.sentinel().isPresent() || redis.cluster().isPresent()) {
            redis.addresses()
                    .map(SettingType::hostOf)
                    .distinct()
                    .forEach(host -> tls.checkHost(host, "ADVERTISE_REDIS"));
        }
    }

    private Supervisor<WorkerNode> supervise(Vertx vertx, WorkerOptions loop, Consumer<String> onExit) {
        Telemetry own =
                options.size() == 1 ? telemetry : telemetry.ofLoop(loop.id().number());
        Supervisor<WorkerNode> supervisor = new Supervisor<>(
                loop.id().toString(),
                loop.directory().root(),
                onFailure -> WorkerNode.start(vertx, loop, own, onFailure),
                onExit);
        WorkerMeters.bind(own, () -> supervisor.instance().flatMap(WorkerNode::stats));
        return supervisor;
    }

    /** The loop that has the ID and the addresses of the worker. */
    public WorkerOptions first() {
        return options.getFirst();
    }

    /** Returns how several loops divide the memory, or a warning if the heap is too small for one. */
    public Optional<String> memoryNote() {
        MemoryBudget memory = first().memory();
        return loops.size() == 1
                ? memory.warning(1, first().config().memoryBytes())
                : Optional.of("Each of the " + loops.size() + " loops has " + (memory.tableBytes() >> 20)
                        + " MiB of MEMORY.");
    }

    public WorkerQueries queries() {
        return new WorkerQueries(loops);
    }

    /** The first loop starts alone, so that a directory of another worker gets no further loops. */
    @Override
    public void start() throws StartupException {
        loops.getFirst().start();
        Service.startAll(loops.subList(1, loops.size()));
    }

    @Override
    public void stop() {
        Service.stopAll(loops);
    }

    /** Stops immediately, without transferring leadership. */
    public void abort() {
        loops.forEach(Supervisor::abort);
    }

    @Override
    public boolean isRunning() {
        return loops.stream().allMatch(Supervisor::isRunning);
    }
}
