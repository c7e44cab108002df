package io.quorate.simulation.lab;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * A lesson from {@code lessons.txt}, whose header documents the script syntax.
 *
 * @param name the lesson's ID in links
 * @param beside the model to compare Quorate with
 */
public record Lesson(String name, String beside, String title, List<String> script) {
    private static final String HEADING = "lesson ";

    public static List<Lesson> all() {
        List<Lesson> lessons = new ArrayList<>();
        text().replace("\n  ", " ")
                .lines()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .forEach(line -> {
                    if (line.startsWith(HEADING)) {
                        String[] tokens = line.split(" ", 4);
                        lessons.add(new Lesson(tokens[1], tokens[2], tokens[3], new ArrayList<>()));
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
