package io.quorate.benchmarks.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(10)
class DeliveryLatencyTest {
    @Test
    void aDeliveredMessageIsMeasured() throws IOException {
        LoadResult result = publishOnce(":1", "message-0");

        assertThat(result.operations()).isOne();
        assertThat(result.latency().p99()).isPositive();
    }

    @Test
    void aSkippedMessageEndsTheRun() {
        assertThatThrownBy(() -> publishOnce(":1", "message-1"))
                .hasMessage(
                        "The receiver expected [message, channel-0, message-0] but received [message, channel-0, message-1].");
    }

    @Test
    void aRejectedPublishEndsTheRun() {
        assertThatThrownBy(() -> publishOnce("-UNKNOWN", "message-0"))
                .hasMessage("Unexpected reply to PUBLISH: -UNKNOWN");
    }

    private static LoadResult publishOnce(String reply, String delivered) throws IOException {
        StringBuilder pushed = new StringBuilder();
        for (int i = 0; i < DeliveryLatency.CHANNELS; i++) {
            pushed.append("*3 $9 subscribe $%d channel-%d :%d ".formatted(i < 10 ? 9 : 10, i, i + 1));
        }
        try (ServerSocket first = serve(reply + " ");
                ServerSocket second = serve(pushed + "*3 $7 message $9 channel-0 $9 " + delivered + " ")) {
            return new DeliveryLatency(
                            DeliveryLatency.Kind.PUBLISH,
                            (InetSocketAddress) first.getLocalSocketAddress(),
                            (InetSocketAddress) second.getLocalSocketAddress())
                    .run(new Timing(Duration.ZERO, Duration.ZERO), MeasurementListener.NONE);
        }
    }

    /** Sends each word as a line to the first connection, and discards what it receives. */
    private static ServerSocket serve(String words) throws IOException {
        ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        Thread.startVirtualThread(() -> {
            try (Socket socket = server.accept()) {
                socket.getOutputStream().write(words.replace(" ", "\r\n").getBytes(StandardCharsets.US_ASCII));
                socket.getInputStream().transferTo(OutputStream.nullOutputStream());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        return server;
    }
}
