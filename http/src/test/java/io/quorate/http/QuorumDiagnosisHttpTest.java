package io.quorate.http;

import static io.quorate.http.HttpFixture.send;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.http.controller.GroupService.Controller;
import io.vertx.core.http.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the error message while no controller is active. */
class QuorumDiagnosisHttpTest {
    private final HttpFixture fixture = new HttpFixture();
    private final FakeControllerService survivor = new FakeControllerService();

    @AfterEach
    void close() {
        fixture.close();
    }

    private String refusal() throws IOException {
        survivor.active = false;
        ReceivedResponse response = send(fixture.controller(survivor), "GET", "/map");
        assertThat(response.status()).isEqualTo(503);
        return response.json().path("detail").stringValue();
    }

    private String member(String id, int port) {
        fixture.group.others.add(new Controller(id, "http://127.0.0.1:" + port, id + ":9000"));
        return id + " at http://127.0.0.1:" + port;
    }

    private static ServerSocket silentPort() throws IOException {
        return new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    }

    private static int closedPort() throws IOException {
        try (ServerSocket socket = silentPort()) {
            return socket.getLocalPort();
        }
    }

    @Test
    void withoutAMajorityTheUnreachableControllersAndTheRemedyAreNamed() throws IOException {
        try (ServerSocket hung = silentPort()) {
            String c2 = member("c2", hung.getLocalPort());
            String c3 = member("c3", closedPort());

            assertThat(refusal())
                    .contains("2 of the 3", c2 + " (timeout)", c3, "'quorate controller recover DATA_DIR'")
                    .doesNotContain("Try again");
        }
    }

    @Test
    void theyAreNamedWhileALostControllerIsStillConsideredActive() throws IOException {
        int port = closedPort();
        String c2 = member("c2", port);
        String c3 = member("c3", fixture.controller(new FakeControllerService()));
        survivor.activeController = Optional.of("http://127.0.0.1:" + port);

        assertThat(refusal()).contains(c2, c3 + " (that process is not a member", "controller recover");
    }

    @Test
    void withAMajorityRecoveryIsNotAdvised() throws IOException {
        HttpServer standby = HttpFixture.await(fixture.vertx
                .createHttpServer()
                .requestHandler(request -> request.response().end("{\"id\":\"c2\",\"workers_count\":0}"))
                .listen(0, "127.0.0.1"));
        String c2 = member("c2", standby.actualPort());
        String c3 = member("c3", closedPort());

        assertThat(refusal()).contains("Try again", c3, "c2:9000").doesNotContain(c2, "recover");
    }
}
