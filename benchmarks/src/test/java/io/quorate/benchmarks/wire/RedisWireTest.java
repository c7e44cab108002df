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

    @Test
    void theLimiterIsLoadedOnceAndCalledByItsDigest() {
        ByteBuffer out = ByteBuffer.allocate(1_000);
        RedisWire wire = new RedisWire(CONTENT, Wait.DISKS, RedisWrite.LIMITER, 1);

        wire.writePreface(out);
        int preface = out.position();
        wire.put(out, 7, 255);
        read(wire, "+OK\r\n$3\r\nabc\r\n*2\r\n:1\r\n:60000\r\n*2\r\n:1\r\n:1\r\n*2\r\n:2\r\n:9\r\n", 1);

        assertThat(out.position() - preface).isLessThanOrEqualTo(wire.requestBytes());
        assertThat(FragmentedResponses.text(out).replace("\r\n", " "))
                .startsWith("*2 $6 SELECT $1 1 *3 $6 SCRIPT $4 LOAD ")
                .contains(RedisWrite.limiterDigest() + " $1 1 $21 rate:key-000000000007 $5 60000 *4 $7 WAITAOF");
        assertThat(received.responses).containsExactly("0 done");
    }

    @Test
    void aRejectedPrefaceEndsTheRun() {
        RedisWire wire = new RedisWire(CONTENT, Wait.NOTHING, RedisWrite.SET, 1);
        wire.writePreface(ByteBuffer.allocate(1_000));

        assertThatThrownBy(() -> read(wire, "-ERR DB index is out of range\r\n", 99))
                .hasMessage("Cannot set up a connection: -ERR DB index is out of range");
    }

    @Test
    void aReplyOfAnotherTypeEndsTheRun() {
        RedisWire wire = new RedisWire(CONTENT, Wait.NOTHING, RedisWrite.LIMITER, 0);

        assertThatThrownBy(() -> read(wire, "-NOSCRIPT\r\n$-1\r\n", 99)).hasMessage("Unexpected reply to LIMITER: $-1");
        assertThat(received.responses).containsExactly("0 refused: -NOSCRIPT");
    }

    @Test
    void aPopFromAnEmptyListEndsTheRun() {
        RedisWire wire = new RedisWire(CONTENT, Wait.DISKS, RedisWrite.LPOP, 0, "list");

        assertThatThrownBy(() -> read(wire, "$3\r\nabc\r\n*2\r\n:1\r\n:1\r\n$-1\r\n", 1))
                .hasMessage("Unexpected reply to LPOP: $-1");
        assertThat(received.responses).containsExactly("0 done");
    }

    @Test
    void theCounterMaySkipAValueOnlyAfterAnError() {
        RedisWire wire = new RedisWire(CONTENT, Wait.NOTHING, RedisWrite.INCR, 0);

        assertThatThrownBy(() -> read(wire, ":5\r\n:6\r\n-UNKNOWN\r\n:8\r\n:10\r\n", 99))
                .hasMessage("INCR returned 10 after 8.");
        assertThat(received.responses).containsExactly("0 done", "1 done", "2 refused: -UNKNOWN", "3 done");
    }

    private void read(Wire wire, String sent, int chunkBytes) {
        FragmentedResponses.read(wire, sent.getBytes(StandardCharsets.US_ASCII), chunkBytes, received);
    }
}
