package io.quorate.platform.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

class JsonDocumentsTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "-0.0",
                "2e-07",
                "3e8888888888",
                "12345678901234567890123",
                "null",
                "[ 1,\n 2 ]",
                "{\"z\": 1, \"a\": \"\\u00fc\", \"a\": {}}"
            })
    void aNonStringValueIsReturnedVerbatim(String value) throws MalformedJsonException {
        JsonNode batch = JsonDocuments.only("{\"items\":[{\"ttl\":7},{\"key\":\"k\", \"value\" : " + value + " }]}");

        assertThat(batch.path("items").path(1).path("value").stringValue()).isEqualTo(value);
        assertThat(batch.path("items").path(0).path("ttl").longValue()).isEqualTo(7);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"value\":1}\n{\"value\": 2.0}{\"value\":\"3\"}",
                "[{\"value\":1},{\"value\":2.0},{\"value\":\"3\"}]",
                "[\n  {\n    \"value\": 1\n  },\n  {\"value\":2.0}, {\"value\":\"3\"}\n]\n"
            })
    void documentsAndElementsAreStreamed(String text) throws IOException, MalformedJsonException {
        List<String> values = new ArrayList<>();
        try (JsonDocuments json = new JsonDocuments(new StringReader(text), 100)) {
            for (Optional<JsonNode> next = json.next(); next.isPresent(); next = json.next()) {
                values.add(next.get().path("value").stringValue());
            }
        }
        assertThat(values).containsExactly("1", "2.0", "3");
    }

    @Test
    void anOversizedDocumentIsNotBuffered() {
        try (JsonDocuments json =
                new JsonDocuments(new StringReader("{\"a\":\"" + "x".repeat(100_000) + "\"}"), 10_000)) {
            assertThatIOException().isThrownBy(json::next).withMessageContaining("longer than 10000");
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "{\"value\": NaN} | Non-standard token 'NaN' at character 14",
                "{\"a\": +1} | plus signs",
                "`{\n\"a\": b}` | at line 2, character 6",
                "{\"a\": 1 | Unexpected end-of-input",
                "/* a */ {} | comment",
                "{\"a\":1,\"a\":2} | duplicate member 'a'",
                "{} {} | unexpected content after the document",
                "`` | the input is empty"
            })
    void errorsGiveLocationAndReasonWithoutParserDetails(String text, String why) {
        assertThatExceptionOfType(MalformedJsonException.class)
                .isThrownBy(() -> JsonDocuments.only(text))
                .withMessageContaining(why)
                .withMessageNotContainingAny("`", "Feature", "Source");
    }
}
