package io.quorate.core.worker.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.core.key.Database;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.RedisBatch;
import io.quorate.redis.delivery.DeliveryTracker;
import java.util.List;
import org.junit.jupiter.api.Test;

class InFlightLimiterTest {

    @Test
    void clientsCannotKeepOutARenewal() {
        InFlightLimiter limiter = new InFlightLimiter(1);
        GatewayRequest write = request(new Arguments(List.of(Bytes.utf8("INCR"), Bytes.utf8("key"))));
        assertThat(limiter.acquire(write)).isEmpty();
        assertThat(limiter.acquire(write)).isPresent();

        var tracker = new DeliveryTracker(2, DeliveryTracker.LEASE_SWEEPS);
        tracker.begin();
        Arguments renewal = tracker.next(Long.MAX_VALUE / 2).orElseThrow().command();
        assertThat(limiter.acquire(request(renewal))).isEmpty();
    }

    private static GatewayRequest request(Arguments command) {
        var batch = new RedisBatch(0, 1, new Database(1), 1 << 20, true, List.of(command));
        return new GatewayRequest(1, new ClientRequest.Redis(batch), 0, 0);
    }
}
