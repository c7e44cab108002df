package io.quorate.simulation.lab;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * A lesson of {@code lessons.txt}, which begins with the words that a script may use.
 *
 * @param name in a link
 * @param beside the rules that it compares Quorate with
 */
public record Lesson(String name, String beside, String title, List<String> script) {
    private static final String HEADING = "lesson ";

    /** In the order in which to take them. */
    public static List<Lesson> all() {
        List<Lesson> lessons = new ArrayList<>();
        text().replace("\n  ", " ")
                .lines()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .forEach(line -> {
                    if (line.startsWith(HEADING)) {
                        String[] words = line.split(" ", 4);
                        lessons.add(new Lesson(words[1], words[2], words[3], new ArrayList<>()));
                    } else {
                        lessons.getLast().script().add(line);
                    }
                });
        return lessons;
    }

    private static String text() {
        try (InputStream in = Lesson.class.getResourceAsStream("lessons.txt")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).replace("\r", "");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
