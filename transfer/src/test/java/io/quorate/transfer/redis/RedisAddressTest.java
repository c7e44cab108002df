package io.quorate.transfer.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.platform.failure.CommandFailedException;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every component of a Redis URL is either honored or rejected. */
class RedisAddressTest {
    @ParameterizedTest
    @CsvSource({
        "redis://shop_cache_1, redis://shop_cache_1:6379, '', ''",
        "VALKEYS://secret@[::1]:7000/, rediss://[::1]:7000, '', secret",
        "redis://a%3Ab:c+d%40:e@host?db=4, redis://host:6379/4, a:b, c+d@:e",
        "redis://:secret@host/4?db=4, redis://host:6379/4, '', secret"
    })
    void everyComponentIsParsed(String text, String shown, String user, String password) throws CommandFailedException {
        assertThat(RedisAddress.parse(text, Optional.empty()))
                .hasToString(shown)
                .returns(user, RedisAddress::user)
                .returns(password, RedisAddress::password);
    }

    @Test
    void aSingleWordIsTheUserIfThePasswordIsGivenElsewhere() throws CommandFailedException {
        assertThat(RedisAddress.parse("redis://reader@host", Optional.of("secret")))
                .isEqualTo(new RedisAddress(false, "host", 6_379, Optional.empty(), "reader", "secret"));
    }

    @ParameterizedTest
    @CsvSource({
        "redis://host?ssl=true, parameter 'ssl'",
        "redis://host?db=1&password=secret, parameter 'password'",
        "redis://host?db=one, parameter 'db'",
        "redis://host/1?db=2, two databases",
        "redis://host/0#1, must have the form",
        "redis://host:70000, must have the form",
        "redis://:12?secret@host, Percent-encode",
        "redis://:secret%@host, Percent-encode",
        "redis+sentinel://:secret@host, must have the form"
    })
    void anInvalidUrlIsRejectedWithoutRevealingThePassword(String text, String cause) {
        assertThat(RedisAddress.isUrl(text)).isTrue();
        assertThatThrownBy(() -> RedisAddress.parse(text, Optional.empty()))
                .hasMessageContaining(cause)
                .hasMessageNotContaining("secret");
    }
}
