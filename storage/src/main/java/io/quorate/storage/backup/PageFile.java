package io.quorate.storage.backup;

import io.quorate.api.Bytes;
import io.quorate.core.collection.CollectionType;
import io.quorate.core.collection.PageSource;
import io.quorate.core.wire.KeyRecordsV1;
import io.quorate.core.wire.KeyRecordsV1.KeyRecord;
import io.quorate.storage.ChunkedSnapshotSource;
import io.quorate.storage.ExternalSort;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Iterator;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The pages of one partition in an unlinked temporary file. Memory holds one key for each block. Not thread-safe. */
final class PageFile implements PageSource, AutoCloseable {
    private static final int BLOCK_BYTES = 32 << 10;

    private record Block(long position, int bytes) {}

    private final Path directory;
    private final NavigableMap<Bytes, Block> blocks = new TreeMap<>();
    private @Nullable FileChannel file;

    PageFile(Path directory) {
        this.directory = directory;
    }

    /** Replaces the content with these pages, which are in key order. */
    void fill(Iterator<KeyRecord> pages) {
        close();
        ChunkedSnapshotSource chunks = new ChunkedSnapshotSource(pages, 0, () -> {});
        try {
            FileChannel filled = ExternalSort.temporaryFile(directory);
            file = filled;
            for (Optional<Bytes> block = chunks.next(BLOCK_BYTES);
                    block.isPresent();
                    block = chunks.next(BLOCK_BYTES)) {
                append(filled, block.get());
            }
        } catch (IOException e) {
            throw unusable(e);
        }
    }

    private void append(FileChannel filled, Bytes block) throws IOException {
        blocks.put(KeyRecordsV1.read(block).next().key(), new Block(filled.position(), block.length()));
        Channels.newOutputStream(filled).write(block.toArray());
    }

    @Override
    public Bytes read(CollectionType type, Bytes pageKey) {
        for (Iterator<KeyRecord> pages = blockOf(pageKey); pages.hasNext(); ) {
            KeyRecord page = pages.next();
            if (page.key().equals(pageKey)) {
                return page.record().value().bytes();
            }
        }
        throw new BackupException("the backup lacks a page of a " + type.label() + ": choose an earlier restore point");
    }

    private Iterator<KeyRecord> blockOf(Bytes pageKey) {
        Map.Entry<Bytes, Block> found = blocks.floorEntry(pageKey);
        if (found == null || file == null) {
            return Collections.emptyIterator();
        }
        try {
            file.position(found.getValue().position());
            return KeyRecordsV1.read(Bytes.wrap(
                    Channels.newInputStream(file).readNBytes(found.getValue().bytes())));
        } catch (IOException e) {
            throw unusable(e);
        }
    }

    private BackupException unusable(IOException cause) {
        return BackupException.of("cannot keep the pages of collections in " + directory, cause);
    }

    @Override
    public void close() {
        blocks.clear();
        try {
            if (file != null) {
                file.close();
            }
        } catch (IOException e) {
            throw unusable(e);
        }
    }
}
