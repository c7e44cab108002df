package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Limits;
import io.quorate.api.Problem;
import io.quorate.client.ReadResult.Found;
import io.quorate.client.ReadResult.NotServed;
import io.quorate.client.WriteResult.Applied;
import io.quorate.client.WriteResult.NotApplied;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The limits that the client enforces itself: on arguments, keys, responses and calls in flight. */
@Timeout(60)
class ClientLimitsTest {
    private static final Bytes KEY = Bytes.utf8("k");
    private static final Bytes LONG_KEY = Bytes.utf8("k".repeat(Limits.MAX_KEY_BYTES + 1));

    private final ScriptedWorker worker = new ScriptedWorker();
    private final CountDownLatch never = new CountDownLatch(1);

    @AfterEach
    void closeWorker() {
        never.countDown();
        worker.close();
    }

    private QuorateClientBuilder client() {
        return QuorateClient.builder().address(worker.address()).onlyTheseWorkers();
    }

    @Test
    void anOversizedResponseIsRejected() {
        worker.then(ScriptedWorker.found("w1", "v".repeat(101)));
        try (QuorateClient client = client().maxResponseBytes(100).build()) {
            assertThat(client.get(KEY))
                    .isInstanceOfSatisfying(
                            NotServed.class,
                            refused -> assertThat(refused.why().is(Problem.VALUE_TOO_LARGE))
                                    .isTrue());
        }
        assertThat(worker.received()).hasSize(1);
    }

    @Test
    void aResponseAtTheLimitIsAccepted() {
        worker.then(ScriptedWorker.found("w1", "v".repeat(100)));
        try (QuorateClient client = client().maxResponseBytes(100).build()) {
            assertThat(client.get(KEY)).isInstanceOf(Found.class);
        }
    }

    @Test
    void anOversizedMapIsRejected() {
        worker.serveMap("{}".repeat(51));
        try (QuorateClient client = QuorateClient.builder()
                .address(worker.address())
                .maxMapBytes(100)
                .build()) {
            assertThat(client.add(KEY, 1))
                    .isInstanceOfSatisfying(
                            NotApplied.class,
                            refused -> assertThat(refused.why().detail()).contains("exceeds 100 bytes"));
        }
        assertThat(worker.received()).isEmpty();
    }

    @Test
    void aCallBeyondTheInFlightLimitWaitsOrIsRejected() throws Exception {
        worker.then(ScriptedWorker.silence(never)).then(ScriptedWorker.written());
        try (QuorateClient client = client().maxInFlight(1).build()) {
            CompletableFuture<WriteResult> first = client.async().add(KEY, 1);
            await("the first").until(() -> worker.received().size() == 1);
            assertThat(client.async().get(KEY).get(1, TimeUnit.SECONDS))
                    .isInstanceOfSatisfying(
                            NotServed.class,
                            refused -> assertThat(refused.why().is(Problem.OVERLOADED))
                                    .isTrue());
            CompletableFuture<WriteResult> second = new CompletableFuture<>();
            Thread.ofVirtual().start(() -> second.complete(client.add(KEY, 1)));
            never.countDown();
            assertThat(first.get(10, TimeUnit.SECONDS)).isInstanceOf(Applied.class);
            assertThat(second.get(10, TimeUnit.SECONDS)).isInstanceOf(Applied.class);
        }
    }

    @Test
    void anUnknownWriteStaysUnknownIfItCannotBeSentAgain() {
        Command delete = new Command.Delete(KEY);
        try (QuorateClient client = client().build()) {
            Thread.currentThread().interrupt();
            WriteResult single = client.write(delete, new WriteResult.Unknown("first", "lost"));
            AtomicResult batch = client.atomicBatch(List.of(delete), new AtomicResult.Unknown("second", "lost"));

            assertThat(Thread.interrupted()).isTrue();
            assertThat(single).isInstanceOf(WriteResult.Unknown.class);
            assertThat(batch).isInstanceOf(AtomicResult.Unknown.class);
        }
        assertThat(worker.received()).isEmpty();
    }

    @Test
    void aKeyOfInvalidLengthIsRejectedWithoutARequest() {
        try (QuorateClient client = client().build()) {
            assertThat(client.get(LONG_KEY))
                    .isInstanceOfSatisfying(
                            NotServed.class,
                            refused -> assertThat(refused.why().is(Problem.KEY_TOO_LARGE))
                                    .isTrue());
            assertThat(client.async().delete(LONG_KEY).join())
                    .isInstanceOfSatisfying(
                            NotApplied.class,
                            refused -> assertThat(refused.why().is(Problem.KEY_TOO_LARGE))
                                    .isTrue());
        }
        assertThat(worker.received()).isEmpty();
    }

    @Test
    void invalidArgumentsThrow() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> QuorateClient.builder().address("localhost:8000"));
        assertThatIllegalArgumentException().isThrownBy(() -> client().deadline(Duration.ZERO));
        assertThatIllegalArgumentException().isThrownBy(() -> client().maxInFlight(0));
        assertThatIllegalStateException()
                .isThrownBy(() -> QuorateClient.builder().build());
        try (QuorateClient client = client().build()) {
            assertThatIllegalArgumentException().isThrownBy(() -> client.expire(KEY, Duration.ZERO));
            assertThatIllegalArgumentException().isThrownBy(() -> client.write(new Command.Delete(KEY), ""));
            assertThatIllegalArgumentException().isThrownBy(() -> client.write(new Command.Delete(KEY), "ä"));
        }
    }
}
