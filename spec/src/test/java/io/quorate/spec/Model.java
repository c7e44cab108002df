package io.quorate.spec;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A TLC configuration and its expected result.
 *
 * @param module the specification to check
 * @param description one sentence
 * @param violated the invariant that must fail; empty if all must hold
 */
record Model(Path file, String module, String description, Optional<String> violated, String text) {
    private static final Pattern HEAD =
            Pattern.compile("\\\\\\* (\\w+): (.+)\\R\\\\\\* (?:Holds\\.|Violates (\\w+)\\.)\\R");
    private static final Pattern BROKEN = Pattern.compile("(?m)^    Broken = \\{(.*)}$");
    private static final Pattern IMPORTS = Pattern.compile("\\b(?:EXTENDS|INSTANCE)\\s+(\\w+(?:\\s*,\\s*\\w+)*)");
    private static final Pattern WORD = Pattern.compile("\"(\\w+)\"");

    /** Returns all models in the directory, sorted by name. */
    static List<Model> all(Path directory) {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.toString().endsWith(".cfg"))
                    .sorted()
                    .map(Model::read)
                    .toList();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private static Model read(Path file) {
        String text;
        try {
            text = Files.readString(file);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        Matcher head = HEAD.matcher(text);
        if (!head.lookingAt()) {
            throw new IllegalStateException(file + " does not begin with '\\* Module: what it is about' and, in the"
                    + " second line, '\\* Holds.' or '\\* Violates AnInvariant.'");
        }
        return new Model(file, head.group(1), head.group(2), Optional.ofNullable(head.group(3)), text);
    }

    String name() {
        return file.getFileName().toString().replace(".cfg", "");
    }

    /** Returns the name and a digest of the configuration, its module, and every module that this one imports. */
    String fingerprint() {
        try {
            byte[] input = (text + withImports(module)).getBytes(StandardCharsets.UTF_8);
            return name() + " "
                    + HexFormat.of()
                            .formatHex(MessageDigest.getInstance("SHA-256").digest(input), 0, 8);
        } catch (IOException | NoSuchAlgorithmException failure) {
            throw new IllegalStateException(failure);
        }
    }

    /** Returns the text of a module and of its imports. The standard modules have no file here. */
    private String withImports(String moduleName) throws IOException {
        Path source = file.resolveSibling("../" + moduleName + ".tla");
        StringBuilder all = new StringBuilder(Files.exists(source) ? Files.readString(source) : "");
        Matcher imports = IMPORTS.matcher(all.toString());
        while (imports.find()) {
            for (String imported : imports.group(1).split(",", -1)) {
                all.append(withImports(imported.strip()));
            }
        }
        return all.toString();
    }

    /** The rules that the model leaves out. */
    List<String> broken() {
        Matcher broken = BROKEN.matcher(text);
        return broken.find() ? words(broken.group(1)) : List.of();
    }

    /** The rules that models of a specification can leave out. */
    static List<String> rules(Path specification) throws IOException {
        String text = Files.readString(specification);
        int begin = text.indexOf("Rules == {");
        return words(text.substring(begin, text.indexOf('}', begin)));
    }

    private static List<String> words(String text) {
        return WORD.matcher(text).results().map(word -> word.group(1)).toList();
    }
}
