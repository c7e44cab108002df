package io.quorate.acceptance.torture.client;

import io.quorate.acceptance.harness.ClusterStatus;
import io.quorate.acceptance.harness.Polling;
import io.quorate.acceptance.harness.RedisConnection;
import io.quorate.acceptance.torture.cluster.RunPlan;
import io.quorate.acceptance.torture.cluster.TorturedCluster;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Checks that within ten seconds every worker that is not degraded sends Sentinel and cluster clients only to the leaders. */
public record MastersCheck(TorturedCluster cluster) {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final String NAME = "mymaster";

    public void run() {
        Polling.untilSolved(TIMEOUT, this::problem).ifPresent(cluster.violations::violation);
    }

    private Optional<String> problem() {
        ClusterStatus status = cluster.view().status();
        Map<Integer, String> leaders = status.leaders();
        String master = leaders.get(RunPlan.partitionOf(NAME));
        Set<String> fit = new TreeSet<>(RunPlan.WORKERS);
        fit.removeAll(status.degraded().keySet());
        for (String worker : fit) {
            try {
                String named =
                        call(worker, TorturedCluster.SENTINEL_PORT_OFFSET, "SENTINEL", "GET-MASTER-ADDR-BY-NAME", NAME);
                String slots = call(worker, TorturedCluster.CLUSTER_PORT_OFFSET, "CLUSTER", "SLOTS");
                if (master == null
                        || !named.endsWith(" " + cluster.redisAddress(master).getPort() + "]")
                        || RunPlan.WORKERS.stream()
                                .anyMatch(each -> leaders.containsValue(each) != hasSlots(each, slots))) {
                    return Optional.of("%s names the master %s and the slots %s, but the leaders are %s"
                            .formatted(worker, named, slots, leaders));
                }
            } catch (IOException e) {
                return Optional.of(worker + " names no master: " + e);
            }
        }
        return Optional.empty();
    }

    private boolean hasSlots(String worker, String slots) {
        InetSocketAddress address = cluster.redisAddress(worker);
        return slots.contains(
                address.getHostString() + ", :" + (address.getPort() + TorturedCluster.CLUSTER_PORT_OFFSET));
    }

    private String call(String worker, int portOffset, String... command) throws IOException {
        try (RedisConnection connection = cluster.connectRedis(worker, portOffset)) {
            return connection.call(command);
        }
    }
}
