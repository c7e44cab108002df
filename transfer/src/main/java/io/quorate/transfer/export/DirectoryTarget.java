package io.quorate.transfer.export;

import io.quorate.api.Bytes;
import io.quorate.api.KeyedRecord;
import io.quorate.api.Limits;
import io.quorate.core.key.Database;
import io.quorate.core.key.Key;
import io.quorate.core.key.KeyPrefix;
import io.quorate.core.key.Numbering;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.files.Directories;
import io.quorate.platform.files.DurableFiles;
import io.quorate.platform.text.Printable;
import io.quorate.storage.store.json.RecordDirectory;
import io.quorate.transfer.format.ProgressFile;
import io.quorate.transfer.format.TextFormats;
import io.quorate.transfer.key.Item;
import io.quorate.transfer.key.StoredItems;
import io.quorate.transfer.key.WholeKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Exports to a new or empty directory, with one JSON file per key. Each unsharded database has a subdirectory. If a collection has
 * to be left out, it takes the other keys, but is not finished.
 */
public final class DirectoryTarget extends PartialExport {
    private static final int MAX_NAMED_KEYS = 5;

    /** At most one page of keys. */
    private final Map<Database, List<KeyedRecord>> unwritten = new HashMap<>();

    private final Numbering numbering;

    private final List<String> omittedKeys = new ArrayList<>();
    private long omitted;

    public DirectoryTarget(Path destination, Numbering numbering) throws IOException, CommandFailedException {
        super(destination, "", false);
        this.numbering = numbering;
        if (Files.exists(destination)
                && !(Files.isDirectory(destination)
                        && DurableFiles.list(destination).isEmpty())) {
            throw CommandFailedException.usage(destination + " already exists. Specify a new or empty directory.");
        }
    }

    @Override
    public ExportProgress open(KeyPrefix scope, boolean resume) throws IOException, CommandFailedException {
        ExportProgress start = start(scope, resume);
        Path part = Directories.ensurePrivate(part());
        unwritten.clear();
        omittedKeys.clear();
        omitted = 0;
        deleteAllExcept(start.cursor().isEmpty() ? Set.of() : firstFiles(start.keys()));
        Path other = part.resolveSibling(String.valueOf(part.getFileName()).toUpperCase(Locale.ROOT));
        if (Files.exists(other) && Files.isSameFile(part, other)) {
            throw CommandFailedException.usage("The file system of " + part
                    + " is case-insensitive, so one key's file could overwrite another's. Export to a file instead.");
        }
        return start;
    }

    private Path directoryOf(Database database) {
        return database.isSharded() ? part() : part().resolve(TextFormats.SUBDIRECTORY + numbering.number(database));
    }

    private void deleteAllExcept(Set<Path> kept) throws IOException {
        for (Database database : Database.ALL.reversed()) {
            for (Path file : files(database)) {
                if (!kept.contains(file)
                        && (!Files.isDirectory(file) || DurableFiles.list(file).isEmpty())) {
                    Files.delete(file);
                }
            }
        }
    }

    private List<Path> files(Database database) throws IOException {
        return Files.isDirectory(directoryOf(database)) ? DurableFiles.list(directoryOf(database)) : List.of();
    }

    /** Returns the files of the lowest keys. Those written after the progress was saved may have been deleted since. */
    private Set<Path> firstFiles(long keys) throws IOException, CommandFailedException {
        SortedMap<Bytes, Path> byKey = new TreeMap<>();
        for (Database database : Database.ALL) {
            RecordDirectory directory = new RecordDirectory(directoryOf(database));
            for (Path file : files(database)) {
                if (directory.read(String.valueOf(file.getFileName()), _ -> false)
                        instanceof RecordDirectory.Content.Found(KeyedRecord found)) {
                    byKey.put(database.storedPrefix(found.key()), file);
                }
            }
        }
        byKey.keySet().removeIf(stored -> !Key.isKey(stored));
        ProgressFile.require(byKey.size() >= keys, part() + " lacks some of its files.");
        return byKey.values().stream().limit(keys).collect(Collectors.toSet());
    }

    @Override
    public boolean accepts(Item.Key key) {
        WholeKey listed = key.whole();
        boolean fits = WholeKey.chunkedLength(listed.record())
                .map(length -> length <= Limits.MAX_LARGE_VALUE_BYTES)
                .orElse(!WholeKey.isSummary(listed.record()));
        if (!fits && ++omitted <= MAX_NAMED_KEYS) {
            omittedKeys.add(Printable.of(Key.printable(listed.key()) + " in database " + key.database()));
        }
        return fits;
    }

    @Override
    public void write(Item item) throws IOException {
        try (WholeKey whole = StoredItems.write(item, numbering)) {
            Database database = Database.of(whole.key());
            unwritten
                    .computeIfAbsent(database, _ -> new ArrayList<>())
                    .add(new KeyedRecord(database.namePrefix(whole.key()), whole.joined()));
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
        for (Map.Entry<Database, List<KeyedRecord>> each : unwritten.entrySet()) {
            new RecordDirectory(Directories.ensurePrivate(directoryOf(each.getKey()))).write(each.getValue());
        }
        Directories.sync(part());
        unwritten.clear();
        return 0;
    }
}
