package io.quorate.transfer.export;

import io.quorate.api.Bytes;
import io.quorate.api.CollectionSummary;
import io.quorate.api.KeyedRecord;
import io.quorate.api.Limits;
import io.quorate.api.Value;
import io.quorate.core.redis.ReservedKeys;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.files.Directories;
import io.quorate.platform.files.DurableFiles;
import io.quorate.redis.transfer.StringElements;
import io.quorate.storage.store.json.RecordDirectory;
import io.quorate.transfer.collection.ElementSpool;
import io.quorate.transfer.collection.WholeKey;
import io.quorate.transfer.importer.ProgressFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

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
        Set<String> kept = start.cursor().isEmpty() ? Set.of() : firstNames(start.keys());
        for (Path file : DurableFiles.list(part)) {
            if (!kept.contains(String.valueOf(file.getFileName()))) {
                Files.delete(file);
            }
        }
        Path other = part.resolveSibling(String.valueOf(part.getFileName()).toUpperCase(Locale.ROOT));
        if (Files.exists(other) && Files.isSameFile(part, other)) {
            throw CommandFailedException.usage("The file system of " + part
                    + " is case-insensitive, so one key's file could overwrite another's. Export to a file instead.");
        }
        return start;
    }

    /** Returns the files of the lowest keys. Those written after the progress was saved may have been deleted since. */
    private Set<String> firstNames(long keys) throws IOException, CommandFailedException {
        RecordDirectory directory = new RecordDirectory(part());
        SortedMap<Bytes, String> byKey = new TreeMap<>();
        for (Path file : DurableFiles.list(part())) {
            String name = String.valueOf(file.getFileName());
            if (directory.read(name, _ -> false) instanceof RecordDirectory.Content.Found(KeyedRecord found)
                    && !ReservedKeys.matches(found.key())) {
                byKey.put(found.key(), name);
            }
        }
        ProgressFile.require(byKey.size() >= keys, part() + " lacks some of its files.");
        return byKey.values().stream().limit(keys).collect(Collectors.toSet());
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
