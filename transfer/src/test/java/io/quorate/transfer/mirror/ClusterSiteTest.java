package io.quorate.transfer.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.client.QuorateClient;
import io.quorate.client.http.ConnectionSecurity;
import io.quorate.core.key.Database;
import io.quorate.core.key.InternalRecord;
import io.quorate.core.key.Numbering;
import io.quorate.transfer.admin.AdminClient;
import io.quorate.transfer.cluster.Cluster;
import io.quorate.transfer.cluster.ClusterKeys;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ClusterSiteTest {
    /** A ledger of release 0.6.0 has the marker of each database, which can be alone in its batch. */
    @Test
    void markersAloneAreAbsentWithoutARequest() throws Exception {
        var keys = new ClusterKeys(
                QuorateClient.builder().address("http://127.0.0.1:1").build());
        var controllers = new AdminClient(List.of(), Duration.ofMinutes(1), ConnectionSecurity.DEFAULT);
        try (var cluster = new Cluster(keys, controllers, _ -> {
            throw new AssertionError();
        })) {
            var site = new ClusterSite("id", Numbering.DEFAULT, cluster);

            assertThat(site.read(List.of(InternalRecord.MARKER.in(Database.UNSHARDED.getFirst()))))
                    .containsExactly(Optional.empty());
        }
    }
}
