package io.quorate.storage.store.json;

import io.quorate.api.Bytes;
import io.quorate.core.Checksums;
import io.quorate.core.wire.MalformedException;
import io.quorate.platform.files.Directories;
import io.quorate.platform.files.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An append-only ASCII journal. The first line names the format; every other line starts with the CRC32C (8 hex digits)
 * of the rest of the line, which is {@code +} and an entry, or {@code -} and a URL-encoded key. Not thread-safe.
 */
abstract class LineJournal {
    private static final Logger LOG = LoggerFactory.getLogger(LineJournal.class);
    private static final int CRC_DIGITS = 8;
    private static final int MAX_OBSOLETE_LINES = 1_000;
    private static final HexFormat HEX = HexFormat.of();

    private final Path directory;
    private final Path file;
    private final String header;
    private int lines;
    private boolean torn;

    /**
     * @param format the first line
     */
    LineJournal(Path directory, String name, String format) {
        this.directory = directory;
        this.file = directory.resolve(name);
        this.header = format + "\n";
    }

    /**
     * Replays the lines in order. If any is corrupt, such as a line torn by a crash, the file is rewritten without it.
     *
     * @param put applies an entry; throws {@link IllegalArgumentException} or {@link MalformedException} if it is invalid
     * @param replayed supplies the compacted form of the lines that were applied
     * @param content what the journal holds, for the log
     */
    void replay(Consumer<String> put, Consumer<Bytes> remove, Supplier<Collection<String>> replayed, String content)
            throws IOException {
        if (!Files.exists(file)) {
            return;
        }
        String text = Files.readString(file, StandardCharsets.ISO_8859_1);
        List<String> all = text.lines().toList();
        boolean intact = text.startsWith(header) && text.endsWith("\n");
        for (String each : all.subList(Math.min(1, all.size()), all.size())) {
            intact &= isIntact(each) && apply(each.substring(CRC_DIGITS), put, remove);
        }
        lines = all.size();
        if (!intact) {
            LOG.warn(
                    "Dropped corrupt lines from {}. If {} are missing, use /pull to repair the replica.",
                    file,
                    content);
            rewrite(replayed.get());
        }
    }

    /** Returns false if the line is invalid. */
    private static boolean apply(String line, Consumer<String> put, Consumer<Bytes> remove) {
        try {
            switch (line.charAt(0)) {
                case '+' -> put.accept(line.substring(1));
                case '-' -> remove.accept(JsonNames.decode(line.substring(1)));
                default -> {
                    return false;
                }
            }
            return true;
        } catch (IllegalArgumentException | MalformedException invalid) {
            return false;
        }
    }

    /**
     * Durably appends lines, compacting the journal first if it has grown too long.
     *
     * @param live the number of lines in {@code before}
     * @param before supplies the compacted form of the current content
     */
    void appendLines(List<String> added, int live, Supplier<Collection<String>> before) throws IOException {
        if (added.isEmpty()) {
            return;
        }
        if (torn || lines > 2 * (live + added.size()) + MAX_OBSOLETE_LINES) {
            rewrite(before.get());
        }
        StringBuilder text = new StringBuilder(lines == 0 ? header : "");
        added.forEach(line -> text.append(withChecksum(line)));
        boolean isNew = !Files.exists(file);
        // A partial write, as on a full disk, would also corrupt the next line.
        torn = true;
        DurableFiles.append(file, ascii(text));
        torn = false;
        if (isNew) {
            Directories.sync(directory);
        }
        lines += added.size() + (lines == 0 ? 1 : 0);
    }

    /** Creates an empty journal. */
    void create() throws IOException {
        rewrite(List.of());
    }

    /** Replaces the content atomically and durably. */
    private void rewrite(Collection<String> all) throws IOException {
        StringBuilder text = new StringBuilder(header);
        all.forEach(line -> text.append(withChecksum(line)));
        DurableFiles.replaceDurably(file, ascii(text));
        lines = all.size() + 1;
        torn = false;
    }

    /** Deletes the file, durably. */
    void delete() throws IOException {
        if (Files.deleteIfExists(file)) {
            Directories.sync(directory);
        }
        lines = 0;
    }

    private static boolean isIntact(String line) {
        return line.length() > CRC_DIGITS && line.startsWith(crc(line.substring(CRC_DIGITS)));
    }

    private static String withChecksum(String line) {
        return crc(line) + line + "\n";
    }

    private static String crc(String line) {
        return HEX.toHexDigits(Checksums.crc32c(ascii(line).asBuffer()));
    }

    private static Bytes ascii(CharSequence text) {
        return Bytes.wrap(text.toString().getBytes(StandardCharsets.ISO_8859_1));
    }
}
