package io.quorate.server.store.json;

import io.quorate.server.files.Directories;
import io.quorate.server.store.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The directory layout of a JSON store, version 1.
 *
 * @param root one human-readable file for each key
 * @param bookkeeping the parent of all directories below
 * @param replicas {@code <partition>}: the replica's meta record
 * @param journals {@code <partition>}: its {@link KeyJournal}
 * @param remembered {@code <partition>}: its {@link IdempotencyJournal}
 * @param written temporary key files awaiting their rename; emptied at startup
 * @param staged {@code <partition>-<number>/}: incomplete incoming snapshots; emptied at startup
 * @param installing {@code <partition>/}: a committed snapshot whose files are being moved into place
 * @param views hard links for outgoing snapshots; emptied at startup
 */
record JsonLayout(
        Path root,
        Path bookkeeping,
        Path replicas,
        Path journals,
        Path remembered,
        Path written,
        Path staged,
        Path installing,
        Path views) {
    private static final Pattern NUMBER = Pattern.compile("0|[1-9]\\d{0,4}");

    static JsonLayout in(Path root) {
        Path bookkeeping = root.resolve(".quorate");
        return new JsonLayout(
                root,
                bookkeeping,
                bookkeeping.resolve("replicas"),
                bookkeeping.resolve("journals"),
                bookkeeping.resolve("remembered"),
                bookkeeping.resolve("written"),
                bookkeeping.resolve("staged"),
                bookkeeping.resolve("installing"),
                bookkeeping.resolve("views"));
    }

    Path lock() {
        return bookkeeping.resolve("store.lock");
    }

    Path format() {
        return bookkeeping.resolve("store.format");
    }

    Path replica(int partition) {
        return replicas.resolve(Integer.toString(partition));
    }

    KeyJournal journal(int partition) {
        return new KeyJournal(journals, Integer.toString(partition));
    }

    IdempotencyJournal rememberedJournal(int partition) {
        return new IdempotencyJournal(remembered, Integer.toString(partition));
    }

    Path installing(int partition) {
        return installing.resolve(Integer.toString(partition));
    }

    /** Returns the entries of a directory that are named after a partition number. */
    static SortedMap<Integer, Path> numbered(Path directory) throws IOException {
        SortedMap<Integer, Path> numbered = new TreeMap<>();
        for (Path file : DurableFiles.list(directory)) {
            String name = String.valueOf(file.getFileName());
            if (NUMBER.matcher(name).matches()) {
                numbered.put(Integer.valueOf(name), file);
            }
        }
        return numbered;
    }

    private List<Path> all() {
        return List.of(root, bookkeeping, replicas, journals, remembered, written, staged, installing, views);
    }

    void create() throws IOException {
        Directories.ensurePrivate(root);
        for (Path directory : all()) {
            Files.createDirectories(directory);
        }
        DurableFiles.syncDirectory(bookkeeping);
        DurableFiles.syncDirectory(root);
    }

    /** Deletes the temporary files of a previous run. */
    void clean() throws IOException {
        for (Path directory : List.of(staged, views)) {
            for (Path each : DurableFiles.list(directory)) {
                DurableFiles.deleteDirectory(each);
            }
        }
        for (Path file : DurableFiles.list(written)) {
            Files.delete(file);
        }
        for (Path directory : List.of(bookkeeping, replicas, journals, remembered)) {
            for (Path file : DurableFiles.list(directory)) {
                if (file.toString().endsWith(DurableFiles.UNFINISHED)) {
                    Files.delete(file);
                }
            }
        }
    }
}
