package io.quorate.benchmarks.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(10)
class RedisWireTest {
    private static final Content CONTENT = new Content(16);
    private final RecordingListener received = new RecordingListener();

    @Test
    void requestsAreCommands() {
        ByteBuffer out = ByteBuffer.allocate(1_000);
        RedisWire wire = new RedisWire(CONTENT, Wait.DISKS);
        wire.put(out, 7, 255);
        wire.get(out, 7);
        assertThat(FragmentedResponses.text(out).replace("\r\n", " "))
                .isEqualTo("*3 $3 SET $16 key-000000000007 $16 00000000000000ff *4 $7 WAITAOF $1 1 $1 1 $1 0"
                        + " *2 $3 GET $16 key-000000000007 ");
    }

    @Test
    void repliesAreParsedAtAnyFragmentSize() {
        String sent = "+OK\r\n$16\r\n00000000000000ff\r\n$-1\r\n-TRYAGAIN later\r\n+OK\r\n";
        for (int chunkBytes = 1; chunkBytes <= sent.length(); chunkBytes++) {
            received.responses.clear();
            read(new RedisWire(CONTENT, Wait.NOTHING), sent, chunkBytes);
            assertThat(received.responses)
                    .containsExactly("0 done", "1 has 255", "2 missing", "3 refused: -TRYAGAIN later", "4 done");
        }
    }

    @Test
    void aWriteThatWaitsIsDoneWhenAReplicaHasIt() {
        read(new RedisWire(CONTENT, Wait.REPLICA), "+OK\r\n:1\r\n+OK\r\n", 3);
        read(new RedisWire(CONTENT, Wait.DISKS), "+OK\r\n*2\r\n:1\r\n:1\r\n$-1\r\n+OK\r\n*2\r\n:1\r\n", 3);

        assertThat(received.responses).containsExactly("0 done", "0 done", "1 missing");
    }

    @Test
    void aRejectedWriteThatWaitsEndsTheRun() {
        assertThatThrownBy(() -> read(new RedisWire(CONTENT, Wait.REPLICA), "-MISCONF disk\r\n", 99))
                .hasMessage("Redis returned an error: -MISCONF disk");
    }

    private void read(Wire wire, String sent, int chunkBytes) {
        FragmentedResponses.read(wire, sent.getBytes(StandardCharsets.US_ASCII), chunkBytes, received);
    }
}
