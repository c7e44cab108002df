package io.quorate.cli.cluster;

import io.quorate.cli.node.Part;
import io.quorate.cli.node.PartListener;

/** Makes each part a process of its own. */
final class ChildParts implements PartFactory {
    @Override
    public Part make(ClusterPlan cluster, PartPlan plan, PartFolder folder, PartListener listener) {
        return new ChildPart(cluster, plan, folder, listener);
    }

    @Override
    public void close() {}
}
