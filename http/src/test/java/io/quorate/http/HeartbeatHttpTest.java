package io.quorate.http;

import static io.quorate.http.HttpFixture.sendBody;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.core.access.AccessRules;
import io.quorate.core.cluster.RedisConfig;
import io.quorate.core.cluster.Software;
import io.quorate.core.message.Heartbeat;
import io.quorate.core.message.HeartbeatResponse;
import io.quorate.core.message.HeartbeatResponse.Rejected;
import io.quorate.core.message.PartitionReport;
import io.quorate.http.outgoing.Dialer;
import io.quorate.http.outgoing.HeartbeatClient;
import io.quorate.http.outgoing.HeartbeatJson;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the JSON format of heartbeats, their HTTP handler and the worker's client. */
class HeartbeatHttpTest {
    private static final String JSON = "Content-Type: application/json";
    private static final HeartbeatResponse ACCEPTED = new HeartbeatResponse.Accepted(
            FakeWorkerService.CLUSTER,
            41,
            true,
            Optional.of(ClusterSamples.map()),
            Optional.of(ClusterSamples.access()),
            7,
            false,
            RedisConfig.NONE);

    private final HttpFixture fixture = new HttpFixture();
    private final FakeControllerService controller = new FakeControllerService();
    private final int port = fixture.controller(controller);

    @Test
    void anOldPasswordIsSentOnlyIfThereIsOne() {
        var rules = ClusterSamples.access().withUser("bob", new AccessRules.User("new", "old", List.of()));
        var response = new HeartbeatResponse.Accepted(
                new UUID(1, 2), 1, false, Optional.empty(), Optional.of(rules), 7, false, RedisConfig.NONE);

        assertThat(HeartbeatJson.write(response).asUtf8().orElseThrow())
                .contains("\"ann\":{\"password\":\"hash\",\"roles\":[\"admin\"]}")
                .contains("\"bob\":{\"password\":\"new\",\"oldPassword\":\"old\",\"roles\":[]}");
        assertThat(HeartbeatJson.readResponse(HeartbeatJson.write(response))).contains(response);
    }

    @AfterEach
    void close() {
        fixture.close();
    }

    private static String json(Heartbeat heartbeat) {
        return new String(HeartbeatJson.write(heartbeat).toArray(), StandardCharsets.UTF_8);
    }

    @Test
    void anUnauthorizedSenderIsRejected() throws IOException {
        controller.response = ACCEPTED;
        ReceivedResponse refused =
                sendBody(port, "POST", "/heartbeat", json(ClusterSamples.heartbeat(HttpFixture.STRANGER)), JSON);
        assertThat(refused.status()).isEqualTo(403);
        assertThat(refused.json().path("detail").stringValue()).contains("Only worker stranger may send");
        assertThat(controller.heartbeats).isEmpty();
    }

    /** Golden text: workers of this release send it, and controllers of the next release must read it. */
    @Test
    void theHeartbeatFormatIsStable() {
        assertThat(json(ClusterSamples.heartbeat("w1")))
                .isEqualTo("{\"version\":1,\"worker\":\"w1\",\"cluster\":\"00000000-0000-4000-8000-000000000001\","
                        + "\"disk\":\"00000000-0000-0007-0000-000000000001\",\"incarnation\":2,"
                        + "\"address\":{\"http\":\"http://127.0.0.1:8001\",\"peer\":\"127.0.0.1:9001\"},"
                        + "\"zone\":\"east\",\"draining\":false,\"writeQuorum\":2,\"wallMillis\":1700000000000,"
                        + "\"mapVersion\":9,\"quietMillis\":800,\"sequence\":41,\"full\":false,\"reports\":[{\"partition\":3,\"term\":5,"
                        + "\"role\":\"LEADER\",\"established\":true,\"last\":{\"term\":5,\"index\":120},"
                        + "\"termEnds\":[{\"term\":4,\"index\":118}],"
                        + "\"commitIndex\":118,\"appliedIndex\":117,\"sizeBytes\":4096,\"damaged\":true,\"verified\":true,\"peers\":[{\"member\":"
                        + "{\"worker\":\"w2\",\"disk\":\"00000000-0000-0007-0000-000000000002\"},\"matchIndex\":119,"
                        + "\"learner\":false,\"snapshotPercent\":-1,\"close\":true}]}],\"unreachable\":[\"w3\"],"
                        + "\"stalled\":[12],\"software\":{\"version\":\"1.2.3\",\"level\":1,\"certified\":false},\"stopped\":0,\"diskLow\":false,"
                        + "\"accessVersion\":0,\"watermark\":{\"confirmed\":2,\"sequence\":700}}");
    }

