package io.quorate.cli.node;

import io.quorate.server.telemetry.Telemetry;
import io.quorate.server.wiring.Release;
import io.quorate.server.wiring.StartRefusedException;
import io.quorate.server.wiring.controller.ControllerFigures;
import io.quorate.server.wiring.controller.ControllerMeters;
import io.quorate.server.wiring.controller.ControllerNode;
import io.quorate.server.wiring.controller.ControllerOptions;
import io.vertx.core.Vertx;
import org.jspecify.annotations.Nullable;

/** A controller in this process; one whose disk was full goes on when there is room. */
public final class ControllerPart implements Part {
    private final Vertx vertx;
    private final ControllerOptions options;
    private final PartListener listener;
    private final Comeback comeback;
    private final Telemetry telemetry = new Telemetry(Release.SOFTWARE);
    private final ControllerMeters meters = new ControllerMeters(telemetry.registry());
    private volatile @Nullable ControllerNode node;

    public ControllerPart(Vertx vertx, ControllerOptions options, PartListener listener) {
        this.vertx = vertx;
        this.options = options;
        this.listener = listener;
        this.comeback = Comeback.on(options.dataDir());
        options.encryption().ifPresent(encryption -> telemetry.certificate(encryption::ends));
        telemetry.open(this::isOpen);
    }

    private boolean isOpen() {
        ControllerNode running = node;
        return running != null && running.isOpen();
    }

    private String scrape(ControllerFigures figures) {
        meters.take(figures);
        return telemetry.scrape();
    }

    @Override
    public String id() {
        return options.id();
    }

    @Override
    public synchronized void start() throws StartRefusedException {
        node = ControllerNode.start(vertx, options, this::scrape, telemetry::answered, this::ended);
        comeback.end();
    }

    private synchronized void comeBack() throws StartRefusedException {
        if (comeback.isAwaited()) {
            start();
        }
    }

    /** Off the event loop that says so, because ending waits for that loop. */
    private void ended(String line) {
        Thread.ofVirtual().name("end-of-" + id()).start(() -> abort(line));
    }

    private synchronized void abort(String line) {
        ControllerNode running = node;
        if (running != null) {
            node = null;
            running.abort();
            if (comeback.isPossible(line)) {
                comeback.await(id(), this::comeBack);
            } else {
                listener.ended(this, line);
            }
        }
    }

    @Override
    public synchronized void stop() {
        comeback.end();
        ControllerNode running = node;
        node = null;
        if (running != null) {
            running.stop();
        }
    }

    @Override
    public boolean isRunning() {
        return node != null || comeback.isAwaited();
    }

    /** The address that clients are told; empty while it does not run. */
    public String httpAddress() {
        ControllerNode running = node;
        return running == null ? "" : running.httpAddress();
    }
}
