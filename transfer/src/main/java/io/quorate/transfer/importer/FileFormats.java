package io.quorate.transfer.importer;

import io.quorate.platform.text.TextDecoding;
import io.quorate.transfer.format.TextFormats;
import io.quorate.transfer.key.KeySource;
import io.quorate.transfer.key.Warnings;
import io.quorate.transfer.rdb.AppendOnlyFiles;
import io.quorate.transfer.rdb.AppendOnlyFiles.LaterWrites;
import io.quorate.transfer.rdb.RdbReader;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Detects the format of an import file from its first bytes.
 *
 * @param laterWrites applies if an RDB file belongs to an append-only file
 */
public record FileFormats(TextFormats text, LaterWrites laterWrites) {
    private static final int HEAD_BYTES = 16_384;

    /** The magic bytes of unsupported formats, with advice for each. */
    private static final Map<String, String> UNSUPPORTED = Map.of(
            "PK\\x03\\x04|\\xD0\\xCF\\x11\\xE0", "it is a workbook or a ZIP archive; save it as CSV, or unpack it",
            "\\x28\\xB5\\x2F\\xFD|\\xFD7zXZ|BZh\\d1AY", "it is compressed, but not with gzip; decompress it first",
            "(?s).{257}ustar(\\x00|  \\x00)", "it is a tar archive; unpack it",
            "(#TS:\\d+\\r\\n)*\\*\\d+\\r\\n\\$\\d+\\r\\n", AppendOnlyFiles.ONLY_COMMANDS,
            "\\xFF\\xFE\\x00\\x00|\\x00\\x00\\xFE\\xFF", "it is UTF-32; save it as UTF-8");

    KeySource open(Path file, Warnings warnings) throws IOException {
        AppendOnlyFiles.Snapshot base = AppendOnlyFiles.resolve(file, laterWrites);
        InputStream in = Files.newInputStream(base.file());
        try {
            return open(in, base.file().toString(), base.laterWrites(), warnings);
        } catch (IOException unreadable) {
            in.close();
            throw unreadable;
        }
    }

    /** Opens a stream, which may be compressed with gzip. The name is its path, or empty. */
    KeySource open(InputStream in, String name, LaterWrites known, Warnings warnings) throws IOException {
        BufferedInputStream all = new BufferedInputStream(TextDecoding.decompressed(in));
        all.mark(HEAD_BYTES);
        byte[] first = all.readNBytes(HEAD_BYTES);
        all.reset();
        String bytes = new String(first, StandardCharsets.ISO_8859_1);
        for (Map.Entry<String, String> each : UNSUPPORTED.entrySet()) {
            if (Pattern.compile(each.getKey()).matcher(bytes).lookingAt()) {
                throw new IOException(each.getValue());
            }
        }
        if (!RdbReader.SIGNATURE.matcher(bytes).lookingAt()) {
            return text.open(all, first, name, warnings);
        }
        // The only checksum is at the end, and no damaged value should be written before it is reached.
        if (Files.isRegularFile(Path.of(name))) {
            try (InputStream whole = Files.newInputStream(Path.of(name))) {
                RdbReader.verify(TextDecoding.decompressed(whole), known);
            }
        }
        AppendOnlyFiles.staleness(Path.of(name)).ifPresent(warnings::lose);
        return new RdbReader(all, known);
    }
}
