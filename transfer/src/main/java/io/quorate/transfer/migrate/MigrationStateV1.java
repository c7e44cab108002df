package io.quorate.transfer.migrate;

import io.quorate.api.Bytes;
import io.quorate.core.Checksums;
import io.quorate.core.redis.Databases;
import io.quorate.platform.files.Directories;
import io.quorate.platform.files.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * The file {@code state} of a migration: a header line, lines {@code name=value}, and the CRC32C of all that in
 * hexadecimal. Every change is durable when it returns. Thread-safe.
 *
 * <p>A <em>generation</em> is one snapshot of each shard with the streams that follow. The names of its values begin
 * with its number.
 */
final class MigrationStateV1 {
    private static final String HEADER = "quorate-migration 1\n";
    private static final int CHECKSUM_CHARS = 9;

    private final Path file;
    private final SortedMap<String, String> values = new TreeMap<>();

    MigrationStateV1(Path directory) throws IOException {
        file = directory.resolve("state");
        if (Files.exists(file)) {
            String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
            String body = text.substring(0, Math.max(0, text.length() - CHECKSUM_CHARS));
            if (!body.startsWith(HEADER) || !text.equals(withChecksum(body))) {
                throw new IOException(file + " is corrupted, or belongs to a newer release");
            }
            body.lines().skip(1).map(line -> line.split("=", 2)).forEach(pair -> values.put(pair[0], pair[1]));
        }
    }

    /** Returns a value, or an empty string. */
    synchronized String value(String name) {
        return values.getOrDefault(name, "");
    }

    boolean has(String name) {
        return !value(name).isEmpty();
    }

    /** Returns the values that are not empty, and whose names begin with the prefix. */
    synchronized SortedMap<String, String> withPrefix(String prefix) {
        SortedMap<String, String> found = new TreeMap<>(values);
        found.keySet().removeIf(name -> !name.startsWith(prefix) || !has(name));
        return found;
    }

    synchronized void put(String name, Object value) throws IOException {
        if (!value.toString().equals(values.put(name, value.toString()))) {
            StringBuilder body = new StringBuilder(HEADER);
            values.forEach(
                    (key, text) -> body.append(key).append('=').append(text).append('\n'));
            DurableFiles.replace(file, Bytes.utf8(withChecksum(body.toString())));
            Directories.sync(file.toAbsolutePath().resolveSibling(""));
        }
    }

    /** Returns the name that a value has in the current generation. */
    String current(Object name) {
        return value("generation") + "." + name;
    }

    synchronized void nextGeneration() throws IOException {
        String prefix = current("");
        values.keySet().removeIf(name -> name.startsWith(prefix));
        put("generation", Long.parseLong("0" + value("generation")) + 1);
    }

    /** The databases of the target that belong to the migration. */
    List<Integer> databases() {
        return IntStream.range(0, Databases.COUNT)
                .filter(database -> has("database." + database))
                .boxed()
                .toList();
    }

    boolean isCutOver() {
        return has("cutover");
    }

    private static String withChecksum(String body) {
        return body
                + HexFormat.of().toHexDigits(Checksums.crc32c(Bytes.utf8(body).asBuffer())) + "\n";
    }
}
