package io.quorate.storage.store.json;

import io.quorate.api.Record;
import io.quorate.platform.files.Directories;
import io.quorate.platform.files.DurableFiles;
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
 * @param metadata the parent of all directories below
 * @param replicas {@code <partition>}: the replica's meta record
 * @param journals {@code <partition>}: its {@link Journal#KEYS}
 * @param idempotency {@code <partition>}: its {@link Journal#RECORDS}; named {@code remembered} on disk
 * @param temporary temporary key files awaiting their rename; emptied at startup
 * @param staged {@code <partition>-<number>/}: incomplete incoming snapshots; emptied at startup
 * @param installing {@code <partition>/}: a committed snapshot whose files are being moved into place
 * @param views hard links for outgoing snapshots; emptied at startup
 */
record JsonLayout(
        Path root,
        Path metadata,
        Path replicas,
        Path journals,
        Path idempotency,
        Path temporary,
        Path staged,
        Path installing,
        Path views) {
    private static final Pattern NUMBER = Pattern.compile("0|[1-9]\\d{0,4}");

    static JsonLayout in(Path root) {
        Path metadata = root.resolve(".quorate");
        return new JsonLayout(
                root,
                metadata,
                metadata.resolve("replicas"),
                metadata.resolve("journals"),
                metadata.resolve("remembered"),
                metadata.resolve("written"),
                metadata.resolve("staged"),
                metadata.resolve("installing"),
                metadata.resolve("views"));
    }

    Path format() {
        return metadata.resolve("store.format");
    }

    Path replica(int partition) {
        return replicas.resolve(Integer.toString(partition));
    }

    Journal<Boolean> journal(int partition) {
        return new Journal<>(journals, Integer.toString(partition), Journal.KEYS);
    }

    Journal<Record> idempotencyJournal(int partition) {
        return new Journal<>(idempotency, Integer.toString(partition), Journal.RECORDS);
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
        return List.of(root, metadata, replicas, journals, idempotency, temporary, staged, installing, views);
    }

    void create() throws IOException {
        Directories.ensurePrivate(root);
        for (Path directory : all()) {
            Files.createDirectories(directory);
        }
        Directories.sync(metadata);
        Directories.sync(root);
    }

    /** Deletes the temporary files of a previous run. */
    void clean() throws IOException {
        for (Path directory : List.of(staged, views, temporary)) {
            for (Path each : DurableFiles.list(directory)) {
                DurableFiles.deleteTree(each);
            }
        }
        for (Path directory : List.of(metadata, replicas, journals, idempotency)) {
            for (Path file : DurableFiles.list(directory)) {
                if (file.toString().endsWith(DurableFiles.TEMPORARY_SUFFIX)) {
                    Files.delete(file);
                }
            }
        }
    }
}
