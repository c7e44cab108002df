package io.quorate.redis.key;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.redis.CommandFixture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** OBJECT ENCODING, MEMORY USAGE and SUBSTR. */
class ObjectCommandsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        OBJECT ENCODING n         | int
        OBJECT ENCODING short     | embstr
        OBJECT ENCODING long      | raw
        OBJECT ENCODING none      | nil
        OBJECT ENCODING           | "ERR wrong number of arguments for 'object|encoding' command"
        OBJECT SIZE n             | ERR unknown subcommand 'SIZE'. Try OBJECT HELP.
        MEMORY USAGE n            | 23
        MEMORY USAGE n SAMPLES 0  | 23
        MEMORY USAGE n SAMPLES -1 | ERR syntax error
        MEMORY USAGE none         | nil
        SUBSTR n 1 -1             | 12
        """)
    void valuesAreDescribed(String command, String reply) {
        CommandFixture redis = new CommandFixture();
        redis.call("MSET n -12 short " + "x".repeat(44) + " long " + "x".repeat(45));
        assertThat(redis.call(command)).isEqualTo(reply);
    }
}
