package io.quorate.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.quorate.client.http.ConnectionSecurity;
import io.quorate.transfer.admin.Http;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class ReadinessCheckTest {
    private static final byte[] HEALTHY = """
        {"status":"controller up","workers_count":1,"workers_registered":1,"id":"c1","active":true,"ready":true,
         "workers":[{"id":"w1","address":"","status":"up","lastHeartbeatMillisAgo":0,"peer":"","zone":"","disk":"",
                     "incarnation":1,"phi":0,"clockSkewMillis":0,"leads":1,"holds":1}],
         "summary":{"partitions":1,"replicas":1,"writeQuorum":1,"underReplicated":0,"leaderless":0,"moving":0,
                    "mapVersion":1,"inForce":[],"behind":0,"waitsFor":"","draining":[],"drained":[],"warnings":[],
                    "awaitsSalvage":false,"salvages":[],"partitioner":"sha256"},
         "partitions":[]}
        """.getBytes(StandardCharsets.UTF_8);

    @Test
    void securingContinuesOnceTheControllerRejectsAnonymousRequests() throws IOException {
        AtomicBoolean required = new AtomicBoolean();
        HttpServer controller = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        controller.createContext("/", exchange -> {
            exchange.sendResponseHeaders(required.get() ? 401 : 200, HEALTHY.length);
            exchange.getResponseBody().write(HEALTHY);
            exchange.close();
        });
        controller.start();
        ClusterPlan plan =
                new ClusterPlan(1, 1, controller.getAddress().getPort(), 1, 1, 1, "json", false, Map.of(), false);
        try (Http http = new Http(ConnectionSecurity.DEFAULT)) {
            ReadinessCheck readiness =
                    new ReadinessCheck(http, plan, () -> required.getAndSet(true) ? List.of() : List.of("w1"));

            assertThat(readiness.unmetConditions()).containsExactly("w1");
            assertThat(readiness.unmetConditions()).isEmpty();
        } finally {
            controller.stop(0);
        }
    }
}
