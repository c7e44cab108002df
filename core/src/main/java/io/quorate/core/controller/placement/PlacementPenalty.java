package io.quorate.core.controller.placement;

import io.quorate.api.Limits;
import io.quorate.core.cluster.Zones;
import java.util.List;

/**
 * Says how bad a place is for a replica. Sharing a region with another replica is worst, then sharing a zone, then being
 * away from the leaders: of three replicas in two regions, two are where the writes are committed.
 *
 * <p>A move to a better place lowers the partition's sum over all pairs, so nothing moves back and forth.
 *
 * @param leaderRegion empty for none
 */
record PlacementPenalty(String leaderRegion) {
    private static final int OUTSIDE_LEADER_REGION = 1;
    private static final int SAME_ZONE = 2;
    private static final int SAME_REGION = SAME_ZONE * (Limits.MAX_REPLICAS + 1);

    /** 0 at best. A worker that names no zone, or no region, is in one of its own. */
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
