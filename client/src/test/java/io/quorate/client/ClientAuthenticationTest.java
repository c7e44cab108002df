package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.Problem;
import io.quorate.api.Value;
import io.quorate.client.ScriptedWorker.Received;
import io.quorate.client.http.WorkerReplies;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Authentication with passwords and tokens. */
@Timeout(60)
class ClientAuthenticationTest {
    private static final Bytes KEY = Bytes.utf8("k");

    private final ScriptedWorker worker = new ScriptedWorker();

    @AfterEach
    void close() {
        worker.close();
    }

    private QuorateClient client(UnaryOperator<QuorateClientBuilder> settings) {
        return settings.apply(QuorateClient.builder().address(worker.address()).onlyTheseWorkers())
                .build();
    }

    private static ScriptedWorker.Step refused(Problem problem) {
        return ScriptedWorker.with(
                problem.httpStatus(),
                Map.of("WWW-Authenticate", "Basic realm=\"Quorate\""),
                WorkerReplies.problemBody(problem, "not_applied"));
    }

    @Test
    void anOpenClientSendsAChangedPassword() {
        worker.then(refused(Problem.UNAUTHENTICATED));
        AtomicReference<String> password = new AtomicReference<>("old");
        try (QuorateClient client = client(builder -> builder.rotatingCredentials("ann", password::get))) {
            client.get(KEY);
            password.set("new");
            client.get(KEY);
        }
        assertThat(worker.received())
                .extracting(received -> received.header("Authorization"))
                .containsExactly("Basic YW5uOm9sZA==", "Basic YW5uOm5ldw==");
    }

    @Test
    void credentialsAreSentWithEveryRequest() {
        worker.then(refused(Problem.UNAUTHENTICATED));
        try (QuorateClient client = client(builder -> builder.credentials("zoë", "pässword:1"))) {
            client.get(KEY);
            client.put(KEY, Value.json("x".repeat(100_000)));
            assertThatThrownBy(
                            () -> client.watch(WatchOptions.of(KEY)).iterator().hasNext())
                    .isInstanceOfSatisfying(
                            WatchEndedException.class,
                            ended -> assertThat(ended.why()).isEqualTo(WorkerReplies.refusal(Problem.UNAUTHENTICATED)));
        }
        assertThat(worker.received()).extracting(Received::method).containsExactly("GET", "PUT", "GET");
        assertThat(worker.received())
                .extracting(received -> received.header("Authorization"))
                .containsOnly("Basic em/Dqzpww6Rzc3dvcmQ6MQ==");
    }

    @Test
    void aTokenIsSentAsABearerToken() {
        worker.then(ScriptedWorker.written());
        try (QuorateClient client = client(builder -> builder.token("t0-_k.en"))) {
            client.delete(KEY);
        }
        assertThat(worker.received().getFirst().header("Authorization")).isEqualTo("Bearer t0-_k.en");
    }

    @Test
    void anAuthenticationErrorIsReturnedAndNotRetried() {
        worker.then(refused(Problem.UNAUTHENTICATED)).then(refused(Problem.FORBIDDEN));
        try (QuorateClient client = client(builder -> builder)) {
            assertThat(client.get(KEY))
                    .isEqualTo(new ReadResult.NotServed(WorkerReplies.refusal(Problem.UNAUTHENTICATED)));
            assertThat(client.delete(KEY))
                    .isEqualTo(new WriteResult.NotApplied(WorkerReplies.refusal(Problem.FORBIDDEN)));
        }
        assertThat(worker.received()).hasSize(2);
    }

    @Test
    void invalidCredentialsAreRejectedWithoutRevealingThem() {
        QuorateClientBuilder builder = QuorateClient.builder();
        assertThatIllegalArgumentException()
                .isThrownBy(() -> builder.token("secret\r\nHost: other"))
                .withMessageNotContaining("secret");
        assertThatIllegalArgumentException().isThrownBy(() -> builder.credentials("a:b", "secret"));
        assertThatIllegalArgumentException().isThrownBy(() -> builder.credentials("", "secret"));
    }
}
