package io.quorate.transfer.export;

import io.quorate.api.Bytes;
import io.quorate.api.KeyedRecord;
import io.quorate.api.Limits;
import io.quorate.core.redis.ReservedKeys;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.files.Directories;
import io.quorate.platform.files.DurableFiles;
import io.quorate.platform.text.Printable;
import io.quorate.storage.store.json.RecordDirectory;
import io.quorate.transfer.format.ProgressFile;
import io.quorate.transfer.key.Item;
import io.quorate.transfer.key.WholeKey;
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

/** Exports to a new or empty directory, with one JSON file per key. If a collection has to be left out, it takes the other keys, but is not finished. */
public final class DirectoryTarget extends PartialExport {
    private static final int MAX_NAMED_KEYS = 5;

    /** At most one page of keys. */
    private final List<KeyedRecord> unwritten = new ArrayList<>();

    private final List<String> omittedKeys = new ArrayList<>();
    private long omitted;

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
        omittedKeys.clear();
        omitted = 0;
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
    public boolean accepts(WholeKey listed) {
        boolean fits = WholeKey.chunkedLength(listed.record())
                .map(length -> length <= Limits.MAX_LARGE_VALUE_BYTES)
                .orElse(!WholeKey.isSummary(listed.record()));
        if (!fits && ++omitted <= MAX_NAMED_KEYS) {
            omittedKeys.add(Printable.of(listed.key().toString()));
        }
        return fits;
    }

    @Override
    public void write(Item item) throws IOException {
        try (WholeKey whole = item.stored()) {
            unwritten.add(new KeyedRecord(whole.key(), whole.joined()));
            if (whole.elements().isPresent()) {
                sync();
            }
        }
    }

    /** A resumed export must try the omitted collections again. */
    @Override
    public void saveProgress(ExportProgress progress) throws IOException {
        if (omitted == 0) {
            super.saveProgress(progress);
        }
    }

    @Override
    public void finish() throws IOException, CommandFailedException {
        if (omitted > 0) {
            throw CommandFailedException.usage("The export is incomplete: it lacks " + omitted + " of the collections ("
                    + String.join(", ", omittedKeys) + (omitted > omittedKeys.size() ? ", …" : "")
                    + "), because a directory holds only strings of up to 64 MiB. Export to a file.");
        }
        super.finish();
    }

    @Override
    public long sync() throws IOException {
        new RecordDirectory(part()).write(unwritten);
        unwritten.clear();
        return 0;
    }
}
