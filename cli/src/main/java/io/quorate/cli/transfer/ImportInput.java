package io.quorate.cli.transfer;

import io.quorate.api.KeyedRecord;
import io.quorate.cli.source.Quotes;
import io.quorate.cli.source.RedisSockets;
import io.quorate.server.store.json.RecordDirectory;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.Optional;

/** The input of an import. */
public sealed interface ImportInput {
    RecordSource open() throws IOException;

    /** Returns the file or directory next to which progress is saved; empty if the import cannot be resumed. */
    default Optional<Path> path() {
        return Optional.empty();
    }

    record StandardInput(InputStream in, Quotes quotes) implements ImportInput {
        @Override
        public RecordSource open() throws IOException {
            return FileFormats.open(in, "", quotes);
        }
    }

    /**
     * A running Redis or Valkey server.
     *
     * @param asJson whether collections are imported as JSON
     */
    record Redis(RedisSockets server, boolean asJson) implements ImportInput {
        @Override
        public RecordSource open() throws IOException {
            return new RedisSource(server, asJson);
        }
    }

    record File(Path file, Quotes quotes) implements ImportInput {
        @Override
        public RecordSource open() throws IOException {
            InputStream in = Files.newInputStream(file);
            try {
                return FileFormats.open(in, file.toString(), quotes);
            } catch (IOException unreadable) {
                in.close();
                throw unreadable;
            }
        }

        /** Empty for a pipe, which can be read only once. */
        @Override
        public Optional<Path> path() {
            return Optional.of(file).filter(Files::isRegularFile);
        }
    }

    /** Records supplied by the caller, for example from a backup. */
    record Records(Iterator<KeyedRecord> records) implements ImportInput, RecordSource {
        @Override
        public RecordSource open() {
            return this;
        }

        @Override
        public Optional<Entry> next() {
            return Optional.of(records)
                    .filter(Iterator::hasNext)
                    .map(Iterator::next)
                    .map(each -> new Entry("key " + each.key(), new ParseResult.Parsed(each)));
        }

        @Override
        public void close() {}
    }

    /** A directory with one JSON file per key. */
    record Directory(Path directory) implements ImportInput {
        @Override
        public RecordSource open() throws IOException {
            return new DirectorySource(new RecordDirectory(directory));
        }

        @Override
        public Optional<Path> path() {
            return Optional.of(directory);
        }
    }
}
