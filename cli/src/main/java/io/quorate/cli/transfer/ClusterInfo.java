package io.quorate.cli.transfer;

/**
 * The cluster that a transfer uses.
 *
 * @param id its UUID, which a resumed transfer must match; empty if unknown
 * @param partitions 0 if unknown
 */
public record ClusterInfo(String id, int partitions) {
    public static final ClusterInfo UNKNOWN = new ClusterInfo("", 0);
}
