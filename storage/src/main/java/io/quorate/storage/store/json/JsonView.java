package io.quorate.storage.store.json;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.core.log.Space;
import io.quorate.core.port.SnapshotSource;
import io.quorate.core.wire.KeyRecordsV1.KeyRecord;
import io.quorate.core.wire.MalformedException;
import io.quorate.platform.files.DurableFiles;
import io.quorate.storage.store.ChunkedSnapshotSource;
import io.quorate.storage.store.CloseGuard;
import io.quorate.storage.store.SpaceKey;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * A point-in-time view of a replica: hard links to its key files, and a copy of its {@link JournaledRecords}.
 *
 * @param root the store directory, for error messages
 */
record JsonView(int partition, Path root, Path directory, List<Bytes> keys, List<KeyRecord> journaled, long sizeBytes) {
    static JsonView of(
            int partition, Collection<Bytes> keys, List<KeyRecord> journaled, JsonLayout layout, Path directory)
            throws IOException {
        Files.createDirectory(directory);
        long sizeBytes = 0;
        for (Bytes key : keys) {
            Path copy = directory.resolve(JsonNames.of(key));
            try {
                link(copy, layout.root().resolve(JsonNames.of(key)));
                sizeBytes += Files.size(copy);
            } catch (NoSuchFileException missing) {
                DurableFiles.deleteDirectory(directory);
                throw new SpaceKey(Space.KEYS, key).corrupted(layout.root(), partition, missing);
            }
        }
        for (KeyRecord each : journaled) {
            sizeBytes += each.key().length() + each.record().value().bytes().length();
        }
        return new JsonView(partition, layout.root(), directory, List.copyOf(keys), journaled, sizeBytes);
    }

    private static void link(Path copy, Path file) throws IOException {
        try {
            Files.createLink(copy, file);
        } catch (NoSuchFileException | FileAlreadyExistsException e) {
            throw e;
        } catch (UnsupportedOperationException | FileSystemException noLinks) {
            Files.copy(file, copy);
        }
    }

    /** Returns the records, client keys first. Closing the source deletes the view's directory. */
    SnapshotSource source(CloseGuard guard) {
        Stream<KeyRecord> inFiles = keys.stream().map(key -> pair(guard, key));
        Stream<KeyRecord> inMemory = journaled.stream().map(pair -> checkOpen(guard, pair));
        return new ChunkedSnapshotSource(Stream.concat(inFiles, inMemory).iterator(), sizeBytes, this::delete);
    }

    private KeyRecord pair(CloseGuard guard, Bytes key) {
        try (var _ = guard.enter()) {
            return new KeyRecord(Space.KEYS, key, readFile(key));
        }
    }

    Record readFile(Bytes key) {
        try {
            return KeyFiles.read(directory.resolve(JsonNames.of(key)), key);
        } catch (IOException | MalformedException e) {
            throw new SpaceKey(Space.KEYS, key).corrupted(root, partition, e);
        }
    }

    private static KeyRecord checkOpen(CloseGuard guard, KeyRecord pair) {
        try (var _ = guard.enter()) {
            return pair;
        }
    }

    void delete() {
        try {
            DurableFiles.deleteDirectory(directory);
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot delete the snapshot view " + directory, e);
        }
    }
}
