package io.quorate.core.cluster;

/**
 * The software that a node runs.
 *
 * @param version the release number, for display
 * @param level the node's {@link FeatureLevel}
 * @param certified whether the node has a certificate for mTLS with other nodes
 */
public record Software(String version, int level, boolean certified) {
    public Software(String version, int level) {
        this(version, level, false);
    }

    /** Placeholder for a node that has not reported. */
    public static final Software UNKNOWN = new Software("", FeatureLevel.FIRST);

    /** The first release, which does not report its version. */
    public static final Software FIRST_RELEASE = new Software("0.1.0", FeatureLevel.FIRST);

    /** Whether the node has reported a release that cannot run in one cluster with this one. */
    public boolean lacksPeerLevel() {
        return !equals(UNKNOWN) && level < FeatureLevel.OLDEST_PEER;
    }

    /** Says that a node {@linkplain #lacksPeerLevel is too old}, and what to do. */
    public static String tooOld(String node, String version) {
        return node + " runs release " + version + ", which is too old for a rolling upgrade to this release:"
                + " install 0.5.0 on every node first, or stop all nodes and start them on this release";
    }
}
