package io.quorate.core.wire;

import static io.quorate.core.wire.Codecs.INT;
import static io.quorate.core.wire.Codecs.NAME;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CodecTest {
    private record Sample(int level, List<String> names, String color) {
        Sample {
            if (level > 5) {
                throw new IllegalArgumentException("level too high");
            }
        }
    }

    private static final Codec<Object> CODEC = Codec.union("sample kind", Codec.variant(7, Sample.class, f -> {
        int level = f.field(INT, Sample::level);
        return new Sample(
                level,
                f.fieldIf(level > 0, Codec.list(2, NAME), Sample::names, List.of()),
                f.field(Codec.enumeration("color", 1, List.of("red", "blue")), Sample::color));
    }));

    @Test
    void aConditionalFieldIsWrittenAndReadOnlyIfItIsPresent() {
        assertThat(encode(new Sample(1, List.of("a"), "blue"))).isEqualTo("070101016102");
        assertThat(decode("070101016102")).isEqualTo(new Sample(1, List.of("a"), "blue"));
        assertThat(encode(new Sample(0, List.of("a"), "red"))).isEqualTo("070001");
        assertThat(decode("070001")).isEqualTo(new Sample(0, List.of(), "red"));
    }

    @ParameterizedTest
    @CsvSource({
        "080001, unknown sample kind 8",
        "070000, unknown color 0",
        "070003, unknown color 3",
        "07010300000001, exceeds the limit of 2",
        "07060001, level too high"
    })
    void invalidInputIsMalformed(String hex, String message) {
        assertThatThrownBy(() -> decode(hex))
                .isInstanceOf(MalformedException.class)
                .hasMessageContaining(message);
    }

    @Test
    void aValueThatCouldNotBeDecodedIsNotEncoded() {
        for (Object value : List.of(
                "no variant", new Sample(1, List.of("a", "b", "c"), "red"), new Sample(0, List.of(), "green"))) {
            assertThatThrownBy(() -> encode(value)).isInstanceOf(IllegalArgumentException.class);
        }
    }

    private static String encode(Object value) {
        ByteWriter out = new ByteWriter();
        CODEC.write(out, value);
        return HexFormat.of().formatHex(out.toArray());
    }

    private static Object decode(String hex) {
        return CODEC.read(new ByteReader(Bytes.wrap(HexFormat.of().parseHex(hex))));
    }
}
