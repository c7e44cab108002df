package io.quorate.cli.cluster;

import io.quorate.cli.node.Node;
import io.quorate.cli.node.NodeListener;

/** Runs each node in a child process. */
final class ChildNodeFactory implements NodeFactory {
    @Override
    public Node create(ClusterPlan cluster, NodePlan plan, NodeDirectory directory, NodeListener listener) {
        return new ChildNode(cluster, plan, directory, listener);
    }

    @Override
    public void close() {}
}
