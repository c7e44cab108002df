package io.quorate.core.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.core.message.ClientReply;
import io.quorate.core.message.ForwardedReply;
import io.quorate.core.message.Message;
import io.quorate.core.redis.RedisOutcome;
import io.quorate.core.redis.Reply;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TransferPacketV1Test {
    private static final Message MESSAGE = new Message.ForwardReply(new ForwardedReply.Replied(
            7,
            new ClientReply.Executed(new RedisOutcome.Done(
                    List.of(
                            Reply.bulk("0123456789".repeat(9)),
                            new Reply.Int(Long.MIN_VALUE),
                            Reply.bulk(""),
                            new Reply.Simple("e".repeat(40) + "é"),
                            new Reply.Array(Collections.nCopies(50, Reply.ONE))),
                    2,
                    0,
                    false))));

    @ParameterizedTest
    @CsvSource({"OFFER, 00", "FRAGMENT, 01", "CREDIT, 02", "REFUSAL, 03"})
    void theBytesNeverChange(TransferPacketV1.Kind kind, String code) {
        var packet = new TransferPacketV1(kind, 1, 2, 300, Bytes.utf8("ab"));
        Bytes golden = Bytes.wrap(HexFormat.of().parseHex("81" + code + "00000000000000010000000000000002ac02026162"));

        assertThat(packet.encode()).isEqualTo(golden);
        assertThat(TransferPacketV1.decode(golden)).isEqualTo(packet);
        IntStream.range(0, golden.length())
                .forEach(length -> assertThatThrownBy(() -> TransferPacketV1.decode(golden.slice(0, length)))
                        .isInstanceOf(MalformedException.class));
    }

    @Test
    void theFragmentsOfAnySizeFormTheOrdinaryEncoding() {
        Bytes whole = MessageCodecV1.encode(MESSAGE);
        for (int size = 10; size <= whole.length(); size++) {
            Deque<Bytes> fragments = new ArrayDeque<>();
            MessageCodecV1.encode(MESSAGE, size, fragments::add);
            ByteWriter joined = new ByteWriter();
            fragments.forEach(joined::raw);

            assertThat(joined.finish()).isEqualTo(whole);
            assertThat(MessageCodecV1.decode(whole.length(), fragments::remove)).isEqualTo(MESSAGE);
            assertThat(fragments).isEmpty();
        }
    }

    @Test
    void aMessageMayNotExceedItsOfferedSize() {
        Deque<Bytes> fragments = new ArrayDeque<>();
        MessageCodecV1.encode(MESSAGE, 16, fragments::add);

        assertThatThrownBy(() -> MessageCodecV1.decode(50, fragments::remove)).isInstanceOf(MalformedException.class);
    }
}
