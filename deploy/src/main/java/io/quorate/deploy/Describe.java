package io.quorate.deploy;

import io.quorate.cli.Main;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** Adds to a distribution its manual pages, completions, list of parts and licences. */
public final class Describe {
    private Describe() {}

    /** @param arguments the distribution's folder, and the CycloneDX file that Maven made */
    public static void main(String[] arguments) throws IOException {
        Path home = Path.of(arguments[0]);
        Map<String, String> files = new TreeMap<>(new Manuals(Main.commandLine()).files());
        files.putAll(new PartsList(home, Path.of(arguments[1])).files());
        for (Map.Entry<String, String> file : files.entrySet()) {
            Path path = home.resolve(file.getKey());
            Files.createDirectories(Objects.requireNonNull(path.getParent()));
            Files.writeString(path, file.getValue());
        }
    }
}
