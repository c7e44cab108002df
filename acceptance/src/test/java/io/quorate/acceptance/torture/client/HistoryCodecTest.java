package io.quorate.acceptance.torture.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.simulation.history.Call;
import io.quorate.simulation.history.Operation;
import io.quorate.simulation.history.Result;
import java.io.IOException;
import java.io.Reader;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HistoryCodecTest {
    private static final String GOOD =
            "{\"v\":1,\"id\":1,\"client\":\"a\",\"key\":\"k\",\"call\":\"read\",\"start\":0,\"end\":1,"
                    + "\"result\":\"read\"}";

    @Test
    void specialCharactersSurviveARoundTrip() throws IOException {
        String odd = "\"\\/ \u0000\n\t\u00e9\ud83d\ude00\ud800{},:";
        Operation operation = new Operation(
                Long.MAX_VALUE,
                odd,
                odd,
                new Call.Read(),
                Long.MIN_VALUE,
                0,
                new Result.ReadValue(Optional.of(odd), Optional.empty()));
        assertThat(HistoryCodec.line(operation)).doesNotContain("\n").isASCII();
        assertThat(HistoryCodec.read(Reader.of(HistoryCodec.line(operation)))).isEqualTo(List.of(operation));
    }

    @Test
    void aLineHasItsMembersInAlphabeticalOrder() throws IOException {
        assertThat(HistoryCodec.line(HistoryCodec.read(Reader.of(GOOD.replace("\"k\"", "\"k/1\"")))
                        .getFirst()))
                .isEqualTo(
                        "{\"call\":\"read\",\"client\":\"a\",\"end\":1,\"id\":1,\"key\":\"k/1\",\"result\":\"read\",\"start\":0,\"v\":1}");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "\"v\":1       | \"v\":2              | version 2",
                "\"v\":1       | \"w\":1              | No value for property 'v'",
                "\"id\":1      | \"id\":\"1\"         | invalid members: [id]",
                "\"id\":1      | \"id\":01            | Leading zeroes",
                "\"id\":1      | \"id\":1.5           | invalid members: [id]",
                "\"id\":1      | \"id\":null          | invalid members: [id]",
                "\"id\":1      | \"id\":9999999999999999999 | out of range",
                "\"id\":1      | \"id\":1,\"id\":2    | Duplicate",
                "\"id\":1      | \"id\":1,\"more\":2  | unexpected or invalid members: [more]",
                "\"id\":1      | \"id\":1,\"value\":\"x\" | unexpected or invalid members: [value]",
                "\"call\":\"read\" | \"call\":\"look\"    | unknown call 'look'",
                "\"call\":\"read\" | \"call\":\"delete\"  | is not a valid result of",
                "\"result\":\"read\" | \"result\":\"seen\" | unknown result 'seen'",
                "\"result\":\"read\" | \"result\":\"read\",\"found\":\"x\",\"revision\":\"1\" | is not a revision",
                "\"start\":0   | \"start\":2          | ends before it starts",
                "\"end\":1,    | \"x\":{},            | no end time",
                "\"client\":\"a\" | \"client\":\"\\x\" | character escape",
                "\"client\":\"a\" | \"client\":\"\\u12\" | hex-digit",
                "\"read\"}     | \"read\"} {}         | Trailing token",
                "\"read\"}     | \"read               | end-of-input",
            })
    void aMalformedLineIsRejectedWithItsNumber(String original, String replacement, String message) {
        String bad = GOOD.replace(original, replacement);
        assertThatThrownBy(() -> HistoryCodec.read(Reader.of("\n" + bad)))
                .isInstanceOf(IOException.class)
                .hasMessageStartingWith("line 2: ")
                .hasMessageContaining(message);
    }

    @Test
    void duplicateOperationIdsAreRejected() {
        assertThatThrownBy(() -> HistoryCodec.read(Reader.of(GOOD + "\n" + GOOD)))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("two operations have the id 1");
    }
}
