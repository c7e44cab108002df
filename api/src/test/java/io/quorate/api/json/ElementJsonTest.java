package io.quorate.api.json;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Element;
import io.quorate.api.Element.Kind;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ElementJsonTest {
    private static final Element ENTRY =
            Element.of(Kind.ENTRY, Bytes.utf8("1-2"), Bytes.utf8("é\"\\\n"), Bytes.wrap(new byte[] {0}));
    private static final Element GROUP = Element.of(Kind.GROUP, Bytes.utf8("7"), Bytes.utf8("1-2"), Bytes.utf8("-1"));

    @Test
    void textIsReadableAndOtherBytesAreBase64() {
        assertThat(ElementJson.write(List.of(ENTRY, GROUP)))
                .isEqualTo("[{\"id\":\"1-2\",\"fields\":[{\"field\":\"é\\\"\\\\\\n\",\"valueBase64\":\"AA==\"}]},"
                        + "{\"group\":\"7\",\"lastDeliveredId\":\"1-2\",\"entriesRead\":-1}]");
    }

    @Test
    void aLargePartWithOneControlCharacterIsOneBase64String() {
        Bytes part = Bytes.utf8("\"text\"".repeat(20_000) + "\0");

        assertThat(ElementJson.write(Element.of(Kind.MEMBER, part)))
                .isEqualTo("{\"memberBase64\":\"" + Base64.getEncoder().encodeToString(part.toArray()) + "\"}");
    }

    @Test
    void theMembersDetermineTheKind() {
        assertThat(ElementJson.read(List.of(
                        Map.of("id", "1-2", "fields", List.of(Map.of("field", "é\"\\\n", "valueBase64", "AA=="))),
                        Map.of("group", "7", "lastDeliveredId", "1-2", "entriesRead", -1))))
                .contains(List.of(ENTRY, GROUP));
    }

    @Test
    void anythingElseIsRejected() {
        for (Object element : List.of(
                "text",
                Map.of(),
                Map.of("member", "a", "other", "b"),
                Map.of("member", "a", "memberBase64", "AA=="),
                Map.of("memberBase64", "!"),
                Map.of("member", "\uD800"),
                Map.of("member", 1),
                Map.of("id", "1-2", "fields", List.of()),
                Map.of("id", "1-2", "fields", List.of(Map.of("member", "a", "score", 1))))) {
            assertThat(ElementJson.read(List.of(element))).as("%s", element).isEmpty();
        }
    }
}
