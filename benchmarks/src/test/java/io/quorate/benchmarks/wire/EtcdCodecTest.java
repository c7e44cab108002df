package io.quorate.benchmarks.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(10)
class EtcdCodecTest {
    private static final String HEADER = "0a02080a";
    private final EtcdCodec codec = new EtcdCodec(new Content(16), 4);
    private final RecordingListener received = new RecordingListener();

    @Test
    void headersAreSentAsLiteralsOnceAndThenAsIndexes() {
        ByteBuffer first = ByteBuffer.allocate(1_000);
        codec.get(first, 7);
        assertThat(FragmentedResponses.text(first))
                .contains("/etcdserverpb.KV/Range", "application/grpc", "te", "trailers", "key-000000000007");
        ByteBuffer second = ByteBuffer.allocate(1_000);
        codec.get(second, 7);
        // A 6-byte HEADERS frame on stream 3: method, scheme, and table indexes 65, 64, 63 and 62.
        assertThat(HexFormat.of().formatHex(FragmentedResponses.written(second)))
                .startsWith("000006" + "01" + "04" + "00000003" + "8386c1c0bfbe" + "000017" + "00" + "01" + "00000003");
    }

    @Test
    void responsesMayArriveOutOfOrderAndFragmented() {
        ask(3);
        String value = HexFormat.of().formatHex("00000000000000ff".getBytes(StandardCharsets.US_ASCII));
        String keyValue = "0a016b" + "1005" + "2a10" + value;
        String found = HEADER + "12" + hex(keyValue.length() / 2, 1) + keyValue + "2001";
        byte[] sent = HexFormat.of()
                .parseHex(
                        // The prefix of a message may have a frame of its own.
                        frame(0, 0, 3, "00" + hex(found.length() / 2, 4))
                                + frame(0, 0, 5, "00" + hex(HEADER.length() / 2, 4) + HEADER)
                                + frame(0, 0, 3, found)
                                + frame(1, 5, 5, "88")
                                + frame(1, 5, 3, "88")
                                + frame(1, 5, 1, "88"));
        for (int chunkBytes : new int[] {1, 7, 1_000}) {
            received.responses.clear();
            EtcdCodec fresh = new EtcdCodec(new Content(16), 4);
            askOn(fresh, 3);
            FragmentedResponses.read(fresh, sent, chunkBytes, received);
            assertThat(received.responses)
                    .containsExactly("2 done", "1 has 255", "0 refused: etcd rejected the request");
        }
    }

    @Test
    void pingsAndSettingsAreAcknowledged() {
        byte[] sent = HexFormat.of().parseHex(frame(4, 0, 0, "000300000064") + frame(6, 0, 0, "0102030405060708"));
        byte[] said = FragmentedResponses.read(codec, sent, 5, received);
        assertThat(HexFormat.of().formatHex(said)).isEqualTo(frame(4, 1, 0, "") + frame(6, 1, 0, "0102030405060708"));
    }

    @Test
    void theFlowControlWindowIsRespected() {
        int request = 0;
        ByteBuffer out = ByteBuffer.allocate(100_000);
        while (codec.isOpen() && request < 10_000) {
            codec.put(out.clear(), request++, 1);
        }
        assertThat(request).isBetween(1_000, 2_000);
        FragmentedResponses.read(codec, HexFormat.of().parseHex(frame(8, 0, 0, "0000ffff")), 99, received);
        assertThat(codec.isOpen()).isTrue();
    }

    @Test
    void goAwayEndsTheRun() {
        byte[] sent = HexFormat.of().parseHex(frame(7, 0, 0, "0000000000000000"));
        assertThatThrownBy(() -> FragmentedResponses.read(codec, sent, 99, received))
                .hasMessageContaining("GOAWAY");
    }

    private void ask(int requests) {
        askOn(codec, requests);
    }

    private static void askOn(EtcdCodec codec, int requests) {
        for (int i = 0; i < requests; i++) {
            codec.get(ByteBuffer.allocate(1_000), i);
        }
    }

    private static String frame(int type, int flags, int stream, String payload) {
        return hex(payload.length() / 2, 3) + hex(type, 1) + hex(flags, 1) + hex(stream, 4) + payload;
    }

    private static String hex(int number, int bytes) {
        return HexFormat.of().toHexDigits(number, bytes * 2);
    }
}
