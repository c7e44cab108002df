package io.quorate.core.cluster;

/**
 * A feature level identifies the formats of records, messages and files that a node supports. It increases with every
 * release that adds a format.
 *
 * <p>The cluster's feature level is the lowest of all its nodes. No format above it is stored or sent, which makes
 * rolling upgrades and rollbacks possible.
 */
public final class FeatureLevel {
    /** The feature level of the first release, which does not report one. */
    public static final int FIRST = 0;

    /** The feature level that release 0.3.0 introduces. */
    public static final int V0_3 = 4;

    /** The feature level of this release. */
    public static final int CURRENT = V0_3;

    private FeatureLevel() {}
}
