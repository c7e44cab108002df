package io.quorate.core.cluster;

/**
 * The software that a node runs, and the machine that it runs on.
 *
 * @param version the release number, for display
 * @param level the node's {@link FeatureLevel}
 * @param certified whether the node has a certificate for mTLS with other nodes
 * @param machine as in {@link Location}
 */
public record Software(String version, int level, boolean certified, String machine) {
    public Software(String version, int level, boolean certified) {
        this(version, level, certified, "");
    }

    public Software(String version, int level) {
        this(version, level, false);
    }

    /** Placeholder for a node that has not reported. */
    public static final Software UNKNOWN = new Software("", FeatureLevel.FIRST);

    /** The first release, which does not report its version. */
    public static final Software FIRST_RELEASE = new Software("0.1.0", FeatureLevel.FIRST);

    /** Says that an older release keeps the cluster below {@link FeatureLevel#OLDEST_PEER}, and what to do. */
    public static final String CLUSTER_TOO_OLD = "the cluster is below feature level " + FeatureLevel.OLDEST_PEER
            + ", which is too low for a rolling upgrade to this release: install 0.6.0 on every node first, and start"
            + " or remove those that 'quorate status' names; or stop all nodes and start them on this release";

    public Software on(String reportedMachine) {
        return new Software(version, level, certified, reportedMachine);
    }

    /** Whether the node has reported a release that cannot run in one cluster with this one. */
    public boolean lacksPeerLevel() {
        return !equals(UNKNOWN) && level < FeatureLevel.OLDEST_PEER;
    }

    /** Says that a node {@linkplain #lacksPeerLevel is too old}, and what to do. */
    public static String tooOld(String node, String version) {
        return node + " runs release " + version + ", which is too old for a rolling upgrade to this release:"
                + " install 0.6.0 on every node first, or stop all nodes and start them on this release";
    }
}
