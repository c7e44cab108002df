package io.quorate.resp.function;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.core.collection.BytePacker;
import io.quorate.core.redis.CommandException;
import io.quorate.redis.rdb.Crc64;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class FunctionDumpTest {
    private static Bytes sealed(byte[] body) {
        return new BytePacker(body.length)
                .raw(Bytes.wrap(body))
                .bigEndian(Long.reverseBytes(Crc64.update(0, Bytes.wrap(body))), Long.BYTES)
                .toBytes();
    }

    @Test
    void theFormatIsFixed() throws CommandException {
        Bytes payload = sealed(HexFormat.of().parseHex("f5800000000261620a00"));
        assertThat(Crc64.update(0, Bytes.utf8("123456789"))).isEqualTo(0xe9c6d914c4b8d9caL);
        assertThat(FunctionDump.encode(List.of(Bytes.utf8("ab")))).isEqualTo(payload);
        assertThat(FunctionDump.decode(payload)).containsExactly(Bytes.utf8("ab"));
    }

    @Test
    void aChangedPayloadWithAValidChecksumIsDecodedOrRefused() throws CommandException {
        byte[] compressed = HexFormat.of().parseHex("f5c3060c016162e00101f501630a00");
        assertThat(FunctionDump.decode(sealed(compressed)))
                .containsExactly(Bytes.utf8("ab".repeat(6)), Bytes.utf8("c"));
        Random random = new Random(1);
        int refused = 0;
        for (int round = 0; round < 20_000; round++) {
            byte[] body = Arrays.copyOf(compressed, 1 + random.nextInt(compressed.length + 4));
            body[random.nextInt(body.length)] = (byte) random.nextInt();
            try {
                FunctionDump.decode(sealed(body));
            } catch (CommandException malformed) {
                refused++;
            }
        }
        assertThat(refused).isBetween(10_000, 19_999);
    }
}
