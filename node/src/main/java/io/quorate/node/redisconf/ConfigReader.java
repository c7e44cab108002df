package io.quorate.node.redisconf;

import io.quorate.api.Bytes;
import io.quorate.core.redis.Glob;
import io.quorate.node.config.InvalidSettingsException;
import io.quorate.node.config.Line;
import io.quorate.platform.failure.FileFailure;
import io.quorate.platform.text.Printable;
import io.quorate.resp.protocol.InlineParser;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads the lines of a configuration in the order of rising precedence: the file, standard input, the environment and
 * the arguments. It follows {@code include}, and makes the value of {@code dir} absolute.
 */
final class ConfigReader {
    private static final int MAX_FILE_BYTES = 16 << 20;
    private static final int MAX_FILES = 1_000;
    private static final int MAX_DEPTH = 16;
    private static final String BYTE_ORDER_MARK = "\u00EF\u00BB\u00BF";
    private static final Pattern WILDCARD = Pattern.compile("[*?\\[]");
    private static final Pattern ASSIGNMENT = Pattern.compile("--([\\w-]+)=(.*)", Pattern.DOTALL);

    final List<Line> lines = new ArrayList<>();
    private List<Bytes> standardInput = List.of();
    private int files;

    /** Redis enters {@code dir} as soon as it reads it, which changes the meaning of later relative paths. */
    private Path directory;

    private ConfigReader(Path directory) {
        this.directory = directory;
    }

    static ConfigReader read(List<String> arguments, Map<String, String> environment, InputStream input, Path directory)
            throws InvalidSettingsException {
        ConfigReader reader = new ConfigReader(directory);
        List<String> options = new ArrayList<>(arguments);
        if (!options.isEmpty() && !options.getFirst().startsWith("-")) {
            reader.include(new Line("Command line", "redis-server", List.of(options.removeFirst())), 0);
        }
        if (!options.isEmpty()
                && (arguments.getFirst().equals("-") || options.getLast().equals("-"))) {
            options.remove(arguments.getFirst().equals("-") ? 0 : options.size() - 1);
            try {
                reader.standardInput = lines(input);
                reader.addAll("Standard input", reader.standardInput, 0);
            } catch (IOException e) {
                throw new InvalidSettingsException("Cannot read standard input: " + FileFailure.reason(e) + ".");
            }
        }
        reader.lines.addAll(OwnSettings.ofEnvironment(environment));
        for (String option : linesOfOptions(options)) {
            reader.add("Command line", Bytes.utf8(option), 0);
        }
        return reader;
    }

    List<Bytes> standardInput() {
        return standardInput;
    }

    /** An argument that starts with {@code --} is a value if the directive before it still lacks one. */
    private static List<String> linesOfOptions(List<String> options) {
        StringBuilder text = new StringBuilder();
        boolean needsValue = false;
        for (String option : options) {
            Matcher assignment = ASSIGNMENT.matcher(option);
            if (needsValue || !option.startsWith("--")) {
                text.append(' ').append(quoted(option));
                needsValue = false;
            } else if (assignment.matches()) {
                text.append('\n').append(assignment.group(1)).append(' ').append(quoted(assignment.group(2)));
            } else {
                text.append('\n').append(option, 2, option.length());
                needsValue = option.strip().matches("(?i)(?!--(save|sentinel)$)\\S+");
            }
        }
        return List.of(text.toString().split("\n", -1));
    }

    private static String quoted(String value) {
        return '"' + value.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + '"';
    }

    /** Returns the lines of a file as bytes, because a comment may be in any encoding. */
    static List<Bytes> lines(InputStream input) throws IOException {
        byte[] content = input.readNBytes(MAX_FILE_BYTES + 1);
        if (content.length > MAX_FILE_BYTES) {
            throw new IOException("it is larger than 16 MiB");
        }
        String text = new String(content, StandardCharsets.ISO_8859_1);
        if (text.contains("\0")) {
            throw new IOException("it is binary or in UTF-16; save it as UTF-8");
        }
        return Stream.of(text.substring(text.startsWith(BYTE_ORDER_MARK) ? BYTE_ORDER_MARK.length() : 0)
                        .split("\n", -1))
                .map(line -> line.strip().startsWith("#") ? "" : line.strip())
                .map(line -> Bytes.wrap(line.getBytes(StandardCharsets.ISO_8859_1)))
                .toList();
    }

