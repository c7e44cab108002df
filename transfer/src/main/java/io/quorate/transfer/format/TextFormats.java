package io.quorate.transfer.format;

import io.quorate.api.KeyedRecord;
import io.quorate.core.key.Database;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.text.TextDecoding;
import io.quorate.storage.store.json.RecordDirectory;
import io.quorate.transfer.key.Item;
import io.quorate.transfer.key.KeySource;
import io.quorate.transfer.key.KeyTarget;
import io.quorate.transfer.key.StoredItems;
import io.quorate.transfer.key.Warnings;
import io.quorate.transfer.key.WholeKey;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Detects the text format of an input from its first bytes.
 *
 * @param ignores is given the name of each unknown column or member, which is an error unless it returns true
 */
public record TextFormats(Quotes quotes, Predicate<String> ignores) {
    /** Followed by its number, it names the subdirectory of a database. The file of a key has this sign encoded. */
    public static final String SUBDIRECTORY = "db=";

    private static final String BYTE_ORDER_MARK = "\uFEFF";

    /** An array, an object that does not end on its line, or lines that end with a bare carriage return. */
    private static final Pattern OTHER_DOCUMENTS = Pattern.compile("\\s*(\\[|\\{[ \\t]*[\\r\\n]|\\{.*\\r\\{)");

    /** What a double quote at the start of a CSV cell means. */
    public enum Quotes {
        /** Like {@link #CSV}, but a quoted cell whose lines look like separate rows is an error. */
        AUTO,

        /** It opens a quoted cell, as in RFC 4180. */
        CSV,

        /** It is an ordinary character. */
        NONE
    }

    /**
     * @param first the bytes with which the stream begins
     * @param name its path, or empty
     */
    public KeySource open(InputStream in, byte[] first, String name, Warnings warnings) throws IOException {
        Charset encoding = TextDecoding.encoding(first);
        String marked = new String(first, encoding);
        String head = marked.replaceFirst("^" + BYTE_ORDER_MARK, "");
        if (EtcdOrConsulSource.SIGNATURE.matcher(head).lookingAt()) {
            return new EtcdOrConsulSource(TextDecoding.reader(in), warnings);
        }
        Optional<CsvLayout> table = CsvLayout.of(head, CsvSource::isKeyColumn, name.matches("(?i).*\\.[ct]sv(\\.gz)?"));
        if (table.isPresent()) {
            in.skipNBytes(head.equals(marked) ? 0 : BYTE_ORDER_MARK.getBytes(encoding).length);
            return new CsvSource(in, encoding, table.get(), this, warnings);
        }
        return encoding.equals(StandardCharsets.UTF_8)
                        && !OTHER_DOCUMENTS.matcher(head).lookingAt()
                ? new LineSource(in, ignores)
                : new DocumentSource(TextDecoding.reader(in), ignores);
    }

    /** Opens a directory with one JSON file per key, which are read in the order of their names. */
    public KeySource open(Path directory) throws IOException {
        RecordDirectory files = new RecordDirectory(directory);
        List<String> names = files.names();
        return target -> {
            for (String name : names) {
                Path file = directory.resolve(name);
                if (name.matches(SUBDIRECTORY + "\\d{1,3}") && Files.isDirectory(file)) {
                    RecordDirectory ofDatabase = new RecordDirectory(file);
                    int database = Integer.parseInt(name.substring(SUBDIRECTORY.length()));
                    for (String each : ofDatabase.names()) {
                        copy(ofDatabase.read(each, ignores), database, "file " + name + "/" + each, target);
                    }
                } else {
                    copy(files.read(name, ignores), Item.UNNUMBERED, "file " + name, target);
                }
            }
        };
    }

    private static void copy(RecordDirectory.Content content, int database, String location, KeyTarget target)
            throws IOException, CommandFailedException {
        Optional<Item> item = switch (content) {
            case RecordDirectory.Content.Found(KeyedRecord found)
            when database == Item.UNNUMBERED -> Optional.of(new Item.Key(database, WholeKey.of(found)));
            // A subdirectory has the stored keys of an unsharded database without their prefix.
            case RecordDirectory.Content.Found(KeyedRecord found) ->
                StoredItems.read(
                        WholeKey.of(found).named(Database.UNSHARDED.getFirst().storedPrefix(found.key())),
                        _ -> database);
            case RecordDirectory.Content.Malformed(String why) -> Optional.of(Item.malformed(why));
            case RecordDirectory.Content.NoKey _ -> Optional.empty();
        };
        if (item.isPresent()) {
            target.write(location, item.get());
        }
    }
}
