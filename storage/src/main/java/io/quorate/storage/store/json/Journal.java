package io.quorate.storage.store.json;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.core.Checksums;
import io.quorate.core.wire.MalformedException;
import io.quorate.core.wire.RecordCodecV1;
import io.quorate.platform.files.Directories;
import io.quorate.platform.files.DurableFiles;
import io.quorate.platform.text.Urls;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A sorted map in memory, backed by an append-only ASCII file. Allows concurrent readers, but changes to the map need
 * exclusive access.
 *
 * <p>The first line names the format. Every other line starts with the CRC32C (8 hex digits) of the rest of the line,
 * which is {@code +KEY} or {@code -KEY} with the key URL-encoded. In a journal of records, {@code +KEY} is followed by
 * {@code =} and the {@link RecordCodecV1} bytes in Base64.
 */
final class Journal<V> {
    /**
     * @param header the first line
     * @param content what the journal holds, for the log
     * @param print returns the text that follows the key
     * @param parse its inverse; empty, or an {@link IllegalArgumentException} or {@link MalformedException}, if it is invalid
     */
    record Format<V>(String header, String content, Function<V, String> print, Function<String, Optional<V>> parse) {}

    /** A partition's key set. It lets the store detect deleted key files and ignore unrelated files. */
    static final Format<Boolean> KEYS = new Format<>(
            "quorate-keys 1\n", "keys", _ -> "", text -> Optional.of(true).filter(_ -> text.isEmpty()));

    /** A partition's {@link JournaledRecords}. */
    static final Format<Record> RECORDS = new Format<>(
            "quorate-remembered 1\n",
            "idempotency keys",
            record -> "="
                    + Base64.getEncoder()
                            .encodeToString(RecordCodecV1.encode(record).toArray()),
            text -> Optional.of(text)
                    .filter(_ -> text.startsWith("="))
                    .map(_ ->
                            RecordCodecV1.decode(Bytes.wrap(Base64.getDecoder().decode(text.substring(1))))));

    private static final Logger LOG = LoggerFactory.getLogger(Journal.class);
    private static final int CRC_DIGITS = 8;
    private static final int MAX_OBSOLETE_LINES = 1_000;
    private static final int MAX_OBSOLETE_BYTES = 16 << 20;
    private static final HexFormat HEX = HexFormat.of();

    final NavigableMap<Bytes, V> entries = new TreeMap<>();

    private final Path directory;
    private final Path file;
    private final Format<V> format;
    private int lines;

    /** The size of the file without obsolete lines, as far as known, and with them. A few lines with long keys are large. */
    private long compactBytes;

    private long bytes;
    private boolean torn;

    Journal(Path directory, String name, Format<V> format) {
        this.directory = directory;
        this.file = directory.resolve(name);
        this.format = format;
    }

    /** Replays the lines in order. If any is corrupt, such as a line torn by a crash, the file is rewritten without it. */
    Journal<V> load() throws IOException {
        entries.clear();
        if (!Files.exists(file)) {
            return this;
        }
        String text = Files.readString(file, StandardCharsets.ISO_8859_1);
        List<String> all = text.lines().toList();
        boolean intact = text.startsWith(format.header()) && text.endsWith("\n");
        for (String each : all.subList(Math.min(1, all.size()), all.size())) {
            intact &= isIntact(each) && replay(each.substring(CRC_DIGITS));
        }
        lines = all.size();
        bytes = text.length();
        compactBytes = entries.keySet().stream().mapToLong(Bytes::length).sum();
        if (!intact) {
            LOG.warn(
                    "Dropped corrupt lines from {}. If {} are missing, use /pull to repair the replica.",
                    file,
                    format.content());
            rewrite();
        }
        return this;
    }

    /** Returns false if the line is invalid. */
    private boolean replay(String line) {
        int keyEnd = line.contains("=") ? line.indexOf('=') : line.length();
        try {
            Optional<V> value = line.startsWith("+") ? format.parse().apply(line.substring(keyEnd)) : Optional.empty();
            boolean isValid = value.isPresent() || (line.startsWith("-") && keyEnd == line.length());
            if (isValid) {
                apply(JsonNames.decode(line.substring(1, keyEnd)), value);
            }
            return isValid;
        } catch (IllegalArgumentException | MalformedException invalid) {
            return false;
        }
    }

    /**
     * Durably records puts and deletions (empty values), compacting the file first if it has grown too long. The caller
     * must then {@link #apply} them.
     */
    void append(Map<Bytes, Optional<V>> changes) throws IOException {
        List<String> added = changes.entrySet().stream()
                .filter(change -> change.getValue().isPresent() || entries.containsKey(change.getKey()))
                .map(change -> line(change.getKey(), change.getValue()))
                .toList();
        if (added.isEmpty()) {
            return;
        }
        if (torn
                || lines > 2 * (entries.size() + added.size()) + MAX_OBSOLETE_LINES
                || bytes > 2 * compactBytes + MAX_OBSOLETE_BYTES) {
            rewrite();
        }
        boolean isNew = !Files.exists(file);
        // A partial write, as on a full disk, would also corrupt the next line.
        torn = true;
        DurableFiles.append(file, ascii((lines == 0 ? format.header() : "") + String.join("", added)));
        torn = false;
        if (isNew) {
            Directories.sync(directory);
        }
        lines += added.size() + (lines == 0 ? 1 : 0);
        bytes += added.stream().mapToLong(String::length).sum();
    }

    /** Makes a journaled change visible. */
    void apply(Bytes key, Optional<V> value) {
        entries.compute(key, (_, _) -> value.orElse(null));
    }

    /** Replaces the file with the current entries, atomically and durably. */
    void rewrite() throws IOException {
        StringBuilder text = new StringBuilder(format.header());
        entries.forEach((key, value) -> text.append(line(key, Optional.of(value))));
        DurableFiles.replaceDurably(file, ascii(text));
        lines = entries.size() + 1;
        bytes = text.length();
        compactBytes = bytes;
        torn = false;
    }

    /** Deletes the entries and the file, durably. */
    void delete() throws IOException {
        entries.clear();
        if (Files.deleteIfExists(file)) {
            Directories.sync(directory);
        }
        lines = 0;
    }

    private static boolean isIntact(String line) {
        return line.length() > CRC_DIGITS && line.startsWith(crc(line.substring(CRC_DIGITS)));
    }

    private String line(Bytes key, Optional<V> value) {
        String line = (value.isPresent() ? "+" : "-")
                + Urls.encode(key)
                + value.map(format.print()).orElse("");
        return crc(line) + line + "\n";
    }

    private static String crc(String line) {
        return HEX.toHexDigits(Checksums.crc32c(ascii(line).asBuffer()));
    }

    private static Bytes ascii(CharSequence text) {
        return Bytes.wrap(text.toString().getBytes(StandardCharsets.ISO_8859_1));
    }
}
