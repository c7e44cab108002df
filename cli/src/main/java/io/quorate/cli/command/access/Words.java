package io.quorate.cli.command.access;

import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** Lists of words in answers. */
final class Words {
    private Words() {}

    /** For a person; "-" for none. */
    static String in(JsonNode list) {
        return list.isEmpty()
                ? "-"
                : list.values().stream().map(word -> word.asString("")).collect(Collectors.joining(", "));
    }
}
