package io.quorate.cli.cluster;

import io.quorate.cli.node.Node;
import io.quorate.cli.node.NodeListener;
import io.quorate.server.config.InvalidSettingsException;

/** Makes the parts of a cluster, within this process or as processes of their own. */
interface NodeFactory extends AutoCloseable {
    /** Makes the part without starting it. */
    Node create(ClusterPlan cluster, NodePlan plan, NodeDirectory directory, NodeListener listener)
            throws InvalidSettingsException;

    @Override
    void close();
}
