package io.quorate.client.routing;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.client.http.Address;
import io.quorate.client.http.Transport;
import io.quorate.client.http.WireReply;
import io.quorate.client.http.WireRequest;
import io.quorate.client.timing.Deadline;
import io.quorate.client.timing.VirtualTiming;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MapSourceTest {
    private final VirtualTiming timing = new VirtualTiming();
    private final List<Address> requests = new ArrayList<>();
    private final Transport silence = new Transport() {
        @Override
        public WireReply send(Address address, WireRequest request, long timeoutMillis, int maxBodyBytes) {
            requests.add(address);
            timing.pass(timeoutMillis);
            return new WireReply.Lost("no answer");
        }

        @Override
        public void close() {}
    };

    @Test
    void unreachableHostsDoNotRepeatedlyUseUpTheDeadline() throws InterruptedException {
        Address gone = Address.parse("http://127.0.0.1:1").orElseThrow();
        Address worker = Address.parse("http://127.0.0.1:2").orElseThrow();
        MapSource source = new MapSource(silence, timing, List.of(gone), 1_024, Duration.ofSeconds(1));

        for (int i = 0; i < 2; i++) {
            source.fetch(
                    List.of(new KnownWorker(Optional.of("w5"), worker, "")),
                    Deadline.in(Duration.ofMillis(MapSource.TIMEOUT_MILLIS), timing.nanoTime()));
        }

        assertThat(requests).containsExactly(gone, worker);
    }

    @Test
    void aSlowHandshakeHasAllOfTheConnectTimeout() throws InterruptedException {
        Address slow = Address.parse("https://127.0.0.1:1").orElseThrow();
        MapSource source = new MapSource(silence, timing, List.of(slow), 1_024, Duration.ofSeconds(3));
        long startNanos = timing.nanoTime();

        source.fetch(List.of(), Deadline.in(Duration.ofSeconds(5), startNanos));

        assertThat(Duration.ofNanos(timing.nanoTime() - startNanos)).hasSeconds(3);
    }
}
