package io.quorate.storage.store.json;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.core.log.Space;
import io.quorate.core.port.StoredChange;
import io.quorate.core.wire.MalformedException;
import io.quorate.platform.files.Directories;
import io.quorate.platform.files.DurableFiles;
import io.quorate.storage.store.SpaceKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;

/** A replica's key files and key set. Allows concurrent readers, but writes need exclusive access. */
final class KeyFiles {
    private final JsonLayout layout;
    private final Journal<Boolean> journal;

    KeyFiles(int partition, JsonLayout layout) {
        this.layout = layout;
        this.journal = layout.journal(partition);
    }

    void load() throws IOException {
        journal.load();
    }

    /** A live view of the key set. */
    NavigableSet<Bytes> keys() {
        return journal.entries.navigableKeySet();
    }

    /** Durably writes the records to temporary files, and journals added and removed keys. */
    void write(List<StoredChange> changes) throws IOException {
        Map<Path, Bytes> contents = new LinkedHashMap<>();
        Map<Bytes, Optional<Boolean>> addedOrRemoved = new LinkedHashMap<>();
        for (StoredChange change : changes) {
            Bytes key = change.key();
            change.record().ifPresent(record -> contents.put(temporary(key), JsonRecords.encode(key, record)));
            if (change.isDeletion() == keys().contains(key)) {
                addedOrRemoved.put(key, change.record().map(_ -> true));
            }
        }
        DurableFiles.writeAll(contents);
        journal.append(addedOrRemoved);
    }

    /** Renames the temporary file into place, or deletes the key's file. */
    void rename(StoredChange change) throws IOException {
        if (change.record().isPresent()) {
            DurableFiles.move(temporary(change.key()), file(change.key()));
            journal.apply(change.key(), Optional.of(true));
        } else if (keys().remove(change.key())) {
            Files.deleteIfExists(file(change.key()));
        }
    }

    /** Deletes all keys, durably. */
    void delete() throws IOException {
        for (Bytes key : keys()) {
            Files.deleteIfExists(file(key));
        }
        Directories.sync(layout.root());
        journal.delete();
    }

    Record read(Bytes key) throws IOException {
        return read(file(key), key);
    }

    /** Throws {@link MalformedException} if the file is corrupt or missing. */
    static Record read(Path file, Bytes key) throws IOException {
        if (Files.notExists(file)) {
            throw new MalformedException("the file " + file + " is missing");
        }
        if (Files.size(file) > JsonRecords.MAX_FILE_BYTES) {
            throw new MalformedException("the file exceeds " + JsonRecords.MAX_FILE_BYTES + " bytes");
        }
        return JsonRecords.decode(key, Bytes.wrap(Files.readAllBytes(file)));
    }

    /** Indexes the expiry times of all readable records. */
    void addExpiries(ExpiryIndex expiries) {
        keys().forEach(key -> readable(key).ifPresent(record -> expiries.put(new SpaceKey(Space.KEYS, key), record)));
    }

    private Optional<Record> readable(Bytes key) {
        try {
            return Optional.of(read(key));
        } catch (IOException | MalformedException unreadable) {
            // The corruption is reported when the key is read.
            return Optional.empty();
        }
    }

    private Path temporary(Bytes key) {
        return layout.temporary().resolve(JsonNames.of(key));
    }

    private Path file(Bytes key) {
        return layout.root().resolve(JsonNames.of(key));
    }
}