    static List<Bytes> lines(Path file, Line naming) throws InvalidSettingsException {
        try (InputStream input = Files.newInputStream(file)) {
            return lines(input);
        } catch (IOException e) {
            throw naming.error("cannot read " + file + ": " + FileFailure.reason(e) + ".");
        }
    }

    private void addAll(String source, List<Bytes> texts, int depth) throws InvalidSettingsException {
        for (int i = 0; i < texts.size(); i++) {
            if (!texts.get(i).isEmpty()) {
                add(source + ", line " + (i + 1), texts.get(i), depth);
            }
        }
    }

    private void add(String origin, Bytes text, int depth) throws InvalidSettingsException {
        List<String> words = split(origin, text);
        if (words.isEmpty()) {
            return;
        }
        Line line = new Line(origin, words.getFirst().toLowerCase(Locale.ROOT), words.subList(1, words.size()));
        switch (line.name()) {
            case "include" -> include(line, depth + 1);
            case "dir" -> {
                directory = line.path(directory);
                lines.add(new Line(origin, line.name(), List.of(directory.toString())));
            }
            default -> lines.add(line);
        }
    }

    static List<String> split(String origin, Bytes text) throws InvalidSettingsException {
        List<String> words = new ArrayList<>();
        for (Bytes word : InlineParser.split(text)
                .orElseThrow(() -> new InvalidSettingsException(
                        Printable.of(origin) + ": a quote is not closed, or no space follows it."))) {
            words.add(decode(origin, word));
        }
        return words;
    }

    static String decode(String origin, Bytes text) throws InvalidSettingsException {
        return text.asUtf8()
                .orElseThrow(() -> new InvalidSettingsException(Printable.of(origin) + ": a value is not UTF-8."));
    }

    private void include(Line line, int depth) throws InvalidSettingsException {
        Path named = line.path(directory);
        for (Path file : WILDCARD.matcher(line.value()).find() ? matches(named, line) : List.of(named)) {
            if (depth > MAX_DEPTH || ++files > MAX_FILES) {
                throw line.error("nests more than " + MAX_DEPTH + " files, or reads more than " + MAX_FILES
                        + ". Check that no file includes itself.");
            }
            addAll(file.toString(), lines(file, line), depth);
        }
    }

    /** Expands a pattern as the shell does: in sorted order, and without hidden files. No match is no error. */
    private static List<Path> matches(Path pattern, Line line) throws InvalidSettingsException {
        List<Path> found = List.of(pattern.getRoot());
        for (Path part : pattern) {
            List<Path> next = new ArrayList<>();
            for (Path parent : found) {
                next.addAll(children(parent, part.toString(), line));
            }
            found = next;
        }
        return found.stream().filter(file -> !Files.isDirectory(file)).sorted().toList();
    }

    private static List<Path> children(Path parent, String pattern, Line line) throws InvalidSettingsException {
        if (!WILDCARD.matcher(pattern).find() || !Files.isDirectory(parent)) {
            return Stream.of(parent.resolve(pattern)).filter(Files::exists).toList();
        }
        Glob glob = new Glob(Bytes.utf8(pattern.replace("[!", "[^")));
        try (Stream<Path> all = Files.list(parent)) {
            return all.filter(child -> {
                        String name = child.getFileName().toString();
                        return glob.matches(Bytes.utf8(name)) && (!name.startsWith(".") || pattern.startsWith("."));
                    })
                    .toList();
        } catch (IOException e) {
            throw line.error("cannot list " + parent + ": " + FileFailure.reason(e) + ".");
        }
    }
}
