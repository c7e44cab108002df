package io.quorate.core.cluster;

/**
 * A feature level identifies the formats of records, messages and files that a node supports. It increases with every
 * release that adds a format.
 *
 * <p>The cluster's feature level is the lowest of all its nodes. No format above it is stored, which makes
 * rolling upgrades and rollbacks possible. The controller raises a level below {@link #OLDEST_PEER}
 * before it accepts a worker, so all other code may use the formats of that level.
 */
public final class FeatureLevel {
    /** The feature level of the first release, and of a node that has not reported one. */
    public static final int FIRST = 0;

    /** The feature level of release 0.6.0. */
    public static final int V0_6 = 7;

    /** The feature level of release 0.7.0. */
    public static final int V0_7 = 8;

    /** The feature level of this release. */
    public static final int CURRENT = V0_7;

    /** The feature level before the current one, the oldest that may run in one cluster with this one. */
    public static final int OLDEST_PEER = V0_6;

    private FeatureLevel() {}
}
