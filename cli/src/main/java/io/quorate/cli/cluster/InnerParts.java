package io.quorate.cli.cluster;

import io.quorate.cli.node.ControllerPart;
import io.quorate.cli.node.EventLoops;
import io.quorate.cli.node.OldObjects;
import io.quorate.cli.node.Part;
import io.quorate.cli.node.PartListener;
import io.quorate.cli.node.PartOptions;
import io.quorate.cli.node.WorkerPart;
import io.quorate.server.config.PropertiesFile;
import io.quorate.server.config.Settings;
import io.quorate.server.config.SettingsRefusedException;
import io.vertx.core.Vertx;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Parts within this process; some may share an event loop. */
final class InnerParts implements PartFactory {
    private static final long CLOSE_SECONDS = 5;

    private final Vertx vertx;

    InnerParts(int parts) {
        this.vertx = EventLoops.open(parts);
        OldObjects.collectEarly();
    }

    @Override
    public Part make(ClusterPlan cluster, PartPlan plan, PartFolder folder, PartListener listener)
            throws SettingsRefusedException {
        Settings settings = Settings.of(plan.role(), cluster.flags(plan, folder.data()), Map.of(), PropertiesFile.NONE);
        PartOptions options = new PartOptions(settings, false);
        return plan.isWorker()
                ? new WorkerPart(vertx, options.worker(cluster.workers()), listener)
                : new ControllerPart(vertx, options.controller(), listener);
    }

    @Override
    public void close() {
        try {
            vertx.close().toCompletionStage().toCompletableFuture().get(CLOSE_SECONDS, TimeUnit.SECONDS);
        } catch (java.util.concurrent.ExecutionException | java.util.concurrent.TimeoutException e) {
            org.slf4j.LoggerFactory.getLogger(InnerParts.class).debug("The event loops end with the process", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
