package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Consistency;
import io.quorate.api.Problem;
import io.quorate.api.Value;
import io.quorate.client.ReadResult.Found;
import io.quorate.client.ScriptedWorker.Received;
import io.quorate.client.WriteResult.Applied;
import io.quorate.client.WriteResult.NotApplied;
import io.quorate.client.WriteResult.Unknown;
import io.quorate.client.http.WorkerReplies;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The client, against scripted workers. */
@Timeout(60)
class QuorateClientTest {
    private static final Bytes KEY = Bytes.utf8("k");

    private final ScriptedWorker w1 = new ScriptedWorker();
    private final ScriptedWorker w2 = new ScriptedWorker();
    private final CountDownLatch never = new CountDownLatch(1);

    @AfterEach
    void closeWorkers() {
        never.countDown();
        w1.close();
        w2.close();
    }

    private QuorateClientBuilder builder() {
        w1.serveMap(map(1, "w1", w1.address()));
        w2.serveMap(map(1, "w1", w1.address()));
        return QuorateClient.builder().address(w1.address());
    }

    private String map(int version, String leader, String addressOfW1) {
        return """
                {"version":%d,"cluster":"c","partitions":1,"routes":{"0":{"partition":0,"term":1,
                 "leader":{"worker":"%s","disk":"d"},
                 "configuration":{"members":[{"worker":"w1","disk":"d"},{"worker":"w2","disk":"e"}],"writeQuorum":2}}},
                 "workers":{"w1":{"http":"%s"},"w2":{"http":"%s"}}}""".formatted(version, leader, addressOfW1, w2.address());
    }

    private static ScriptedWorker.Step problem(Problem problem, String outcome) {
        return ScriptedWorker.with(problem.httpStatus(), Map.of(), WorkerReplies.problemBody(problem, outcome));
    }

    @Test
    void requestsGoToTheLeaderAndTheMapIsFetchedOnce() {
        w1.then(ScriptedWorker.written());
        try (QuorateClient client = builder().build()) {
            assertThat(client.put(KEY, Value.raw(Bytes.utf8("v"), "text/plain")))
                    .isInstanceOf(Applied.class);
            assertThat(client.delete(KEY)).isInstanceOf(Applied.class);
        }
        assertThat(w1.mapRequests()).isEqualTo(1);
        assertThat(w2.received()).isEmpty();
        Received put = w1.received().getFirst();
        assertThat(put.method() + " " + put.target()).isEqualTo("PUT /kv/k?raw=true");
        assertThat(put.body()).isEqualTo("v");
        assertThat(put.header("Content-Type")).isEqualTo("text/plain");
        assertThat(put.header("Quorate-Session")).isEqualTo("0-7-1; sequence=1; lowest=1");
        assertThat(w1.received().getLast().header("Quorate-Session")).isEqualTo("0-7-1; sequence=2; lowest=2");
    }

    @Test
    void aWriteWithALostConnectionIsRetriedOnAnotherWorkerWithTheSameSequenceNumber() {
        w1.then(ScriptedWorker.disconnect());
        w2.then(ScriptedWorker.written());
        try (QuorateClient client = builder().build()) {
            assertThat(client.add(KEY, 1)).isInstanceOf(Applied.class);
        }
        assertThat(w2.received()).singleElement().isEqualTo(w2.received().getFirst());
        assertThat(w2.received().getFirst().header("Quorate-Session"))
                .isNotEmpty()
                .isEqualTo(w1.received().getFirst().header("Quorate-Session"));
    }

    @Test
    void concurrentWritesShareASession() {
        w1.then(ScriptedWorker.written());
        try (QuorateClient client = builder().build()) {
            List<CompletableFuture<WriteResult>> writes = IntStream.range(0, 20)
                    .mapToObj(i -> client.async().add(KEY, 1))
                    .toList();
            assertThat(writes).allSatisfy(write -> assertThat(write.join()).isInstanceOf(Applied.class));
        }
        assertThat(w1.sessionsOpened()).isEqualTo(1);
        assertThat(w1.received())
                .extracting(received -> received.header("Quorate-Session").split(";", -1)[1])
                .doesNotHaveDuplicates()
                .hasSize(20);
    }

    @Test
    void aWriteInDoubtIsRetriedUntilItsOutcomeIsKnown() {
        w1.then(problem(Problem.DEADLINE, "unknown"));
        w2.then(problem(Problem.NO_LEADER, "not_applied")).then(ScriptedWorker.written());
        try (QuorateClient client = builder().build()) {
            assertThat(client.add(KEY, 1)).isInstanceOf(Applied.class);
        }
    }

    @Test
    void aWriteWithoutAResponseByTheDeadlineIsUnknown() {
        w1.then(ScriptedWorker.silence(never));
        try (QuorateClient client = builder().deadline(Duration.ofMillis(300)).build()) {
            assertThat(client.write(new Command.Add(KEY, 1), "mine"))
                    .isInstanceOfSatisfying(
                            Unknown.class,
                            unknown -> assertThat(unknown.idempotencyKey()).isEqualTo("mine"));
        }
        assertThat(w1.received().getFirst().header("Idempotency-Key")).isEqualTo("mine");
    }

