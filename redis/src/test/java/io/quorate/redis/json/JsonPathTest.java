package io.quorate.redis.json;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.core.redis.CommandException;
import org.junit.jupiter.api.Test;

/** An index selects with one path from all its documents. */
class JsonPathTest {

    @Test
    void theWorkOfAFilterIsLimitedForEachDocumentAlone() throws CommandException {
        String text = '"' + "a".repeat(16_000) + '"';
        JsonPath path = JsonPath.parse(Bytes.utf8("$[?(" + text + "==@)]"));
        Bytes document = Bytes.utf8("[" + text + "]");

        for (int each = 0; each < 12_000; each++) {
            assertThat(path.select(document)).hasSize(1);
        }
    }
}
