package io.quorate.platform.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.quorate.api.Bytes;
import java.io.IOException;
import java.nio.charset.Charset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TextDecodingTest {

    @ParameterizedTest
    @CsvSource({"UTF-8", "UTF-16LE", "UTF-16BE"})
    void theEncodingIsDetectedWithOrWithoutAByteOrderMark(String encoding) throws IOException {
        for (String text : new String[] {"{\"ü\": 1}", "a", ""}) {
            assertThat(TextDecoding.decode(Bytes.wrap(text.getBytes(Charset.forName(encoding)))))
                    .isEqualTo(text);
            assertThat(TextDecoding.decode(Bytes.wrap(("\uFEFF" + text).getBytes(Charset.forName(encoding)))))
                    .isEqualTo(text);
        }
    }

    @Test
    void malformedBytesAreNotReplaced() {
        assertThatIOException()
                .isThrownBy(() -> TextDecoding.decode(Bytes.wrap(new byte[] {'g', 'r', (byte) 0xFC, 'n'})));
    }
}
