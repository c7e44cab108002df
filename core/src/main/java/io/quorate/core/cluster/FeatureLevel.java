package io.quorate.core.cluster;

/**
 * A feature level identifies the formats of records, messages and files that a node supports. It increases with every
 * release that adds a format.
 *
 * <p>The cluster's feature level is the lowest of all its nodes. No format above it is stored, which makes
 * rolling upgrades and rollbacks possible. Messages up to {@link #OLDEST_PEER} are sent at any level. A cluster is below
 * that level only if it has the data of an older release, and some node has not reported since.
 */
public final class FeatureLevel {
    /** The feature level of the first release, which does not report one. */
    public static final int FIRST = 0;

    /** Adds the removal of workers. */
    public static final int FORGET = 1;

    /** Adds access rules and drains. */
    public static final int ACCESS_AND_DRAINS = 2;

    /** The feature level of release 0.2.0. It adds backups, salvages, regions and changes of the controller group. */
    public static final int V0_2 = 3;

    /** The feature level that release 0.3.0 introduces. */
    public static final int V0_3 = 4;

    /** The feature level of release 0.4.0. It adds large Redis requests, Redis endpoints and the CRC16 partitioner. */
    public static final int V0_4 = 5;

    /**
     * The feature level of release 0.5.0. It adds Redis settings, key counts, detached pages, pages that are logged before their key, and
     * chunked strings of up to 1 MiB.
     */
    public static final int V0_5 = 6;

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
