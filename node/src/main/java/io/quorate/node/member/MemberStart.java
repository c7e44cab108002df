package io.quorate.node.member;

import io.quorate.core.cluster.RedisConfig;
import io.quorate.core.port.Gate;
import io.quorate.node.jvm.JvmOptions;
import io.quorate.node.jvm.RequestClasses;
import io.quorate.node.logging.LogSetup;
import io.quorate.node.snapshot.NodeSnapshots;
import io.quorate.node.startup.DirectoryStart;
import io.quorate.node.startup.NodeHome;
import io.quorate.node.wiring.NodeContext;
import io.quorate.node.wiring.SettingsCopy;
import io.quorate.node.wiring.Supervisor;
import io.quorate.node.wiring.worker.WorkerLoops;
import io.quorate.node.wiring.worker.WorkerQueries;
import io.quorate.platform.failure.StartupException;
import io.quorate.platform.threads.Pause;
import io.quorate.resp.LoaderConnection;
import io.quorate.transfer.load.Load;
import io.quorate.transfer.load.SizeCheck;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.LoggerFactory;

/**
 * What a {@link Member} does around the start and the shutdown of its roles. Its gate keeps clients out until the worker can
 * route requests, Redis's files are loaded, and the cluster has the node's users and parameters.
 */
public final class MemberStart {
    private static final long ROUTE_POLL_MILLIS = 5;
    private static final int MAX_HOLD_POLLS = 1_000;
    private static final long DEADLINE_POLL_MILLIS = 200;
    private static final long PARAMETERS_RETRY_MILLIS = 200;

    private final Member member;
    private final NodeContext node;
    private final DirectoryStart.Prepared directory;
    private final NodeHome home;
    private final WorkerLoops loops;
    private final WorkerQueries worker;
    private final NodeSnapshots snapshots;
    private final Consumer<String> onFailure;
    private volatile List<String> unmetParameters = List.of("cluster has this node's Redis parameters");
    private volatile boolean isStopping;
    private volatile boolean isLoading;

    /** @param onFailure receives the message if the node has to stop */
    public MemberStart(Member member, WorkerLoops loops, Consumer<String> onFailure) {
        this.member = member;
        this.node = member.context;
        this.directory = member.directory;
        this.home = Member.home(node.config(), directory.snapshot().files());
        this.loops = loops;
        this.worker = loops.queries();
        this.onFailure = onFailure;
        this.snapshots = NodeSnapshots.attach(loops.first(), directory.snapshot());
        snapshots.changeSavePoints(node.config().member().savePoints());
        loops.telemetry.snapshots(
                () -> snapshots.status().lastSave(), () -> snapshots.status().failures());
    }

    public void beforeRoles() {
        String id = directory.identity().id();
        if (directory.load().isPresent()) {
            node.gate().close(id);
        } else {
            node.gate().hold();
        }
        if (directory.identity().isAlone()) {
            node.access().ifPresent(access -> node.gate().awaitUsers(id, access));
        }
    }

    public void afterRoles() {
        member.security.start(worker, member::controllers, onFailure);
        Thread.ofPlatform().daemon().name("startup").start(this::open);
        Thread.ofVirtual().name("start-deadline").start(this::limitStart);
    }

    /** Returns the conditions for serving clients that do not hold yet. */
    public List<String> unmetChecks() {
        List<String> unmet = worker.unmetChecks();
        return unmet.isEmpty() ? unmetParameters : unmet;
    }

    /** Adds what to do to the message of a failure. A failed load has its own remedy. */
    public String explain(String failure) {
        return directory.load().isPresent() ? failure : StartDeadline.explain(failure, home, hasOnlyCopy());
    }

    private boolean hasOnlyCopy() {
        return directory.identity().isAlone() && !new SettingsCopy(directory.directory()).exists();
    }

    private void limitStart() {
        StartDeadline deadline = new StartDeadline(node.config(), System.nanoTime());
        while (Pause.millis(DEADLINE_POLL_MILLIS) && !isStopping) {
            List<String> unmet = unmetChecks();
            if (unmet.isEmpty()) {
                return;
            }
            boolean isExcused = isLoading || Supervisor.isFull(home.directory());
            Optional<String> reason =
                    deadline.check(home, node.link().contact(), unmet, hasOnlyCopy(), isExcused, System.nanoTime());
            if (reason.isPresent()) {
                onFailure.accept(reason.get());
                return;
            }
        }
    }

    /** Opens the gate once the worker can serve, and has Redis's files if there are any. */
    private void open() {
        if (!directory.load().map(this::load).orElse(true)) {
            return;
        }
        // A node that waits for its cluster for longer gives its clients errors, as any worker does.
        for (int polls = 0; polls < MAX_HOLD_POLLS && !worker.canRoute(); polls++) {
            Pause.millis(ROUTE_POLL_MILLIS);
        }
        applyParameters();
        snapshots.open();
        node.gate().open();
        while (!unmetParameters.isEmpty() && !isStopping && Pause.millis(PARAMETERS_RETRY_MILLIS)) {
            applyParameters();
        }
    }

    private void applyParameters() {
        try {
            if (worker.canRoute()) {
                new ClusterParameters(
                                node.config().member().parameters(),
                                directory.state(),
                                directory.identity().isFounder())
                        .applyTo(worker::apply);
                if (directory.identity().isFounder()) {
                    worker.share(node.config().worker().redis().parameters());
                }
                unmetParameters = List.of();
            }
        } catch (IOException e) {
            unmetParameters = List.of("cluster has this node's Redis parameters (" + e.getMessage() + ")");
        }
    }

    /** No limit is enforced while the gate is closed, and a load that fails takes back the parameters. */
    private Optional<RedisConfig> limits() {
        applyParameters();
        return worker.redisConfig().filter(_ -> unmetParameters.isEmpty() && worker.canRoute());
    }

    /** Returns whether the load is complete. If not, the node stops with its gate closed. */
    private boolean load(Load load) {
        while (!isStopping && !(worker.canRoute() && unmetChecks().equals(List.of(Gate.CHECK)))) {
            Pause.millis(ROUTE_POLL_MILLIS);
        }
        isLoading = true;
        String reason;
        try {
            LoaderConnection connection = worker.connectLoader()
                    .orElseThrow(() -> new StartupException(
                            "Redis's files cannot be loaded while REDIS_PORT is off. Set it for this start."));
            load.run(
                    connection::run,
                    worker.bulkTarget(loops.first().config()),
                    new SizeCheck(this::limits, worker::countDatabases),
                    node.config().member().acceptsLoss());
            // This starts the compilation of all commands, which would have taken a core from the load.
            if (JvmOptions.compilesAhead()) {
                RequestClasses.initialize(worker::execute);
            }
            return true;
        } catch (StartupException failure) {
            reason = String.valueOf(failure.getMessage());
        } catch (IOException | RuntimeException | OutOfMemoryError failure) {
            LoggerFactory.getLogger(MemberStart.class).error("The load has failed", failure);
            reason = "Cannot load Redis's files: " + failure + ". They are unchanged, and the next start begins again.";
        }
        if (!isStopping) {
            onFailure.accept(reason);
        }
        return false;
    }

    public void beforeWorkerStops() {
        isStopping = true;
        LogSetup.silenceFailureDetection();
        snapshots.beforeStop(loops.isRunning());
        member.security.stop();
    }

    public void afterWorkerStops() {
        snapshots.afterStop();
    }
}
