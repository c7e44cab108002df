package io.quorate.cli.cluster;

import io.quorate.cli.node.Part;
import io.quorate.cli.node.PartListener;
import io.quorate.server.config.SettingsRefusedException;

/** Makes the parts of a cluster, within this process or as processes of their own. */
interface PartFactory extends AutoCloseable {
    /** Makes the part without starting it. */
    Part make(ClusterPlan cluster, PartPlan plan, PartFolder folder, PartListener listener)
            throws SettingsRefusedException;

    @Override
    void close();
}
