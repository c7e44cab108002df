package io.quorate.acceptance.integration;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.function.UnaryOperator;

/**
 * Makes random commands from templates. In a template, {@code <name>} is a random argument of that kind, {@code a|b} is
 * one of the alternatives, and {@code +} joins words. A leading {@code ?} makes an item optional, and a leading {@code &}
 * repeats it.
 *
 * @param argument replaces a word of a template
 */
record CommandTemplates(Random random, UnaryOperator<String> argument) {

    List<String> expand(String template) {
        List<String> words = new ArrayList<>();
        for (String item : template.split(" ", -1)) {
            int count = item.startsWith("?") && !random.nextBoolean() ? 0 : 1;
            if (item.startsWith("&")) {
                count += random.nextInt(random.nextInt(5) == 0 ? 80 : 3);
            }
            for (; count > 0; count--) {
                for (String word : pick(List.of(item.replaceFirst("^[?&]", "").split("\\|")))
                        .split("\\+", -1)) {
                    words.add(argument.apply(word));
                }
            }
        }
        return words;
    }

    /** Like {@link #expand}, but a few commands are in lower case, or have an argument too few or too many. */
    List<String> expandWithMistakes(String template) {
        List<String> words = expand(template);
        switch (random.nextInt(60)) {
            case 0 -> words.set(0, words.getFirst().toLowerCase(Locale.ROOT));
            case 1 -> words.add("{t}a");
            case 2 -> words.subList(Math.max(1, words.size() - 1), words.size()).clear();
            default -> {}
        }
        return words;
    }

    <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
