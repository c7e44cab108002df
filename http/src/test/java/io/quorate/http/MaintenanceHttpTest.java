package io.quorate.http;

import static io.quorate.http.HttpFixture.send;
import static io.quorate.http.HttpFixture.sendBody;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the requests for plans, salvages and membership changes. */
class MaintenanceHttpTest {
    private static final String JSON = "Content-Type: application/json";

    private final HttpFixture fixture = new HttpFixture();
    private final int port = fixture.controller(new FakeControllerService());

    @AfterEach
    void close() {
        fixture.close();
    }

    @Test
    void aPlanCoversExactlyOneChange() throws IOException {
        assertThat(send(port, "GET", "/admin/plan?drain=w1,w2").text()).contains("Drain[workers=[w1, w2]]");
        assertThat(send(port, "GET", "/admin/plan?writeQuorum=3").text())
                .contains("replicas=Optional.empty, writeQuorum=Optional[3]");
        assertThat(send(port, "GET", "/admin/plan?lostZone=a").text()).contains("LoseZone[zone=a]");
        for (String query : List.of("", "?drain=w1&lostZone=a", "?replicas=8")) {
            assertThat(send(port, "GET", "/admin/plan" + query).text())
                    .contains("bad-request")
                    .doesNotContain("asked");
        }
    }

    @Test
    void malformedBodiesAreRejected() throws IOException {
        for (String body : List.of(
                "{}",
                "[]",
                "{\"add\":\"c4\"}",
                "{\"add\":{}}",
                "{\"remove\":1}",
                "{\"gone\":[1]}",
                "{\"add\":\"http://127.0.0.1:1\",\"remove\":\"c1\"}")) {
            for (String path : List.of("/admin/controllers", "/admin/salvage")) {
                assertThat(sendBody(port, "POST", path, body, JSON).text())
                        .contains("bad-request", "Invalid request body");
            }
        }
    }

    @Test
    void aMalformedBodyCreatesNoUser() throws IOException {
        for (String body : List.of("{\"password\": \"correct horse\"", "[]", "")) {
            assertThat(sendBody(port, "PUT", "/admin/users/bob", body, JSON).text())
                    .contains("Invalid request body");
        }
        assertThat(send(port, "GET", "/admin/access").text()).contains("\"users\":{}");
    }

    @Test
    void aBodyWithoutGrantsLeavesTheRoleUnchanged() throws IOException {
        sendBody(port, "PUT", "/admin/roles/app", "{\"grants\":[\"monitor\"]}", JSON);
        for (String body : List.of("{\"grant\":[\"admin\"]}", "{\"grants\":\"admin\"}", "{\"grants\":null}")) {
            assertThat(sendBody(port, "PUT", "/admin/roles/app", body, JSON).text())
                    .contains("Invalid request body");
        }
        assertThat(send(port, "GET", "/admin/access").text()).contains("\"app\":[\"monitor\"]");
    }

    @Test
    void aDrainRejectsUnknownMembersAndAQuotedBoolean() throws IOException {
        for (String member : List.of("\"leave\":\"false\"", "\"leave\":null", "\"comment\":\"\"")) {
            assertThat(sendBody(port, "POST", "/admin/drain", "{\"workers\":[\"w1\"]," + member + "}", JSON)
                            .text())
                    .contains("Invalid request body");
        }
        assertThat(sendBody(port, "POST", "/admin/drain", "{\"workers\":[\"w1\"]}", JSON)
                        .text())
                .isEqualTo("{\"workers\":[\"w1\"],\"leave\":true}");
    }

    @Test
    void anIncompleteMembershipChangeHasAnUnknownOutcome() throws IOException {
        assertThat(sendBody(port, "POST", "/admin/controllers", "{\"add\":\"http://127.0.0.1:1\"}", JSON)
                        .text())
                .contains("\"outcome\":\"unknown\"");
    }
}