    @Test
    void aWriteIsNotAppliedIfNeverAcceptedAndUnknownIfPossiblyAccepted() {
        w1.then(problem(Problem.NO_QUORUM, "not_applied")).then(ScriptedWorker.disconnect());
        w2.then(problem(Problem.NO_QUORUM, "not_applied"));
        try (QuorateClient client = builder().maxAttempts(2).build()) {
            assertThat(client.add(KEY, 1)).isEqualTo(new NotApplied(WorkerReplies.refusal(Problem.NO_QUORUM)));
            assertThat(client.add(KEY, 1)).isInstanceOf(Unknown.class);
        }
        assertThat(w1.received()).hasSize(2);
        assertThat(w2.received()).hasSize(2);
    }

    @Test
    void aDeadLeaderIsSkippedAndTheMapIsRefreshed() throws IOException {
        w2.then(ScriptedWorker.found("w2", "v"));
        try (QuorateClient client =
                QuorateClient.builder().address(w2.address()).build()) {
            w2.serveMap(map(1, "w1", nobody()));
            assertThat(client.get(KEY)).isInstanceOf(Found.class);
            w2.serveMap(map(2, "w2", nobody()));
            await("a second map").until(() -> {
                assertThat(client.get(KEY)).isInstanceOf(Found.class);
                return w2.mapRequests() > 1;
            });
        }
    }

    @Test
    void aReadServedByAnotherWorkerRefreshesTheMap() {
        w1.then(ScriptedWorker.found("w2", "by way of w1"));
        w2.then(ScriptedWorker.found("w2", "straight"));
        try (QuorateClient client = builder().build()) {
            w1.serveMap(map(1, "w1", w1.address()));
            assertThat(text(client.get(KEY))).isEqualTo("by way of w1");
            w1.serveMap(map(2, "w2", w1.address()));
            await("the new leader").until(() -> text(client.get(KEY)).equals("straight"));
            int known = w1.mapRequests();
            int viaW1 = w1.received().size();
            assertThat(text(client.get(KEY))).isEqualTo("straight");
            assertThat(w1.mapRequests()).isEqualTo(known);
            assertThat(w1.received()).hasSize(viaW1);
        }
    }

    @Test
    void weakReadsRotateOverTheReplicas() {
        w1.then(ScriptedWorker.found("w1", "v"));
        w2.then(ScriptedWorker.found("w1", "v"));
        try (QuorateClient client = builder().build()) {
            for (int i = 0; i < 3; i++) {
                assertThat(text(client.get(KEY, Consistency.LOCAL))).isEqualTo("v");
                assertThat(text(client.async()
                                .get(KEY, ReadOptions.bounded(Duration.ofSeconds(1)))
                                .join()))
                        .isEqualTo("v");
            }
            assertThat(w1.received()).hasSize(3);
            assertThat(w2.received()).hasSize(3);
            assertThat(w1.mapRequests()).as("another replica may answer").isEqualTo(1);
            assertThat(text(client.get(KEY))).isEqualTo("v");
            assertThat(w1.received()).hasSize(4);
        }
    }

    private static String text(ReadResult read) {
        assertThat(read).isInstanceOf(Found.class);
        return ((Found) read).value().bytes().asUtf8().orElseThrow();
    }

    @Test
    void anUnreachableClusterFailsImmediately() throws IOException {
        try (QuorateClient client = QuorateClient.builder()
                .address(nobody())
                .deadline(QuorateClientBuilder.MAX_DEADLINE)
                .build()) {
            assertThat(client.add(KEY, 1))
                    .isInstanceOfSatisfying(
                            NotApplied.class,
                            refused -> assertThat(refused.why().type()).isEqualTo(Refusal.UNREACHED));
        }
    }

    @Test
    void aClusterThatIsStillStartingIsRetried() throws Exception {
        w1.then(ScriptedWorker.written());
        try (QuorateClient client = builder().build()) {
            w1.serveMap("{\"version\":0,\"cluster\":null,\"partitions\":0,\"routes\":{},\"workers\":{}}");
            CompletableFuture<WriteResult> added = client.async().add(KEY, 1);
            await("a second question").until(() -> w1.mapRequests() > 1);
            w1.serveMap(map(1, "w1", w1.address()));
            assertThat(added.get(10, TimeUnit.SECONDS)).isInstanceOf(Applied.class);
        }
    }

    @Test
    void onlyTheConfiguredWorkersAreContacted() {
        w1.then(ScriptedWorker.found("w2", "v"));
        try (QuorateClient client =
                QuorateClient.builder().address(w1.address()).onlyTheseWorkers().build()) {
            assertThat(text(client.get(KEY))).isEqualTo("v");
        }
        assertThat(w1.mapRequests()).isZero();
    }

    @Test
    void closingAbortsCallsInFlightAndRejectsNewOnes() throws Exception {
        w1.then(ScriptedWorker.silence(never));
        QuorateClient client =
                builder().deadline(QuorateClientBuilder.MAX_DEADLINE).build();
        CompletableFuture<WriteResult> open = client.async().add(KEY, 1);
        await("the request").until(() -> w1.received().size() == 1);
        client.close();

        assertThat(open.get(10, TimeUnit.SECONDS))
                .isInstanceOfSatisfying(
                        Unknown.class, unknown -> assertThat(unknown.detail()).contains("the client was closed"));
        assertThatIllegalStateException().isThrownBy(() -> client.get(KEY));
        assertThatIllegalStateException().isThrownBy(() -> client.async().get(KEY));
    }

    /** Returns an address with no listener. */
    private static String nobody() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return "http://127.0.0.1:" + socket.getLocalPort();
        }
    }
}
