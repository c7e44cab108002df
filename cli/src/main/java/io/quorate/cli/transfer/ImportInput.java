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

/** What is imported, and where it is kept how far that is. */
public sealed interface ImportInput {
    /** Opens the input at its beginning. */
    RecordSource open() throws IOException;

    /** The file or folder beside which the progress is kept; empty when it cannot be gone on with. */
    default Optional<Path> path() {
        return Optional.empty();
    }

    /** The standard input. */
    record StandardInput(InputStream in, Quotes quotes) implements ImportInput {
        @Override
        public RecordSource open() throws IOException {
            return FileFormats.open(in, "", quotes);
        }
    }

    /**
     * A running Redis or Valkey.
     *
     * @param asJson whether collections come as JSON
     */
    record Redis(RedisSockets server, boolean asJson) implements ImportInput {
        @Override
        public RecordSource open() throws IOException {
            return new RedisSource(server, asJson);
        }
    }

    /** A file. */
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

        /** Empty, as a pipe can be read only once. */
        @Override
        public Optional<Path> path() {
            return Optional.of(file).filter(Files::isRegularFile);
        }
    }

    /** Records that somebody else reads. */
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

    /** A folder with one JSON file per key. */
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
