package io.quorate.redis.json;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Generates values with few distinct names, so that paths match, and damages text. */
record RandomJson(Random random) {
    static final JsonMapper MAPPER = JsonMapper.shared();
    static final List<String> NAMES = List.of("a", "b", "c", "a\"]", "é,");

    private static final List<String> SCALARS = List.of(
            "null",
            "true",
            "false",
            "0",
            "1",
            "2",
            "-3",
            "1.5",
            "0.25",
            "\"\"",
            "\"a\"",
            "\"b],{\\\"\\\\\"",
            "\"\\n😀\"");
    private static final byte[] SYMBOLS = "$@.*[]{}()?:,'\"\\=!<>~&| -019eEu\n\0é".getBytes(StandardCharsets.UTF_8);

    RandomJson() {
        this(new Random(Long.getLong("quorate.seed", 0)));
    }

    <T> T oneOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    JsonNode value(int depth) {
        int kind = depth == 0 ? 0 : random.nextInt(5);
        if (kind == 0) {
            return MAPPER.readTree(oneOf(SCALARS));
        }
        ArrayNode array = MAPPER.createArrayNode();
        ObjectNode object = MAPPER.createObjectNode();
        for (int left = random.nextInt(5); left > 0; left--) {
            JsonNode child = value(random.nextInt(depth));
            array.add(child);
            object.set(oneOf(NAMES), child);
        }
        return kind < 3 ? array : object;
    }

    /** Replaces, removes or inserts up to three bytes. */
    byte[] damaged(String text) {
        StringBuilder bytes =
                new StringBuilder(new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1));
        for (int left = random.nextInt(4); left > 0; left--) {
            int at = random.nextInt(bytes.length() + 1);
            String symbol = Character.toString(SYMBOLS[random.nextInt(SYMBOLS.length)] & 0xFF);
            bytes.replace(at, at + random.nextInt(2), random.nextBoolean() ? symbol : "");
        }
        return bytes.toString().getBytes(StandardCharsets.ISO_8859_1);
    }
}
