package io.quorate.cli.transfer;

import io.quorate.api.KeyedRecord;
import io.quorate.server.store.json.RecordFolder;
import io.quorate.server.text.WrittenText;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.net.URI;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/** What is imported, and where it is kept how far that is. */
public sealed interface ImportInput {
    /** Opens the input at a place. */
    RecordSource open(RecordSource.Place begin) throws IOException;

    /** The file or folder beside which the progress is kept; empty when it cannot be gone on with. */
    default Optional<Path> path() {
        return Optional.empty();
    }

    /** What is before a place, so that it can be told whether the same still is; empty when that need not be told. */
    default String before(RecordSource.Place place) throws IOException {
        return "";
    }

    /** Tells the form by its beginning, packed with gzip or not. */
    private static RecordSource source(InputStream in, String name, RecordSource.Place begin) throws IOException {
        BufferedInputStream all = new BufferedInputStream(WrittenText.unpacked(in));
        all.mark(Lines.LOOK_BYTES);
        byte[] first = all.readNBytes(Lines.LOOK_BYTES);
        all.reset();
        Charset encoding = WrittenText.encoding(first);
        String head = new String(first, encoding).replaceFirst("^\uFEFF", "");
        Matcher table = CsvSource.BEGINNING.matcher(head);
        RecordSource source;
        if (ForeignExport.BEGINNING.matcher(head).lookingAt()) {
            source = new ForeignExport(WrittenText.reader(all));
        } else if (table.lookingAt() && (CsvSource.namesKeys(head) || name.matches("(?i).*\\.[ct]sv(\\.gz)?"))) {
            source = new CsvSource(WrittenText.reader(all), table.group(1).charAt(0));
        } else if (!encoding.equals(StandardCharsets.UTF_8)
                || Lines.OTHER_DOCUMENTS.matcher(head).lookingAt()) {
            source = new DocumentSource(WrittenText.reader(all));
        } else {
            return new LineSource(all, begin);
        }
        long passed = 0;
        while (passed < begin.number() && source.next().isPresent()) {
            passed++;
        }
        return source;
    }

    /** The standard input. */
    record Flow(InputStream in) implements ImportInput {
        @Override
        public RecordSource open(RecordSource.Place begin) throws IOException {
            return source(in, "", begin);
        }
    }

    /**
     * A running Redis or Valkey.
     *
     * @param password for an address that has none
     * @param asJson whether collections come as JSON
     */
    record Redis(URI address, Optional<String> password, boolean asJson) implements ImportInput {
        @Override
        public RecordSource open(RecordSource.Place begin) throws IOException {
            return new RedisSource(this);
        }
    }

    /** A file. */
    record Lines(Path file) implements ImportInput {
        private static final int TAIL_BYTES = 4_096;
        private static final int LOOK_BYTES = 4_096;

        /** An array, or an object that does not end on its line. */
        private static final Pattern OTHER_DOCUMENTS = Pattern.compile("\\s*(\\[|\\{[ \\t]*\\r?\\n)");

        @Override
        public RecordSource open(RecordSource.Place begin) throws IOException {
            return source(Files.newInputStream(file), file.toString(), begin);
        }

        /** Empty, as a pipe can be read only once. */
        @Override
        public Optional<Path> path() {
            return Optional.of(file).filter(Files::isRegularFile);
        }

        /** Lines behind the place may be mended or added. */
        @Override
        public String before(RecordSource.Place place) throws IOException {
            byte[] tail = new byte[(int) Math.min(TAIL_BYTES, place.bytes())];
            try (RandomAccessFile opened = new RandomAccessFile(file.toFile(), "r")) {
                if (isPacked(opened)) {
                    return "";
                }
                if (opened.length() < place.bytes()) {
                    return "less";
                }
                opened.seek(place.bytes() - tail.length);
                opened.readFully(tail);
            }
            CRC32C checksum = new CRC32C();
            checksum.update(tail);
            return Long.toHexString(checksum.getValue());
        }

        /** Places are then those of what was packed. */
        private static boolean isPacked(RandomAccessFile file) throws IOException {
            return file.length() > 1 && WrittenText.isPacked(new byte[] {file.readByte(), file.readByte()});
        }
    }

    /** Records that somebody else reads. */
    record Records(Iterator<KeyedRecord> records) implements ImportInput, RecordSource {
        @Override
        public RecordSource open(Place begin) {
            return this;
        }

        @Override
        public Optional<Read> next() {
            return Optional.of(records)
                    .filter(Iterator::hasNext)
                    .map(Iterator::next)
                    .map(each -> new Read("key " + each.key(), new Reading.Found(each), Place.START));
        }

        @Override
        public void close() {}
    }

    /** A folder with one JSON file per key. */
    record Folder(Path folder) implements ImportInput {
        @Override
        public RecordSource open(RecordSource.Place begin) throws IOException {
            return new FolderSource(new RecordFolder(folder), begin);
        }

        @Override
        public Optional<Path> path() {
            return Optional.of(folder);
        }
    }
}
