package io.quorate.transfer.importer;

import io.quorate.api.KeyedRecord;
import io.quorate.core.collection.CollectionType;
import io.quorate.core.log.Entry;
import io.quorate.redis.transfer.Elements;
import io.quorate.storage.backup.Replay;
import io.quorate.storage.store.json.RecordDirectory;
import io.quorate.transfer.admin.AdminClient;
import io.quorate.transfer.admin.RequestFailedException;
import io.quorate.transfer.collection.ElementSpool;
import io.quorate.transfer.collection.WholeKey;
import io.quorate.transfer.rdb.AppendOnlyFiles;
import io.quorate.transfer.redis.RedisSockets;
import io.quorate.transfer.source.DatabaseMapping;
import io.quorate.transfer.source.TextOptions;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.Optional;

/** The input of an import. */
public interface ImportInput {
    RecordSource open() throws IOException, RequestFailedException;

    /** Returns the file or directory next to which progress is saved; empty if the import cannot be resumed. */
    default Optional<Path> path() {
        return Optional.empty();
    }

    static ImportInput of(InputStream in, TextOptions text, RdbOptions rdb) {
        return () -> FileFormats.open(in, "", text, rdb);
    }

    /** @param asJson whether collections are imported as JSON */
    static ImportInput of(RedisSockets server, boolean asJson, AdminClient.Call<DatabaseMapping> databases) {
        return () -> {
            DatabaseMapping mapping = databases.run();
            return new RedisSource(new RedisScan(server, asJson, mapping), mapping, Optional.empty());
        };
    }

    /** The keys of a backup. */
    record Backup(Replay replay, Iterator<KeyedRecord> records) implements RecordSource {
        @Override
        public Optional<Entry> next() {
            return records.hasNext() ? Optional.of(read(records.next())) : Optional.empty();
        }

        @Override
        public boolean isMarked(int database) {
            return replay.isMarked(database);
        }

        private Entry read(KeyedRecord each) {
            WholeKey whole = WholeKey.of(each);
            if (CollectionType.of(each.record().value()).isPresent()) {
                ElementSpool elements = new ElementSpool();
                long cursor = 0;
                do {
                    Elements.Slice slice = Elements.read(replay.open(each), cursor, Elements.MAX_LIMIT);
                    slice.elements().forEach(elements::add);
                    cursor = slice.next();
                } while (cursor != 0);
                whole = whole.with(elements);
            }
            return new RecordSource.Entry("key " + each.key(), new ParseResult.Parsed(whole));
        }
    }

    /** A file, or an append-only directory of Redis. */
    record File(Path file, TextOptions text, RdbOptions rdb) implements ImportInput {
        @Override
        public RecordSource open() throws IOException, RequestFailedException {
            AppendOnlyFiles.Snapshot base = AppendOnlyFiles.resolve(file, rdb.laterWrites());
            InputStream in = Files.newInputStream(base.file());
            try {
                return FileFormats.open(in, base.file().toString(), text, rdb.with(base.laterWrites()));
            } catch (IOException | RequestFailedException unreadable) {
                in.close();
                throw unreadable;
            }
        }

        /** Empty for a pipe, which can be read only once. */
        @Override
        public Optional<Path> path() {
            return Optional.of(file).filter(path -> Files.isRegularFile(path) || Files.isDirectory(path));
        }
    }

    /** A directory with one JSON file per key, in the order of their names. */
    record Directory(Path directory, TextOptions text) implements ImportInput {
        @Override
        public RecordSource open() throws IOException {
            RecordDirectory files = new RecordDirectory(directory);
            Iterator<String> names = files.names().iterator();
            return () -> names.hasNext() ? Optional.of(read(files, names.next())) : Optional.empty();
        }

        private RecordSource.Entry read(RecordDirectory files, String name) throws IOException {
            ParseResult result = switch (files.read(name, text.ignores())) {
                case RecordDirectory.Content.Found(var record) -> new ParseResult.Parsed(record);
                case RecordDirectory.Content.NoKey _ -> new ParseResult.Blank();
                case RecordDirectory.Content.Malformed(String why) -> new ParseResult.Malformed(why);
            };
            return new RecordSource.Entry("file " + name, result);
        }

        @Override
        public Optional<Path> path() {
            return Optional.of(directory);
        }
    }
}