    @Test
    void theRedisEndpointsAndThePartitionerAreStableAndValidated() throws IOException {
        controller.response = ACCEPTED;
        String redis = "\"redis\":{\"standalone\":\"h:1\",\"sentinel\":null,\"cluster\":\"h:2\",\"database\":16}";
        String body = json(ClusterSamples.heartbeat("w1"))
                .replace(":9001\"", ":9001\"," + redis)
                .replace(":700}", ":700},\"partitioner\":\"crc16\"");

        assertThat(json(HeartbeatJson.readHeartbeat(Bytes.utf8(body)).orElseThrow()))
                .isEqualTo(body);
        assertThat(sendBody(port, "POST", "/heartbeat", body, JSON).status()).isEqualTo(200);
        for (String invalid : List.of(body.replace("h:2", "h"), body.replace(":16}", ":-1}"))) {
            assertThat(sendBody(port, "POST", "/heartbeat", invalid, JSON).status())
                    .isEqualTo(400);
        }
    }

    @Test
    void theFirstReleaseIsRecognizedByItsMissingVersion() {
        String later =
                ",\"software\":{\"version\":\"1.2.3\",\"level\":1,\"certified\":false},\"stopped\":0,\"diskLow\":false"
                        + ",\"accessVersion\":0,\"watermark\":{\"confirmed\":2,\"sequence\":700}";
        String whole = json(ClusterSamples.heartbeat("w1"));
        Bytes ofFirstRelease = Bytes.utf8(whole.replace(later, "")
                .replace("\"damaged\":true,\"verified\":true,", "")
                .replace("\"termEnds\":[{\"term\":4,\"index\":118}],", ""));
        assertThat(HeartbeatJson.readHeartbeat(ofFirstRelease).map(Heartbeat::software))
                .contains(Software.FIRST_RELEASE);
        assertThat(HeartbeatJson.readHeartbeat(ofFirstRelease).orElseThrow().reports())
                .noneMatch(PartitionReport::damaged)
                .noneMatch(PartitionReport::verified)
                .allMatch(report -> report.termEnds().isEmpty());
    }

    /** Golden text: controllers of this release send it, and workers of the next release must read it. */
    @Test
    void theResponseFormatIsStable() {
        String response = new String(HeartbeatJson.write(ACCEPTED).toArray(), StandardCharsets.UTF_8);
        assertThat(response)
                .startsWith("{\"version\":1,\"answer\":\"heard\",\"cluster\":\"00000000-0000-4000-8000-000000000001\","
                        + "\"sequence\":41,\"fullReportWanted\":true,\"map\":{\"version\":9,")
                .contains("\"routes\":{\"0\":{\"partition\":0,\"term\":5,\"leader\":{\"worker\":\"w2\",\"disk\":"
                        + "\"00000000-0000-0007-0000-000000000002\"},\"establishedTerm\":5,\"configuration\":"
                        + "{\"members\":[{\"worker\":\"w1\",\"disk\":\"00000000-0000-0007-0000-000000000001\"},");
        assertThat(response)
                .endsWith("\"access\":{\"version\":1,\"security\":\"REQUIRED\",\"roles\":{\"admin\":"
                        + "[{\"kind\":\"WRITE\",\"prefix\":\"\"},{\"kind\":\"MONITOR\",\"prefix\":\"\"},"
                        + "{\"kind\":\"ADMIN\",\"prefix\":\"\"}]},\"users\":{\"ann\":{\"password\":\"hash\","
                        + "\"roles\":[\"admin\"]}},\"tokens\":{\"t1\":{\"user\":\"ann\",\"hash\":\"digest\","
                        + "\"endsMillis\":99}}},\"level\":7,\"levelProblem\":null}");
        assertThat(HeartbeatJson.write(new HeartbeatResponse.NotActive(Optional.of("http://c2:8000"))))
                .isEqualTo(
                        Bytes.utf8("{\"version\":1,\"answer\":\"notActive\",\"activeController\":\"http://c2:8000\"}"));
        assertThat(HeartbeatJson.write(new HeartbeatResponse.NotReady("wait")))
                .isEqualTo(Bytes.utf8("{\"version\":1,\"answer\":\"notYet\",\"reason\":\"wait\"}"));
        assertThat(HeartbeatJson.write(new Rejected(Rejected.Kind.OLD_COPY, "copy")))
                .isEqualTo(
                        Bytes.utf8("{\"version\":1,\"answer\":\"refused\",\"kind\":\"OLD_COPY\",\"detail\":\"copy\"}"));
    }

