package io.quorate.node.cluster;

import io.quorate.node.EmbeddedController;
import io.quorate.node.EmbeddedWorker;
import io.quorate.node.EventLoops;
import io.quorate.node.Node;
import io.quorate.node.NodeListener;
import io.quorate.node.NodeOptions;
import io.quorate.node.OldGeneration;
import io.quorate.node.config.InvalidSettingsException;
import io.quorate.node.config.PropertiesFile;
import io.quorate.node.config.Settings;
import io.vertx.core.Vertx;
import java.util.Map;

/** Runs all nodes in this process, where they may share event loops. */
final class EmbeddedNodeFactory implements NodeFactory {
    private static final long CLOSE_SECONDS = 5;

    private final Vertx vertx;

    EmbeddedNodeFactory(int nodes) {
        this.vertx = EventLoops.open(nodes);
        OldGeneration.collectEarly();
    }

    @Override
    public Node create(ClusterPlan cluster, NodePlan plan, NodeDirectory directory, NodeListener listener)
            throws InvalidSettingsException {
        Settings settings =
                Settings.of(plan.role(), cluster.flags(plan, directory.data()), Map.of(), PropertiesFile.NONE);
        NodeOptions options = new NodeOptions(settings, false);
        return plan.isWorker()
                ? new EmbeddedWorker(vertx, options.worker(cluster.workers()), listener)
                : new EmbeddedController(vertx, options.controller(), listener);
    }

    @Override
    public void close() {
        EventLoops.close(vertx, CLOSE_SECONDS);
    }
}
