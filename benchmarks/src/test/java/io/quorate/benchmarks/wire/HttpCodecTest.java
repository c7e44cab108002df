package io.quorate.benchmarks.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(10)
class HttpCodecTest {
    private static final Content CONTENT = new Content(16);

    private final HttpCodec codec = new HttpCodec(CONTENT);

    @Test
    void requestsUseTheKvRoutes() {
        ByteBuffer out = ByteBuffer.allocate(1_000);
        codec.put(out, 7, 255);
        codec.get(out, 1_234);
        assertThat(FragmentedResponses.text(out))
                .isEqualTo("PUT /kv/key-000000000007 HTTP/1.1\r\nHost: localhost\r\n"
                        + "Content-Type: application/octet-stream\r\nContent-Length: 16\r\n\r\n00000000000000ff"
                        + "GET /kv/key-000000001234 HTTP/1.1\r\nHost: localhost\r\n\r\n");
    }

    @Test
    void responsesAreParsedAtAnyFragmentSize() {
        String sent = "HTTP/1.1 201 Created\r\netag: \"1-2\"\r\ncontent-length: 2\r\n\r\n{}"
                + "HTTP/1.1 200 OK\r\nContent-Type: text/plain\r\nContent-Length: 16\r\nx: y\r\n\r\n00000000000000ff"
                + "HTTP/1.1 404 Not Found\r\ncontent-length: 4\r\n\r\nnone"
                + "HTTP/1.1 503 Service Unavailable\r\ncontent-length: 4\r\n\r\nwait";
        for (int chunkBytes = 1; chunkBytes <= sent.length(); chunkBytes++) {
            RecordingListener received = new RecordingListener();
            FragmentedResponses.read(
                    new HttpCodec(CONTENT), sent.getBytes(StandardCharsets.US_ASCII), chunkBytes, received);
            assertThat(received.responses).containsExactly("0 done", "1 has 255", "2 done", "3 refused: 503 wait");
        }
    }
}
