package io.quorate.benchmarks.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(10)
class RedisCodecTest {
    private static final Content CONTENT = new Content(16);
    private final RecordingListener received = new RecordingListener();

    @Test
    void requestsAreCommands() {
        ByteBuffer out = ByteBuffer.allocate(1_000);
        RedisCodec codec = new RedisCodec(CONTENT, Wait.DISKS);
        codec.put(out, 7, 255);
        codec.get(out, 7);
        assertThat(FragmentedResponses.text(out).replace("\r\n", " "))
                .isEqualTo("*3 $3 SET $16 key-000000000007 $16 00000000000000ff *4 $7 WAITAOF $1 1 $1 1 $1 0"
                        + " *2 $3 GET $16 key-000000000007 ");
    }

    @Test
    void repliesAreParsedAtAnyFragmentSize() {
        String sent = "+OK\r\n$16\r\n00000000000000ff\r\n$-1\r\n-TRYAGAIN later\r\n+OK\r\n";
        for (int chunkBytes = 1; chunkBytes <= sent.length(); chunkBytes++) {
            received.responses.clear();
            read(new RedisCodec(CONTENT, Wait.NOTHING), sent, chunkBytes);
            assertThat(received.responses)
                    .containsExactly("0 done", "1 has 255", "2 done", "3 refused: -TRYAGAIN later", "4 done");
        }
    }

    @Test
    void aWriteThatWaitsIsDoneWhenAReplicaHasIt() {
        read(new RedisCodec(CONTENT, Wait.DISKS), "+OK\r\n*2\r\n:1\r\n:1\r\n$-1\r\n+OK\r\n*2\r\n:1\r\n", 3);

        assertThat(received.responses).containsExactly("0 done", "1 done");
    }

    @Test
    void aRejectedWriteThatWaitsEndsTheRun() {
        assertThatThrownBy(() -> read(new RedisCodec(CONTENT, Wait.DISKS), "-MISCONF disk\r\n", 99))
                .hasMessage("Redis returned an error: -MISCONF disk");
    }

    @Test
    void theLimiterIsLoadedOnceAndCalledByItsDigest() {
        ByteBuffer out = ByteBuffer.allocate(1_000);
        RedisCodec codec = new RedisCodec(CONTENT, Wait.DISKS, RedisWrite.LIMITER, 1, 1);

        codec.writePreface(out);
        int preface = out.position();
        codec.put(out, 7, 255);
        read(codec, "+OK\r\n$3\r\nabc\r\n*2\r\n:1\r\n:60000\r\n*2\r\n:1\r\n:1\r\n*2\r\n:2\r\n:9\r\n", 1);

        assertThat(out.position() - preface).isLessThanOrEqualTo(codec.requestBytes());
        assertThat(FragmentedResponses.text(out).replace("\r\n", " "))
                .startsWith("*2 $6 SELECT $1 1 *3 $6 SCRIPT $4 LOAD ")
                .contains(RedisWrite.limiterDigest() + " $1 1 $21 rate:key-000000000007 $5 60000 *4 $7 WAITAOF");
        assertThat(received.responses).containsExactly("0 done");
    }

    @Test
    void zaddGivesAMemberAnotherScoreEachTime() {
        ByteBuffer out = ByteBuffer.allocate(1_000);
        RedisCodec codec = new RedisCodec(CONTENT, Wait.NOTHING, RedisWrite.ZADD, 0, 1);
        codec.put(out, 7, 255);
        codec.put(out, 7, 256);

        String command = "\\*4 \\$4 ZADD \\$6 scores \\$7 %s \\$16 key-000000000007 ";
        assertThat(FragmentedResponses.text(out).replace("\r\n", " "))
                .matches(command.formatted("([1-9]\\d{6})") + command.formatted("(?!\\1)[1-9]\\d{6}"));
    }

    @Test
    void aRejectedPrefaceEndsTheRun() {
        RedisCodec codec = new RedisCodec(CONTENT, Wait.NOTHING, RedisWrite.SET, 1, 1);
        codec.writePreface(ByteBuffer.allocate(1_000));

        assertThatThrownBy(() -> read(codec, "-ERR DB index is out of range\r\n", 99))
                .hasMessage("Cannot set up a connection: -ERR DB index is out of range");
    }

    @Test
    void aReplyOfAnotherTypeEndsTheRun() {
        RedisCodec codec = new RedisCodec(CONTENT, Wait.NOTHING, RedisWrite.LIMITER, 0, 1);

        assertThatThrownBy(() -> read(codec, "-NOSCRIPT\r\n$-1\r\n", 99))
                .hasMessage("Unexpected reply to LIMITER: $-1");
        assertThat(received.responses).containsExactly("0 refused: -NOSCRIPT");
    }

    private void read(Codec codec, String sent, int chunkBytes) {
        FragmentedResponses.read(codec, sent.getBytes(StandardCharsets.US_ASCII), chunkBytes, received);
    }
}
