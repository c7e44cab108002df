package io.quorate.simulation.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.Reader;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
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
        assertThat(HistoryCodec.line(operation)).doesNotContain("\n");
        assertThat(HistoryCodec.read(Reader.of(HistoryCodec.line(operation))).operations())
                .isEqualTo(List.of(operation));
    }

    @Test
    void randomHistoriesSurviveARoundTrip() throws IOException {
        RandomHistories histories = new RandomHistories(3);
        for (int each = 0; each < 1_000; each++) {
            History history = new History(histories.next(6));
            String text = history.operations().stream().map(HistoryCodec::line).collect(Collectors.joining("\n"));
            assertThat(HistoryCodec.read(Reader.of(text))).isEqualTo(history);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "\"v\":1       | \"v\":2              | version 2",
                "\"v\":1       | \"w\":1              | 'v' is missing",
                "\"id\":1      | \"id\":\"1\"         | 'id' is not a Long",
                "\"id\":1      | \"id\":01            | an integer",
                "\"id\":1      | \"id\":1.5           | expected '}'",
                "\"id\":1      | \"id\":null          | an integer",
                "\"id\":1      | \"id\":9999999999999999999 | too large",
                "\"id\":1      | \"id\":1,\"id\":2    | duplicate member",
                "\"id\":1      | \"id\":1,\"more\":2  | unexpected members: [more]",
                "\"id\":1      | \"id\":1,\"value\":\"x\" | unexpected members: [value]",
                "\"call\":\"read\" | \"call\":\"look\"    | unknown call 'look'",
                "\"call\":\"read\" | \"call\":\"delete\"  | is not a valid result of",
                "\"result\":\"read\" | \"result\":\"seen\" | unknown result 'seen'",
                "\"result\":\"read\" | \"result\":\"read\",\"found\":\"x\",\"revision\":\"1\" | is not a revision",
                "\"start\":0   | \"start\":2          | ends before it starts",
                "\"end\":1,    | \"x\":{},            | an integer",
                "\"client\":\"a\" | \"client\":\"\\x\" | unknown escape",
                "\"client\":\"a\" | \"client\":\"\\u12\" | four hexadecimal digits",
                "\"read\"}     | \"read\"} {}         | unexpected text after",
                "\"read\"}     | \"read               | unterminated string",
            })
    void aMalformedLineIsRejectedWithItsNumber(String original, String replacement, String message) {
        String bad = GOOD.replace(original, replacement);
        assertThatThrownBy(() -> HistoryCodec.read(Reader.of("\n" + bad)))
                .isInstanceOf(MalformedHistoryException.class)
                .hasMessageStartingWith("line 2: ")
                .hasMessageContaining(message);
    }

    @Test
    void duplicateOperationIdsAreRejected() {
        assertThatThrownBy(() -> HistoryCodec.read(Reader.of(GOOD + "\n" + GOOD)))
                .isInstanceOf(MalformedHistoryException.class)
                .hasMessageContaining("two operations have the id 1");
    }
}
