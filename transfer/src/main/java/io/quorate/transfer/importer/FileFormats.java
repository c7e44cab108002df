package io.quorate.transfer.importer;

import io.quorate.platform.text.TextDecoding;
import io.quorate.transfer.admin.RequestFailedException;
import io.quorate.transfer.rdb.AppendOnlyFiles;
import io.quorate.transfer.rdb.RdbReader;
import io.quorate.transfer.source.CsvLayout;
import io.quorate.transfer.source.TextOptions;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Detects the format of an import file from its first bytes. */
final class FileFormats {
    private static final int HEAD_BYTES = 16_384;
    private static final String BYTE_ORDER_MARK = "\uFEFF";

    /** An array, an object that does not end on its line, or lines that end with a bare carriage return. */
    private static final Pattern OTHER_DOCUMENTS = Pattern.compile("\\s*(\\[|\\{[ \\t]*[\\r\\n]|\\{.*\\r\\{)");

    /** The magic bytes of unsupported formats, with advice for each. */
    private static final Map<String, String> UNSUPPORTED = Map.of(
            "PK\\x03\\x04|\\xD0\\xCF\\x11\\xE0", "it is a workbook or a ZIP archive; save it as CSV, or unpack it",
            "\\x28\\xB5\\x2F\\xFD|\\xFD7zXZ|BZh\\d1AY", "it is compressed, but not with gzip; decompress it first",
            "(?s).{257}ustar(\\x00|  \\x00)", "it is a tar archive; unpack it",
            "(#TS:\\d+\\r\\n)*\\*\\d+\\r\\n\\$\\d+\\r\\n", AppendOnlyFiles.ONLY_COMMANDS,
            "\\xFF\\xFE\\x00\\x00|\\x00\\x00\\xFE\\xFF", "it is UTF-32; save it as UTF-8");

    private FileFormats() {}

    /** Opens a source for the stream, which may be compressed with gzip. The name is its path, or empty. */
    static RecordSource open(InputStream in, String name, TextOptions text, RdbOptions rdb)
            throws IOException, RequestFailedException {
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
        if (RdbReader.SIGNATURE.matcher(bytes).lookingAt()) {
            // The only checksum is at the end, and no damaged value should be written before it is reached.
            if (Files.isRegularFile(Path.of(name))) {
                try (InputStream whole = Files.newInputStream(Path.of(name))) {
                    RdbReader.verify(TextDecoding.decompressed(whole), rdb.laterWrites());
                }
            }
            var file = new RedisSource.File(
                    all,
                    new RdbReader(all, rdb.laterWrites()),
                    AppendOnlyFiles.staleness(Path.of(name)).stream().toList());
            return new RedisSource(file, rdb.databases().run(), rdb.pipeline());
        }
        if (rdb.isRequired()) {
            throw new IOException("it is not an RDB file, which --db requires");
        }
        Charset encoding = TextDecoding.encoding(first);
        String marked = new String(first, encoding);
        String head = marked.replaceFirst("^" + BYTE_ORDER_MARK, "");
        if (EtcdOrConsulSource.SIGNATURE.matcher(head).lookingAt()) {
            return new EtcdOrConsulSource(TextDecoding.reader(all));
        }
        Optional<CsvLayout> table = CsvLayout.of(head, CsvSource::isKeyColumn, name.matches("(?i).*\\.[ct]sv(\\.gz)?"));
        if (table.isPresent()) {
            all.skipNBytes(head.equals(marked) ? 0 : BYTE_ORDER_MARK.getBytes(encoding).length);
            return new CsvSource(all, encoding, table.get(), text);
        }
        return encoding.equals(StandardCharsets.UTF_8)
                        && !OTHER_DOCUMENTS.matcher(head).lookingAt()
                ? new LineSource(all, text.ignores())
                : new DocumentSource(TextDecoding.reader(all), text.ignores());
    }
}
