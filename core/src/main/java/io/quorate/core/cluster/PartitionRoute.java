package io.quorate.core.cluster;

import java.util.List;
import java.util.Optional;

/**
 * One partition's entry in the partition map.
 *
 * @param term the latest term started
 * @param leader the leader elected in {@code term}, if any
 * @param establishedTerm the highest term whose leader is known to have committed its barrier; 0 if none
 * @param configuration the replicas of {@code term}
 * @param learners the replicas that are catching up to become members
 */
public record PartitionRoute(
        int partition,
        long term,
        Optional<Member> leader,
        long establishedTerm,
        Configuration configuration,
        List<Member> learners) {}
