package io.quorate.platform.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.platform.net.HttpAddress;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class UrlsTest {
    @Test
    void aBoundHostIsValidInAUrl() {
        assertThat(Stream.of("0.0.0.0", "::", "[::]", "fd00::1", "db1").map(Urls::reachable))
                .containsExactly("127.0.0.1", "[::1]", "[::1]", "[fd00::1]", "db1");
    }

    @ParameterizedTest
    @CsvSource({
        "http://stack_w1:8001, stack_w1, 8001",
        "https://stack_w.1.7fk2/, stack_w.1.7fk2, 443",
        "http://w1:8001, w1, 8001",
        "http://[fd00::7]:8001, fd00::7, 8001"
    })
    void hostAndPortAreFound(String url, String host, int port) {
        assertThat(HttpAddress.parse(url)).contains(new HttpAddress(host, port));
    }

    @ParameterizedTest
    @ValueSource(strings = {"http://a_b@w1", "http://a_b:pw@w1", "http://a_b:x", "http://a_b:70000", "http://a_b/kv"})
    void anUnderscoreDoesNotMakeAWrongAddressValid(String url) {
        assertThat(HttpAddress.parse(url)).isEmpty();
    }
}
