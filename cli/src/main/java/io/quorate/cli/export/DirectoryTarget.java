package io.quorate.cli.export;

import io.quorate.api.CollectionSummary;
import io.quorate.api.KeyedRecord;
import io.quorate.api.Limits;
import io.quorate.api.Value;
import io.quorate.cli.CommandFailedException;
import io.quorate.cli.collection.ElementSpool;
import io.quorate.cli.collection.WholeKey;
import io.quorate.redis.transfer.StringElements;
import io.quorate.server.files.Directories;
import io.quorate.server.files.DurableFiles;
import io.quorate.server.store.json.RecordDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Exports to a new or empty directory, with one JSON file per key. */
public final class DirectoryTarget extends PartialExport {
    /** At most one page of keys. */
    private final List<KeyedRecord> unwritten = new ArrayList<>();

    public DirectoryTarget(Path destination) throws IOException, CommandFailedException {
        super(destination, "", false);
        if (Files.exists(destination)
                && !(Files.isDirectory(destination)
                        && DurableFiles.list(destination).isEmpty())) {
            throw CommandFailedException.usage(destination + " already exists. Specify a new or empty directory.");
        }
    }

    @Override
    public ExportProgress open(String prefix, boolean resume) throws IOException, CommandFailedException {
        ExportProgress start = start(prefix, resume);
        Path part = Directories.ensurePrivate(part());
        unwritten.clear();
        for (Path file : start.cursor().isEmpty() ? DurableFiles.list(part) : List.<Path>of()) {
            Files.delete(file);
        }
        Path other = part.resolveSibling(String.valueOf(part.getFileName()).toUpperCase(Locale.ROOT));
        if (Files.exists(other) && Files.isSameFile(part, other)) {
            throw CommandFailedException.usage("The file system of " + part
                    + " is case-insensitive, so one key's file could overwrite another's. Export to a file instead.");
        }
        return start;
    }

    @Override
    public boolean holds(CollectionSummary collection) {
        return collection.isChunked() && collection.length() <= Limits.MAX_LARGE_VALUE_BYTES;
    }

    @Override
    public void write(WholeKey whole) throws IOException {
        Value value = whole.elements()
                .map(ElementSpool::iterator)
                .map(chunks -> StringElements.join(chunks.next(), chunks))
                .orElse(whole.record().value());
        unwritten.add(new KeyedRecord(whole.key(), whole.record().withValue(value)));
        if (whole.elements().isPresent()) {
            sync();
        }
    }

    @Override
    public long sync() throws IOException {
        new RecordDirectory(part()).write(unwritten);
        unwritten.clear();
        return 0;
    }
}
