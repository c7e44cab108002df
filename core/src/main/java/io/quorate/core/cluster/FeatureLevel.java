package io.quorate.core.cluster;

/**
 * Says which forms of records, messages and files a process reads and writes, as a number that grows with every release
 * that adds one.
 *
 * <p>The cluster's level is the lowest of all its processes. Nothing above it goes into logs, frames, snapshots or
 * folders, so that a cluster works while its processes are replaced by newer ones, and back.
 */
public final class FeatureLevel {
    /** The level of the first release, which does not report it. */
    public static final int FIRST = 0;

    /** The feature level that release 0.3.0 introduces. */
    public static final int V0_3 = 4;

    /** The level of this release. */
    public static final int CURRENT = V0_3;

    private FeatureLevel() {}
}
