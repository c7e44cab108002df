package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Revision;
import io.quorate.client.lock.Lease;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The lease of a lock, against a scripted worker. */
@Timeout(60)
class LeaseTest {
    @Test
    void aLeaseIsLostWhileItsRenewalHangs() throws InterruptedException {
        ScriptedWorker.Step queued =
                ScriptedWorker.with(200, Map.of("Quorate-Revision", "7-41"), "{\"items\":[{},{}]}");
        ScriptedWorker.Step listed = ScriptedWorker.with(
                200, Map.of(), "{\"items\":[{\"key\":\"k\",\"value\":\"{}\",\"revision\":\"7-41\"}]}");
        ScriptedWorker.Step silence = ScriptedWorker.silence(new CountDownLatch(1));
        try (ScriptedWorker worker = new ScriptedWorker();
                QuorateClient client = QuorateClient.builder()
                        .address(worker.address())
                        .onlyTheseWorkers()
                        .deadline(QuorateClientBuilder.MAX_DEADLINE)
                        .attemptTimeout(QuorateClientBuilder.MAX_DEADLINE)
                        .build()) {
            worker.then(exchange -> (switch (exchange.getRequestMethod()) {
                        case "POST" -> queued;
                        case "GET" -> listed;
                        case "PUT" -> silence;
                        default -> ScriptedWorker.written();
                    })
                    .response(exchange));

            try (Lease lease = client.lock("a", Lease.MIN_TTL).acquire()) {
                assertThat(lease.token()).isEqualTo(new Revision(7, 41));
                assertThat(lease.lost()).succeedsWithin(Duration.ofSeconds(30));
                assertThat(lease.isHeld()).isFalse();
            }
        }
    }
}
