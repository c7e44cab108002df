package io.quorate.core.controller.placement;

import io.quorate.api.Limits;
import io.quorate.core.cluster.Zones;
import java.util.List;

/**
 * Scores a zone for a replica; lower is better. Sharing a region with another replica costs most, then sharing a zone,
 * then being outside the leader region. Of three replicas in two regions, two are therefore in the leader region.
 *
 * <p>A move to a better zone lowers the partition's sum over all pairs, so moves cannot oscillate.
 *
 * @param leaderRegion empty for none
 */
record PlacementPenalty(String leaderRegion) {
    private static final int OUTSIDE_LEADER_REGION = 1;
    private static final int SAME_ZONE = 2;
    private static final int SAME_REGION = SAME_ZONE * (Limits.MAX_REPLICAS + 1);

    /** A worker without a zone or region shares it with no other worker. */
    int of(String zone, List<String> zonesOfOthers) {
        String region = Zones.region(zone);
        int penalty = inLeaderRegion(zone) ? 0 : OUTSIDE_LEADER_REGION;
        for (String other : zonesOfOthers) {
            penalty += !zone.isEmpty() && zone.equals(other) ? SAME_ZONE : 0;
            penalty += !region.isEmpty() && region.equals(Zones.region(other)) ? SAME_REGION : 0;
        }
        return penalty;
    }

    boolean inLeaderRegion(String zone) {
        return leaderRegion.isEmpty() || Zones.isIn(zone, leaderRegion);
    }
}
