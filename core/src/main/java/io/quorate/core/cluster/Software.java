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
}
