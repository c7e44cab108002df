package io.quorate.redis.rdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.core.redis.Reply;
import io.quorate.redis.CommandFixture;
import io.quorate.redis.PartitionFixture;
import java.util.HexFormat;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JsonModuleTest {
    private static final String TYPE = "07 81 45e25238df912c";
    private static final String CBOR = "a3 6161 84 f6 f5 20 f93e00 6162 1b ffffffffffffffff 6163 d855 44 cdcccc3d";

    private final PartitionFixture partition = new PartitionFixture();

    private static byte[] bytes(String hex) {
        return HexFormat.of().parseHex(hex.replace(" ", ""));
    }

    private static Bytes sealed(byte[] body) {
        return Payload.seal(RdbFormat.REDIS_5, out -> out.raw(Bytes.wrap(body)));
    }

    private String restore(byte[] body) {
        Reply reply = partition.call("RESTORE", "k", 0, sealed(body), "REPLACE");
        return reply.equals(Reply.OK)
                ? ((Reply.Bulk) partition.call("JSON.GET", "k"))
                        .bytes()
                        .asUtf8()
                        .orElseThrow()
                : CommandFixture.text(reply);
    }

    private static byte[] withCbor(String hex) {
        return bytes(TYPE + "04 05" + HexFormat.of().toHexDigits((byte) bytes(hex).length) + hex + "00");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        00 0220 0201 024080 050161 024040 0203 0201 0208 0207 0204 04000000000000f83f 00 | {"a":[null,7,1.5]}
        02 05 03 5b315d 0201 050161 050162 00 | [1]
        03 05 06 5b312e35305d 00              | [1.5]
        03 05 01 5b 00 | ERR Bad data format: a JSON document is invalid: EOF while parsing a list at line 1 column 1
        05 05 01 31 00 | ERR Bad data format: version 5 of the encoding of JSON documents is not supported
        """)
    void everyEncodingIsRead(String hex, String expected) {
        assertThat(restore(bytes(TYPE + hex))).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        d840 42 01ff                   | [1,255]
        d848 42 01ff                   | [1,-1]
        d84d 42 00ff                   | [-256]
        d847 48 ffffffffffffffff       | [18446744073709551615]
        d854 44 cd34 003c              | [0.3,1.0]
        da00010000 42 4940             | [3.14]
        d856 48 9a9999999999b93f       | [0.1]
        fa 3dcccccd                    | 0.10000000149011612
        """)
    void theNumbersOfCborAreThoseThatRedisPrints(String hex, String expected) {
        assertThat(restore(withCbor(hex))).isEqualTo(expected);
    }

    @Test
    void aDocumentIsDumpedAsText() {
        partition.call("JSON.SET", "k", "$", "[1]");
        assertThat(partition.call("DUMP", "k")).isEqualTo(new Reply.Bulk(sealed(bytes(TYPE + "03 05 03 5b315d 00"))));
    }

    @Test
    void damagedCborIsRejectedOrValid() {
        assertThat(restore(withCbor(CBOR)))
                .isEqualTo("{\"a\":[null,true,-1,1.5],\"b\":18446744073709551615,\"c\":[0.1]}");
        Random random = new Random(Long.getLong("quorate.seed", 0));
        for (int round = 0; round < 10_000; round++) {
            byte[] body = withCbor(CBOR);
            body[random.nextInt(bytes(TYPE).length, body.length)] = (byte) random.nextInt();
            assertThat(restore(body)).matches("(?s)ERR Bad data format.*|[\\[{\"].*");
        }
    }
}