    @Test
    void heartbeatsAndResponsesRoundTrip() {
        Heartbeat heartbeat = ClusterSamples.heartbeat("w1");
        assertThat(HeartbeatJson.readHeartbeat(HeartbeatJson.write(heartbeat))).contains(heartbeat);
        for (HeartbeatResponse response : List.of(
                ACCEPTED,
                new HeartbeatResponse.Accepted(
                        FakeWorkerService.CLUSTER,
                        1,
                        false,
                        Optional.empty(),
                        Optional.empty(),
                        8,
                        false,
                        RedisConfig.NONE),
                new HeartbeatResponse.NotActive(Optional.empty()),
                new HeartbeatResponse.NotReady("wait"),
                new Rejected(Rejected.Kind.OTHER_SETTINGS, "no"))) {
            assertThat(HeartbeatJson.readResponse(HeartbeatJson.write(response)))
                    .contains(response);
        }
    }

    @Test
    void aHeartbeatReachesTheController() throws IOException {
        controller.response = ACCEPTED;
        ReceivedResponse response = sendBody(port, "POST", "/heartbeat", json(ClusterSamples.heartbeat("w1")), JSON);
        assertThat(response.status()).isEqualTo(200);
        assertThat(HeartbeatJson.readResponse(Bytes.wrap(response.body()))).contains(ACCEPTED);
        assertThat(controller.heartbeats).containsExactly(ClusterSamples.heartbeat("w1"));
    }

    @ParameterizedTest
    @EnumSource(Rejected.Kind.class)
    void aRejectionIsBothAProblemDocumentAndAHeartbeatResponse(Rejected.Kind kind) throws IOException {
        controller.response = new Rejected(kind, "w1 is alive at http://a:1 and http://b:2");
        ReceivedResponse response = sendBody(port, "POST", "/heartbeat", json(ClusterSamples.heartbeat("w1")), JSON);
        assertThat(response.status()).isEqualTo(kind == Rejected.Kind.DUPLICATE_ID ? 409 : 400);
        assertThat(response.json().path("detail").stringValue()).contains("http://a:1 and http://b:2");
        assertThat(HeartbeatJson.readResponse(Bytes.wrap(response.body()))).contains(controller.response);
    }

