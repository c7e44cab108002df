package io.quorate.acceptance.fuzz;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.util.RawValue;

/** Applies random mutations to a JSON document. */
final class JsonMutation {
    /**
     * Always set to a foreign cluster ID. Otherwise a request could register a phantom worker, which would stay until
     * it timed out.
     */
    private static final String CLUSTER = "cluster";

    private static final String ANOTHER_CLUSTER = "11111111-1111-4111-8111-111111111111";
    private static final int NESTING_DEPTH = 600;
    /** None of these numbers is a valid value of a cluster setting. */
    private static final List<String> VALUES = List.of(
            "null",
            "true",
            "0",
            "-1",
            "2147483648",
            "9223372036854775808",
            "1e309",
            "0.5",
            "3.0",
            "\"\"",
            "\"3\"",
            "[]",
            "{}",
            "[null]",
            "\"\\u0000\"",
            "\"\\ud800\"",
            "\"..\\/..\"",
            "\"" + "x".repeat(5_000) + "\"",
            "9".repeat(1_200),
            "[".repeat(NESTING_DEPTH) + "]".repeat(NESTING_DEPTH),
            "{\"a\":".repeat(NESTING_DEPTH) + "1" + "}".repeat(NESTING_DEPTH));

    private JsonMutation() {}

    /** Returns the document as text, with one to three mutations. */
    static String of(JsonNode document, RandomChoices random) {
        JsonNode changed = document.deepCopy();
        if (changed instanceof ObjectNode object && object.has(CLUSTER)) {
            object.put(CLUSTER, ANOTHER_CLUSTER);
        }
        for (int i = 1 + random.below(3); i > 0 && changed.isContainer(); i--) {
            change(changed, random);
        }
        return new String(changed.toString().getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    }

    private static void change(JsonNode document, RandomChoices random) {
        JsonNode container = random.any(containers(document).toList());
        if (container instanceof ObjectNode object) {
            List<String> names = object.propertyNames().stream()
                    .filter(name -> !name.equals(CLUSTER))
                    .toList();
            String name = names.isEmpty() || random.oneIn(6) ? "further" : random.any(names);
            if (random.oneIn(4)) {
                object.remove(name);
            } else {
                object.putRawValue(name, new RawValue(random.any(VALUES)));
            }
        } else if (container instanceof ArrayNode array) {
            array.addRawValue(new RawValue(random.any(VALUES)));
        }
    }

    private static Stream<JsonNode> containers(JsonNode node) {
        return Stream.concat(Stream.of(node), node.valueStream().flatMap(JsonMutation::containers))
                .filter(JsonNode::isContainer);
    }
}
