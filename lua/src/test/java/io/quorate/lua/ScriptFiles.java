package io.quorate.lua;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Objects;

/** Reads the scripts among the test resources. */
final class ScriptFiles {

    private ScriptFiles() {}

    /** Returns the lines that are neither empty nor comments. */
    static List<String> lines(String name) throws IOException {
        try (InputStream file = Objects.requireNonNull(ScriptFiles.class.getResourceAsStream("/" + name))) {
            return new String(file.readAllBytes(), UTF_8)
                    .lines()
                    .filter(line -> !line.isEmpty() && !line.startsWith("// "))
                    .toList();
        }
    }
}