    @Test
    void aWorkerIsToldToRetryOrIsRedirected() throws IOException {
        controller.response = new HeartbeatResponse.NotReady("the metadata log is not open yet");
        ReceivedResponse notYet = sendBody(port, "POST", "/heartbeat", json(ClusterSamples.heartbeat("w1")), JSON);
        assertThat(notYet.status()).isEqualTo(503);
        assertThat(notYet.header("Retry-After")).isPresent();
        controller.response = new HeartbeatResponse.NotActive(Optional.of("http://127.0.0.1:8100"));
        ReceivedResponse notActive = sendBody(port, "POST", "/heartbeat", json(ClusterSamples.heartbeat("w1")), JSON);
        assertThat(notActive.status()).isEqualTo(421);
        assertThat(notActive.json().path("activeController").stringValue()).isEqualTo("http://127.0.0.1:8100");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\"worker\":\"w1\"~\"worker\":\"../etc\"",
                "\"worker\":\"w1\"~\"worker\":null",
                "\"worker\":\"w1\",~",
                "\"incarnation\":2~\"incarnation\":0",
                "\"incarnation\":2~\"incarnation\":\"x\"",
                "\"incarnation\":2~\"incarnation\":2.5",
                "\"version\":1~\"version\":2",
                "\"version\":1,~",
                "http://127.0.0.1:8001~ftp://127.0.0.1",
                "http://127.0.0.1:8001~http://a:1/path",
                "127.0.0.1:9001~",
                "\"partition\":3~\"partition\":-1",
                "\"partition\":3~\"partition\":16384",
                "LEADER~KING",
                "\"stalled\":[12]~\"stalled\":[-1]",
                "\"stalled\":[12]~\"stalled\":[null]",
                "700}}~700}",
                "\"sequence\":700~\"sequence\":-1",
                "\"disk\":\"0000~\"disk\":\"zz",
                "\"reports\":[~\"reports\":[[",
                "\"full\":false~\"full\":\"perhaps\"",
            })
    void anInvalidHeartbeatIsRejected(String corruption) throws IOException {
        String[] parts = corruption.split("~", -1);
        String good = json(ClusterSamples.heartbeat("w1"));
        assertThat(good).contains(parts[0]);
        ReceivedResponse refused = sendBody(port, "POST", "/heartbeat", good.replace(parts[0], parts[1]), JSON);
        assertThat(refused.status()).isEqualTo(400);
        assertThat(controller.heartbeats).isEmpty();
    }

    @Test
    void aMemberOfALaterVersionIsIgnored() throws IOException {
        String later = json(ClusterSamples.heartbeat("w1")).replace("\"zone\"", "\"load\":{\"cpu\":3},\"zone\"");
        assertThat(sendBody(port, "POST", "/heartbeat", later, JSON).status()).isEqualTo(200);
        assertThat(sendBody(port, "POST", "/heartbeat", later).status()).isEqualTo(400);
    }

    @Test
    void theClientFindsTheActiveControllerAndStaysWithIt() {
        FakeControllerService standby = new FakeControllerService();
        standby.response = new HeartbeatResponse.NotActive(Optional.of("http://127.0.0.1:" + port));
        int other = fixture.controller(standby);
        controller.response = ACCEPTED;
        HeartbeatClient client = new HeartbeatClient(
                fixture.vertx, Dialer.PLAINTEXT, List.of("http://127.0.0.1:1", "http://127.0.0.1:" + other), 10_000);
        for (int i = 0; i < 3; i++) {
            assertThat(send(client))
                    .isEqualTo(new HeartbeatClient.Reply.Responded("http://127.0.0.1:" + port, ACCEPTED));
        }
        assertThat(standby.heartbeats).hasSize(1);
        assertThat(controller.heartbeats).hasSize(3);
        HttpFixture.await(client.close());
    }

    @Test
    void theClientPassesOverAnAddressThatNowBelongsToAnotherCluster() {
        FakeControllerService stranger = new FakeControllerService();
        stranger.response = new Rejected(Rejected.Kind.OTHER_CLUSTER, "no");
        controller.response = ACCEPTED;
        List<String> seeds = List.of("http://127.0.0.1:" + fixture.controller(stranger), "http://127.0.0.1:" + port);
        HeartbeatClient client = new HeartbeatClient(fixture.vertx, Dialer.PLAINTEXT, seeds, 10_000);

        assertThat(send(client)).isEqualTo(new HeartbeatClient.Reply.Responded(seeds.getLast(), ACCEPTED));
        HttpFixture.await(client.close());
    }

    @Test
    void theClientFailsOverToTheNextController() {
        controller.response = ACCEPTED;
        HeartbeatClient client = new HeartbeatClient(
                fixture.vertx,
                Dialer.PLAINTEXT,
                List.of("http://127.0.0.1:1", "nonsense", "http://127.0.0.1:" + port),
                10_000);
        assertThat(send(client)).isEqualTo(new HeartbeatClient.Reply.Responded("http://127.0.0.1:" + port, ACCEPTED));
        HttpFixture.await(client.close());
    }

    @Test
    void theClientFollowsMembershipChangesAndKeepsItsSeedAddresses() {
        controller.response = ACCEPTED;
        HeartbeatClient client =
                new HeartbeatClient(fixture.vertx, Dialer.PLAINTEXT, List.of("http://127.0.0.1:1"), 10_000);
        client.updateControllers(List.of("http://127.0.0.1:" + port, "http://127.0.0.1:2"));
        assertThat(send(client)).isEqualTo(new HeartbeatClient.Reply.Responded("http://127.0.0.1:" + port, ACCEPTED));
        client.updateControllers(List.of("http://127.0.0.1:2"));
        assertThat(((HeartbeatClient.Reply.NoResponse) send(client)).detail())
                .contains("http://127.0.0.1:2: ", "http://127.0.0.1:1: ");
        HttpFixture.await(client.close());
    }

    @Test
    void theClientReportsEachControllersFailure() {
        HeartbeatClient gone = new HeartbeatClient(
                fixture.vertx, Dialer.PLAINTEXT, List.of("http://127.0.0.1:1", "http://127.0.0.1:2"), 5_000);
        assertThat(((HeartbeatClient.Reply.NoResponse) send(gone)).detail())
                .contains("http://127.0.0.1:1: ", "http://127.0.0.1:2: ");
        HeartbeatClient late = new HeartbeatClient(fixture.vertx, Dialer.PLAINTEXT, List.of("http://127.0.0.1:1"), 0);
        assertThat(((HeartbeatClient.Reply.NoResponse) send(late)).detail()).startsWith("http://127.0.0.1:1: ");
        HttpFixture.await(late.close());
        controller.response = new HeartbeatResponse.NotActive(Optional.empty());
        HeartbeatClient leaderless = new HeartbeatClient(
                fixture.vertx, Dialer.PLAINTEXT, List.of("http://127.0.0.1:" + port, "http://127.0.0.1:2"), 5_000);
        assertThat(((HeartbeatClient.Reply.Responded) send(leaderless)).response())
                .isEqualTo(controller.response);
        HttpFixture.await(gone.close());
        HttpFixture.await(leaderless.close());
    }

    @Test
    void closingTheClientAbortsAHeartbeatInFlight() {
        HeartbeatClient client = new HeartbeatClient(
                fixture.vertx, Dialer.PLAINTEXT, List.of("http://127.0.0.1:1", "http://127.0.0.1:2"), 5_000);
        CompletableFuture<HeartbeatClient.Reply> reply = new CompletableFuture<>();
        fixture.vertx.runOnContext(_ -> {
            client.send(ClusterSamples.heartbeat("w1"), reply::complete);
            client.close();
        });
        assertThat(reply.orTimeout(20, TimeUnit.SECONDS).join())
                .isInstanceOfSatisfying(
                        HeartbeatClient.Reply.NoResponse.class,
                        unanswered -> assertThat(unanswered.detail()).contains("this node is shutting down"));
    }

    @Test
    void onlyOneHeartbeatIsInFlight() {
        HeartbeatClient client =
                new HeartbeatClient(fixture.vertx, Dialer.PLAINTEXT, List.of("http://127.0.0.1:" + port), 5_000);
        CompletableFuture<HeartbeatClient.Reply> reply = new CompletableFuture<>();
        CompletableFuture<Boolean> second = new CompletableFuture<>();
        fixture.vertx.runOnContext(nothing -> {
            client.send(ClusterSamples.heartbeat("w1"), reply::complete);
            second.complete(client.send(ClusterSamples.heartbeat("w1"), ignored -> {}));
        });
        assertThat(second.orTimeout(20, TimeUnit.SECONDS).join()).isFalse();
        assertThat(reply.orTimeout(20, TimeUnit.SECONDS).join()).isInstanceOf(HeartbeatClient.Reply.Responded.class);
        assertThat(controller.heartbeats).hasSize(1);
        HttpFixture.await(client.close());
    }

    private HeartbeatClient.Reply send(HeartbeatClient client) {
        CompletableFuture<HeartbeatClient.Reply> reply = new CompletableFuture<>();
        fixture.vertx.runOnContext(nothing -> client.send(ClusterSamples.heartbeat("w1"), reply::complete));
        return reply.orTimeout(20, TimeUnit.SECONDS).join();
    }

    @Test
    void aResponseOfThePreviousReleaseIsReadAndAnOlderOneIsARejection() {
        String previous = HeartbeatJson.write(ACCEPTED).asUtf8().orElseThrow();
        assertThat(HeartbeatJson.readResponse(Bytes.utf8(previous))).contains(ACCEPTED);
        assertThat(HeartbeatJson.readResponse(Bytes.utf8(previous.replace("\"level\":7", "\"level\":6")))
                        .orElseThrow())
                .isInstanceOfSatisfying(
                        Rejected.class,
                        rejected -> assertThat(rejected.detail()).contains("install 0.6.0"));
    }
}
