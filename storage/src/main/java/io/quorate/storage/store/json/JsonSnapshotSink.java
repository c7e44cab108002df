package io.quorate.storage.store.json;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.core.port.ReplicaMeta;
import io.quorate.core.port.SnapshotSink;
import io.quorate.core.wire.KeyRecordsV1.KeyRecord;
import io.quorate.platform.files.DurableFiles;
import io.quorate.storage.store.SnapshotChunkReader;
import io.quorate.storage.store.SpaceKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Receives a snapshot into a staging directory of a JSON store. */
final class JsonSnapshotSink implements SnapshotSink {
    private final JsonStore store;
    private final int partition;
    private final Path directory;
    private final Journal<Boolean> keyJournal;
    private final Journal<Record> idempotencyJournal;
    private final ExpiryIndex expiries = new ExpiryIndex();
    private final SnapshotChunkReader chunks = new SnapshotChunkReader();
    private boolean finished;

    JsonSnapshotSink(JsonStore store, int partition, Path directory) throws IOException {
        this.store = store;
        this.partition = partition;
        this.directory = directory;
        this.keyJournal = new Journal<>(directory, JsonInstall.KEYS, Journal.KEYS);
        this.idempotencyJournal = new Journal<>(directory, JsonInstall.IDEMPOTENCY, Journal.RECORDS);
        Files.createDirectory(directory);
        keyJournal.rewrite();
        idempotencyJournal.rewrite();
    }

    @Override
    public void add(Bytes chunk) {
        checkUnfinished();
        List<KeyRecord> pairs = chunks.pairs(chunk);
        store.guarded("staging a snapshot", () -> {
            for (int from = 0; from < pairs.size(); from += JsonReplica.CHUNK) {
                stage(pairs.subList(from, Math.min(pairs.size(), from + JsonReplica.CHUNK)));
            }
            return pairs.size();
        });
    }

    private void stage(List<KeyRecord> pairs) throws IOException {
        Map<Path, Bytes> contents = new LinkedHashMap<>();
        Map<Bytes, Optional<Boolean>> added = new LinkedHashMap<>();
        Map<Bytes, Optional<Record>> idempotencyPuts = new LinkedHashMap<>();
        for (KeyRecord pair : pairs) {
            Bytes key = pair.key();
            Record record = pair.record();
            expiries.put(new SpaceKey(pair.space(), key), record);
            switch (pair.space()) {
                case KEYS -> {
                    contents.put(directory.resolve(JsonNames.of(key)), JsonRecords.encode(key, record));
                    added.put(key, Optional.of(true));
                }
                case SYSTEM, PAGES ->
                    idempotencyPuts.put(JournaledRecords.journalKey(pair.space(), key), Optional.of(record));
            }
        }
        DurableFiles.writeAll(contents);
        keyJournal.append(added);
        added.forEach(keyJournal::apply);
        idempotencyJournal.append(idempotencyPuts);
        idempotencyPuts.forEach(idempotencyJournal::apply);
    }

    @Override
    public void install(ReplicaMeta meta) {
        checkUnfinished();
        store.install(partition, directory, meta, expiries);
        finished = true;
    }

    @Override
    public void abandon() {
        if (!finished) {
            finished = true;
            store.guarded("abandoning a snapshot", () -> {
                DurableFiles.deleteTree(directory);
                return directory;
            });
        }
    }

    private void checkUnfinished() {
        if (finished) {
            throw new IllegalStateException(
                    "the snapshot of partition " + partition + " was already installed or abandoned");
        }
    }
}
