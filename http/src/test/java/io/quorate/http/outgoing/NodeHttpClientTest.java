package io.quorate.http.outgoing;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.ConnectTimeoutException;
import io.vertx.core.http.HttpClosedException;
import java.io.IOException;
import java.net.ConnectException;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

class NodeHttpClientTest {
    @Test
    void failureReasonsAreHumanReadable() {
        assertThat(NodeHttpClient.reason(new TimeoutException("The timeout period of 431ms has been exceeded")))
                .isEqualTo("timeout");
        assertThat(NodeHttpClient.reason(
                        new ConnectTimeoutException("connection timed out after 400 ms: /127.0.0.1:8001")))
                .isEqualTo("timeout");
        assertThat(NodeHttpClient.reason(
                        new ConnectException("finishConnect(..) failed with error(-111): Connection refused")))
                .isEqualTo("connection refused");
        assertThat(NodeHttpClient.reason(
                        new IOException("recvAddress(..) failed with error(-104): Connection reset by peer")))
                .isEqualTo("connection lost");
        assertThat(NodeHttpClient.reason(new HttpClosedException("Connection was closed")))
                .isEqualTo("connection lost");
    }
}
