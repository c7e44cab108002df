package io.quorate.storage.store.json;

import io.quorate.api.Bytes;
import io.quorate.api.KeyedRecord;
import io.quorate.api.Record;
import io.quorate.core.log.Space;
import io.quorate.core.port.SnapshotSource;
import io.quorate.core.port.StoreView;
import io.quorate.core.wire.KeyRecordsV1.KeyRecord;
import io.quorate.core.wire.MalformedException;
import io.quorate.platform.files.DurableFiles;
import io.quorate.storage.ChunkedSnapshotSource;
import io.quorate.storage.store.CloseGuard;
import io.quorate.storage.store.SpaceKey;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/** A point-in-time view of a replica: hard links to its key files, and a copy of its {@link JournaledRecords}. */
final class JsonView implements StoreView {
    private final int partition;
    private final Path root;
    private final Path directory;
    private final CloseGuard store;
    private final CloseGuard guard;
    private final NavigableSet<Bytes> keys;
    private final NavigableMap<SpaceKey, Record> journaled;
    private long sizeBytes;

    /** @param root the store's directory */
    JsonView(
            int partition, SortedSet<Bytes> keys, JournaledRecords records, Path root, Path directory, CloseGuard store)
            throws IOException {
        this.partition = partition;
        this.root = root;
        this.directory = Files.createDirectory(directory);
        this.store = store;
        this.guard = new CloseGuard("the view of partition " + partition);
        this.keys = new TreeSet<>(keys);
        for (Bytes key : keys) {
            Path copy = directory.resolve(JsonNames.of(key));
            try {
                link(copy, root.resolve(JsonNames.of(key)));
                sizeBytes += Files.size(copy);
            } catch (NoSuchFileException missing) {
                DurableFiles.deleteTree(directory);
                throw new SpaceKey(Space.KEYS, key).corrupted(root, partition, missing);
            }
        }
        journaled = records.all();
        journaled.forEach((at, record) ->
                sizeBytes += at.key().length() + record.value().bytes().length());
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

    /** Returns the records, client keys first. Closing the source closes the view. */
    SnapshotSource source() {
        Stream<KeyRecord> records = Stream.concat(
                        keys.stream().map(key -> new SpaceKey(Space.KEYS, key)), journaled.keySet().stream())
                .map(at -> new KeyRecord(
                        at.space(), at.key(), read(at.space(), at.key()).orElseThrow()));
        return new ChunkedSnapshotSource(records.iterator(), sizeBytes, this::close);
    }

    @Override
    public Optional<Record> read(Space space, Bytes key) {
        try (var _ = guard.enter();
                var _ = store.enter()) {
            return space == Space.KEYS && keys.contains(key)
                    ? Optional.of(readFile(key))
                    : Optional.ofNullable(journaled.get(new SpaceKey(space, key)));
        }
    }

    @Override
    public List<KeyedRecord> recordsFrom(Bytes from, int limit) {
        try (var _ = guard.enter();
                var _ = store.enter()) {
            return JsonReplica.records(keys.tailSet(from, true), limit, this::readFile);
        }
    }

    private Record readFile(Bytes key) {
        try {
            return KeyFiles.read(directory.resolve(JsonNames.of(key)), key);
        } catch (IOException | MalformedException e) {
            throw new SpaceKey(Space.KEYS, key).corrupted(root, partition, e);
        }
    }

    @Override
    public void close() {
        guard.close(this::delete);
    }

    private void delete() {
        try {
            DurableFiles.deleteTree(directory);
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot delete the snapshot view " + directory, e);
        }
    }
}
