package io.quorate.transfer.collection;

import io.quorate.core.cluster.RedisConfig;
import io.quorate.core.cluster.SizeLimit;
import io.quorate.http.controller.AdminApi;
import io.quorate.transfer.admin.AdminClient;
import io.quorate.transfer.admin.RequestFailedException;
import java.util.Map;
import java.util.TreeMap;

/**
 * A database that may evict what a transfer writes.
 *
 * @param number that of its clients
 * @param bytes its size; 0 if that is unknown
 */
public record EvictingDatabase(int number, SizeLimit limit, long bytes) {
    /** Returns them by their stored numbers; none if no controller tells, as for a user without {@code monitor}. */
    public static Map<Integer, EvictingDatabase> fetch(AdminClient controllers) {
        Map<Integer, EvictingDatabase> found = new TreeMap<>();
        try {
            int swapped = controllers
                    .json("/map")
                    .path("workers")
                    .valueStream()
                    .mapToInt(worker -> worker.path("redis").path("database").asInt(0))
                    .max()
                    .orElse(0);
            for (AdminApi.Database each : controllers
                    .get("/admin/databases", AdminApi.DatabaseList.class)
                    .limited(swapped)) {
                int stored = RedisConfig.swapped(each.database(), swapped);
                SizeLimit.Policy.parse(each.policy())
                        .filter(policy -> policy.mayEvict(true))
                        .map(policy -> new SizeLimit(stored, each.maxBytes(), policy))
                        .ifPresent(limit -> found.put(
                                stored,
                                new EvictingDatabase(
                                        each.database(), limit, each.bytes().orElse(0L))));
            }
        } catch (RequestFailedException unknown) {
            // The transfer does not depend on the answer for the integrity of its keys.
        }
        return found;
    }
}
