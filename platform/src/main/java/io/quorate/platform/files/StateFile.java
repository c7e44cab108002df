package io.quorate.platform.files;

import io.quorate.api.Bytes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/**
 * A small text file that is replaced as a whole, atomically and durably. Its first line ends with the version of the
 * format, and its last line has the CRC32C of all others. Those in between are usually {@code name=value}.
 *
 * @param header precedes the version
 * @param newestVersion the highest that this release reads
 * @param trailer the format of the last line, for {@link String#formatted}
 * @param remedy tells the operator what to do if the file is corrupt
 */
public record StateFile(Path path, String header, int newestVersion, String trailer, String remedy) {
    /** The file is corrupt, or from a later release. The message says which, and what to do. */
    public static final class UnreadableException extends IOException {
        private UnreadableException(String message) {
            super(message);
        }
    }

    /** @param lines without the first and the last */
    public record Content(int version, List<String> lines) {
        public SortedMap<String, String> fields() {
            SortedMap<String, String> fields = new TreeMap<>();
            lines.stream()
                    .map(line -> line.split("=", 2))
                    .filter(pair -> pair.length == 2)
                    .forEach(pair -> fields.put(pair[0], pair[1]));
            return fields;
        }
    }

    public StateFile(Path path, int newestVersion, String remedy) {
        this(path, "format=", newestVersion, "checksum=%08x", remedy);
    }

    /** Returns empty if the file does not exist. */
    public Optional<Content> read() throws IOException {
        if (Files.notExists(path)) {
            return Optional.empty();
        }
        String text = new String(Files.readAllBytes(path), StandardCharsets.UTF_8);
        Matcher first = Pattern.compile(Pattern.quote(header) + "(\\d{1,9})\n").matcher(text);
        int version = first.lookingAt() ? Integer.parseInt(first.group(1)) : 0;
        if (version > newestVersion) {
            throw new UnreadableException("File " + path + " has format version " + version
                    + ", but this release reads up to version " + newestVersion + ". Start the release that wrote it.");
        }
        List<String> lines = List.of(text.split("\n", -1));
        List<String> inner = lines.size() < 3 ? List.of() : lines.subList(1, lines.size() - 2);
        if (version == 0 || !encode(version, inner).equals(text)) {
            throw new UnreadableException("File " + path + " is corrupt. " + remedy);
        }
        return Optional.of(new Content(version, inner));
    }

    /** Writes the fields in the order of the map. */
    public void write(int version, Map<String, ?> fields) throws IOException {
        write(
                version,
                fields.entrySet().stream()
                        .map(field -> field.getKey() + "=" + field.getValue())
                        .toList());
    }

    public void write(int version, List<String> lines) throws IOException {
        if (lines.stream().anyMatch(line -> line.contains("\n"))) {
            throw new IOException("A value for " + path + " contains a line break");
        }
        DurableFiles.replaceDurably(path, Bytes.utf8(encode(version, lines)));
    }

    private String encode(int version, List<String> lines) {
        StringBuilder text = new StringBuilder(header + version + "\n");
        lines.forEach(line -> text.append(line).append('\n'));
        CRC32C crc = new CRC32C();
        crc.update(text.toString().getBytes(StandardCharsets.UTF_8));
        return text + trailer.formatted(crc.getValue()) + "\n";
    }
}
