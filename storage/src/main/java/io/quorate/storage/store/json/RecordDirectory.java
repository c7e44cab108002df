package io.quorate.storage.store.json;

import io.quorate.api.Bytes;
import io.quorate.api.KeyedRecord;
import io.quorate.core.wire.MalformedException;
import io.quorate.platform.files.Directories;
import io.quorate.platform.files.DurableFiles;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** A directory of key files in the JSON store's format but without its metadata, for import and export. */
public record RecordDirectory(Path root) {
    public static final int MAX_FILES = 1_000_000;

    private static final int MAX_OPEN_FILES = 256;

    /** The result of reading one file. */
    public sealed interface Content {
        record Found(KeyedRecord record) implements Content {}

        /** An auxiliary file, such as a PID file. */
        record NoKey() implements Content {}

        record Malformed(String why) implements Content {}
    }

    /** Durably writes the records, replacing existing files. */
    public void write(List<KeyedRecord> records) throws IOException {
        for (int from = 0; from < records.size(); from += MAX_OPEN_FILES) {
            Map<Path, Bytes> contents = new LinkedHashMap<>();
            for (KeyedRecord each : records.subList(from, Math.min(records.size(), from + MAX_OPEN_FILES))) {
                contents.put(root.resolve(JsonNames.of(each.key())), JsonRecords.encode(each.key(), each.record()));
            }
            DurableFiles.writeAll(contents);
        }
        Directories.sync(root);
    }

    /** Returns the sorted entry names, excluding hidden directories. */
    public List<String> names() throws IOException {
        List<String> names = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(root)) {
            for (Path file : files) {
                String name = String.valueOf(file.getFileName());
                if (names.size() == MAX_FILES) {
                    throw new IOException(root + " has more than " + MAX_FILES + " files");
                }
                if (!name.startsWith(".") || !Files.isDirectory(file)) {
                    names.add(name);
                }
            }
        }
        names.sort(null);
        return names;
    }

    /** @param ignores decides whether an unknown member is ignored instead of rejected */
    public Content read(String name, Predicate<String> ignores) throws IOException {
        Path file = root.resolve(name);
        if (!Files.isRegularFile(file)) {
            return new Content.Malformed("not a regular file");
        }
        if (Files.size(file) > JsonRecords.MAX_FILE_BYTES) {
            return new Content.Malformed("the file exceeds " + JsonRecords.MAX_FILE_BYTES + " bytes");
        }
        Bytes content = Bytes.wrap(Files.readAllBytes(file));
        try {
            Optional<KeyedRecord> record = JsonRecords.decodeForeign(name, content, ignores);
            return record.<Content>map(Content.Found::new).orElseGet(Content.NoKey::new);
        } catch (MalformedException malformed) {
            return new Content.Malformed(String.valueOf(malformed.getMessage()));
        }
    }
}
