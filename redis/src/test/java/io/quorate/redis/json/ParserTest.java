package io.quorate.redis.json;

import static io.quorate.redis.json.RandomJson.MAPPER;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.core.redis.CommandException;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

class ParserTest {
    private static final String ERROR = "error: ";

    private final RandomJson json = new RandomJson();

    private static String parse(Bytes text) {
        try {
            return Parser.canonical(text, new Meter()).asUtf8().orElseThrow();
        } catch (CommandException invalid) {
            return ERROR + invalid.getMessage();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '§', textBlock = """
        § { "b" : [ 1 , { } ] , "a":1 } §           | {"b":[1,{}],"a":1}
        {"a":1,"b":{"x":1,"x":2},"\\u0061":3}       | {"a":3,"b":{"x":2}}
        {"Aa":1,"BB":2}                             | {"Aa":1,"BB":2}
        "\\/\\u00E9\\ud83d\\ude00\\u000A\\u001F\\u0022" | "/é😀\\n\\u001f\\""
        [-9223372036854775808,18446744073709551615] | [-9223372036854775808,18446744073709551615]
        [-9223372036854775809,18446744073709551616] | [-9.223372036854776e18,1.8446744073709552e19]
        [-0,0.0,1.50,1E2,1e15,1e16,123456789.125]   | [-0.0,0.0,1.5,100.0,1000000000000000.0,1e16,123456789.125]
        [0.00001,0.000001,0.000012340,1e-400]       | [0.00001,1e-6,0.00001234,0.0]
        §§            | error: EOF while parsing a value at line 1 column 0
        hello         | error: expected value at line 1 column 1
        {a:1}         | error: key must be a string at line 1 column 2
        {"a" 1}       | error: expected `:` at line 1 column 6
        [1 2]         | error: expected `,` or `]` at line 1 column 4
        [1,]          | error: trailing comma at line 1 column 4
        [1            | error: EOF while parsing a list at line 1 column 2
        "a            | error: EOF while parsing a string at line 1 column 2
        1 1           | error: trailing characters at line 1 column 3
        01            | error: invalid number at line 1 column 2
        1e999         | error: number out of range at line 1 column 5
        "\\x"         | error: invalid escape at line 1 column 3
        "\\udc00"     | error: lone leading surrogate in hex escape at line 1 column 7
        """)
    void textBecomesCanonicalOrGetsTheErrorOfRedis(String given, String expected) {
        assertThat(parse(Bytes.utf8(given))).isEqualTo(expected);
    }

    @Test
    void everyDoubleSurvives() {
        for (int round = 0; round < 20_000; round++) {
            double number = round % 2 == 0
                    ? Double.longBitsToDouble(json.random().nextLong())
                    : json.random().nextInt() * Math.pow(10, json.random().nextInt(-20, 12));
            if (Double.isFinite(number)) {
                String text = parse(Bytes.utf8(Double.toString(number)));
                assertThat(text).isEqualTo(Decimals.format(number)).isEqualTo(parse(Bytes.utf8(text)));
                assertThat(Double.parseDouble(text)).isEqualTo(number);
            }
        }
    }

    @Test
    void itAcceptsWhatAnotherParserDoes() {
        int accepted = 0;
        for (int round = 0; round < 20_000; round++) {
            Bytes text = Bytes.wrap(json.damaged(json.value(3).toPrettyString()));
            String canonical = parse(text);
            Optional<JsonNode> expected = text.asUtf8().flatMap(ParserTest::tree);
            if (canonical.startsWith(ERROR)) {
                assertThat(expected.isEmpty() || canonical.contains("out of range"))
                        .as("%s: %s", text, canonical)
                        .isTrue();
            } else {
                accepted++;
                // The other parser reads -0 as an integer.
                assertThat(MAPPER.readTree(canonical).toString().replace("-0.0", "0"))
                        .isEqualTo(expected.orElseThrow().toString().replace("-0.0", "0"));
                assertThat(parse(Bytes.utf8(canonical))).isEqualTo(canonical);
            }
        }
        assertThat(accepted).isBetween(5_000, 15_000);
    }

    private static Optional<JsonNode> tree(String text) {
        try {
            return MAPPER.readTree(text).asOptional();
        } catch (JacksonException invalid) {
            return Optional.empty();
        }
    }
}
