package io.quorate.node.cluster;

import io.quorate.node.Node;
import io.quorate.node.NodeListener;
import io.quorate.node.config.InvalidSettingsException;

/** Creates the nodes of a local cluster, either embedded in this process or as child processes. */
interface NodeFactory extends AutoCloseable {
    /** Creates the node without starting it. */
    Node create(ClusterPlan cluster, NodePlan plan, NodeDirectory directory, NodeListener listener)
            throws InvalidSettingsException;

    @Override
    default void close() {}
}
