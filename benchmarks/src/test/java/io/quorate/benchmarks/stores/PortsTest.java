package io.quorate.benchmarks.stores;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(10)
class PortsTest {
    @Test
    void aPortInUseIsSkipped() throws IOException {
        int free = new Ports().take(2, -1_000);
        try (ServerSocket _ = new ServerSocket(free - 999, 1, InetAddress.getLoopbackAddress())) {
            assertThat(new Ports().take(2, -1_000)).isGreaterThan(free);
        }
    }

    @Test
    void noPortIsGivenTwice() {
        Ports ports = new Ports();
        int first = ports.take(20);
        assertThat(ports.take(20)).isGreaterThanOrEqualTo(first + 20);
    }
}
