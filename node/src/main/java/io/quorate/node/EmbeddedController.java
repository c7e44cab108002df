package io.quorate.node;

import io.quorate.core.port.Gate;
import io.quorate.node.telemetry.Telemetry;
import io.quorate.node.wiring.Release;
import io.quorate.node.wiring.controller.ControllerMeters;
import io.quorate.node.wiring.controller.ControllerMetrics;
import io.quorate.node.wiring.controller.ControllerNode;
import io.quorate.node.wiring.controller.ControllerOptions;
import io.quorate.platform.failure.StartupException;
import io.vertx.core.Vertx;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** A controller in this process. After a full disk, it restarts when space is available. */
public final class EmbeddedController implements Node {
    private final Vertx vertx;
    private final ControllerOptions options;
    private final Gate gate;
    private final NodeListener listener;
    private final DiskFullRestart restart;
    private final Telemetry telemetry = new Telemetry(Release.SOFTWARE);
    private final ControllerMeters meters = new ControllerMeters(telemetry.registry());
    private volatile @Nullable ControllerNode node;
    private volatile Supplier<Optional<String>> activeController = Optional::empty;

    public EmbeddedController(Vertx vertx, ControllerOptions options, NodeListener listener) {
        this(vertx, options, Gate.OPEN, listener);
    }

    public EmbeddedController(Vertx vertx, ControllerOptions options, Gate gate, NodeListener listener) {
        this.gate = gate;
        this.vertx = vertx;
        this.options = options;
        this.listener = listener;
        this.restart = DiskFullRestart.on(options.directory().root());
        options.tls().ifPresent(encryption -> telemetry.certificate(encryption::expiresAt));
        telemetry.open(this::isOpen);
    }

    /** Supplies the URL of the active controller while this one is not in the group. Call it before {@link #start}. */
    public void withoutVoteForwardTo(Supplier<Optional<String>> active) {
        activeController = active;
    }

    private boolean isOpen() {
        ControllerNode running = node;
        return running != null && running.isOpen();
    }

    private String scrape(ControllerMetrics metrics) {
        meters.update(metrics);
        return telemetry.scrape();
    }

    @Override
    public String id() {
        return options.id();
    }

    @Override
    public synchronized void start() throws StartupException {
        ControllerNode started =
                ControllerNode.start(vertx, options, gate, this::scrape, telemetry::recordRequest, this::onFailure);
        started.withoutVoteForwardTo(activeController);
        node = started;
        restart.cancel();
    }

    private synchronized void restartIfPending() throws StartupException {
        if (restart.isPending()) {
            start();
        }
    }

    /** Aborts on another thread, because aborting waits for the event loop that reported the failure. */
    private void onFailure(String line) {
        Thread.ofVirtual().name("abort-" + id()).start(() -> abort(line));
    }

    private synchronized void abort(String line) {
        ControllerNode running = node;
        if (running != null) {
            node = null;
            running.abort();
            if (running.hasLostVote()) {
                restartWithoutVote();
            } else if (restart.isDiskFull(line)) {
                restart.schedule(id(), this::restartIfPending);
            } else {
                listener.exited(this, line);
            }
        }
    }

    private void restartWithoutVote() {
        LoggerFactory.getLogger(EmbeddedController.class)
                .info("This node no longer has a vote, and continues as a spare");
        try {
            start();
        } catch (StartupException e) {
            listener.exited(this, String.valueOf(e.getMessage()));
        }
    }

    @Override
    public synchronized void stop() {
        restart.cancel();
        ControllerNode running = node;
        node = null;
        if (running != null) {
            running.stop();
        }
    }

    @Override
    public boolean isRunning() {
        return node != null || restart.isPending();
    }

    /** Returns the advertised address, or an empty string while the controller is not running. */
    public String httpAddress() {
        ControllerNode running = node;
        return running == null ? "" : running.httpAddress();
    }
}
