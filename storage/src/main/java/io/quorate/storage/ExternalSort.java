package io.quorate.storage;

import io.quorate.api.Bytes;
import io.quorate.core.key.KeySort;
import io.quorate.platform.failure.FileFailure;
import io.quorate.platform.files.Closing;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * An external merge sort of keys with values. Each thread adds them to a {@link Buffer} of its own. A full one spills to an
 * unlinked temporary file, so a crash leaves nothing behind. An I/O error throws {@link UncheckedIOException}.
 */
public final class ExternalSort implements AutoCloseable {
    /** This many files of the same merge level are merged into one. */
    private static final int MERGED_FILES = 128;

    private static final int BLOCK_BYTES = 64 << 10;

    /** A key and its value are preceded by their lengths. */
    private static final int HEADER_BYTES = 2 * Integer.BYTES;

    /** Yields keys and values in turn. A large value thus takes memory only when its key is the least. */
    public interface Cursor {
        /** Returns null at the end. */
        @Nullable Bytes nextKey();

        Bytes value();
    }

    /** @param merges the number of merge passes that produced the file */
    private record Run(FileChannel file, int merges) {}

    private final Path directory;
    private final int bufferBytes;
    private final List<Buffer> buffers = new CopyOnWriteArrayList<>();
    private final List<Run> runs = new ArrayList<>();

    public ExternalSort(Path directory, int bufferBytes) {
        this.directory = directory;
        this.bufferBytes = bufferBytes;
    }

    /** Keys and values in one array, so that the garbage collector has no objects to trace. Not thread-safe. */
    public static final class Buffer {
        private final int limitBytes;
        private ByteBuffer bytes = ByteBuffer.allocate(0);
        private long[] offsets = new long[1];
        private int count;

        public Buffer(int limitBytes) {
            this.limitBytes = limitBytes;
        }

        /** Returns whether the buffer is full. */
        public boolean add(Bytes key, Bytes value) {
            int size = HEADER_BYTES + key.length() + value.length();
            if (bytes.remaining() < size) {
                int usual = Math.min(Math.max(BLOCK_BYTES, 8 * bytes.capacity()), limitBytes + BLOCK_BYTES);
                bytes = ByteBuffer.allocate(Math.max(usual, bytes.position() + size))
                        .put(bytes.flip());
            }
            if (count == offsets.length) {
                offsets = Arrays.copyOf(offsets, 2 * count);
            }
            offsets[count++] = bytes.position();
            put(bytes, key, value);
            return bytes.position() >= limitBytes;
        }

        private Bytes keyAt(long offset) {
            return Bytes.wrap(bytes.array(), (int) offset + HEADER_BYTES, bytes.getInt((int) offset));
        }

        private Cursor sorted() {
            KeySort.sort(offsets, count, this::keyAt);
            return drain();
        }

        /** Empties the buffer. The result is valid until the next {@link #add}. */
        public Cursor drain() {
            int end = count;
            count = 0;
            bytes.clear();
            return new Cursor() {
                private int next;

                @Override
                public @Nullable Bytes nextKey() {
                    return next == end ? null : keyAt(offsets[next]);
                }

                @Override
                public Bytes value() {
                    int at = (int) offsets[next++];
                    return Bytes.wrap(
                            bytes.array(), at + HEADER_BYTES + bytes.getInt(at), bytes.getInt(at + Integer.BYTES));
                }
            };
        }
    }

    private static void put(ByteBuffer target, Bytes key, Bytes value) {
        key.putTo(target.putInt(key.length()).putInt(value.length()));
        value.putTo(target);
    }

    public Buffer newBuffer() {
        Buffer buffer = new Buffer(bufferBytes);
        buffers.add(buffer);
        return buffer;
    }

    public void add(Buffer own, Bytes key, Bytes value) {
        if (own.add(key, value)) {
            spill(own.sorted(), 0);
        }
    }

    public static FileChannel temporaryFile(Path directory) throws IOException {
        return FileChannel.open(
                Files.createTempFile(directory, "sort", null),
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE);
    }

    private void spill(Cursor sorted, int merges) {
        FileChannel file = null;
        try {
            file = temporaryFile(directory);
            write(sorted, file);
        } catch (IOException failure) {
            if (file != null) {
                Closing.quietly(file);
            }
            throw unusable(failure);
        }
        synchronized (runs) {
            runs.add(new Run(file, merges));
            List<Run> level =
                    runs.stream().filter(run -> run.merges() == merges).toList();
            if (level.size() == MERGED_FILES) {
                spill(new Merge(level.stream().<Cursor>map(RunCursor::new).toList()), merges + 1);
                runs.removeAll(level);
                level.forEach(run -> Closing.quietly(run.file()));
            }
        }
    }

    private static void write(Cursor sorted, FileChannel file) throws IOException {
        ByteBuffer block = ByteBuffer.allocate(BLOCK_BYTES);
        for (Bytes key = sorted.nextKey(); key != null; key = sorted.nextKey()) {
            Bytes value = sorted.value();
            int size = HEADER_BYTES + key.length() + value.length();
            if (block.remaining() < size) {
                flush(block, file);
                block = size > block.capacity() ? ByteBuffer.allocate(size) : block.clear();
            }
            put(block, key, value);
        }
        flush(block, file);
        file.position(0);
    }

    private static void flush(ByteBuffer block, FileChannel file) throws IOException {
        for (block.flip(); block.hasRemaining(); ) {
            file.write(block);
        }
    }

    private final class RunCursor implements Cursor {
        private final FileChannel file;
        private ByteBuffer block = ByteBuffer.allocate(0);
        private int valueBytes;

        RunCursor(Run run) {
            this.file = run.file();
        }

        @Override
        public @Nullable Bytes nextKey() {
            if (!has(HEADER_BYTES)) {
                return null;
            }
            int keyBytes = block.getInt();
            valueBytes = block.getInt();
            return take(keyBytes);
        }

        @Override
        public Bytes value() {
            return take(valueBytes);
        }

        private Bytes take(int length) {
            if (!has(length)) {
                throw unusable(new EOFException());
            }
            block.position(block.position() + length);
            return Bytes.wrap(block.array(), block.position() - length, length);
        }

        /** Reads into a new block, so that earlier results stay valid. */
        private boolean has(int length) {
            if (block.remaining() < length) {
                block = ByteBuffer.allocate(Math.max(BLOCK_BYTES, length)).put(block);
                try {
                    for (int read = 0; read >= 0 && block.hasRemaining(); ) {
                        read = file.read(block);
                    }
                } catch (IOException failure) {
                    throw unusable(failure);
                }
                block.flip();
            }
            return block.remaining() >= length;
        }
    }

    /** A tournament tree: each node has the number of the source with the least key below it. */
    private static final class Merge implements Cursor {
        private final List<Cursor> sources;
        private final @Nullable Bytes[] keys;
        private final int[] tree;

        Merge(List<Cursor> sources) {
            this.sources = sources;
            this.keys = new Bytes[sources.size()];
            this.tree = new int[2 * keys.length];
            Arrays.setAll(tree, node -> Math.max(0, node - keys.length));
            IntStream.range(0, keys.length).forEach(this::advance);
        }

        private void advance(int source) {
            keys[source] = sources.get(source).nextKey();
            for (int node = (keys.length + source) / 2; node > 0; node /= 2) {
                Bytes left = keys[tree[2 * node]];
                Bytes right = keys[tree[2 * node + 1]];
                tree[node] = tree[2 * node + (right == null || (left != null && left.compareTo(right) <= 0) ? 0 : 1)];
            }
        }

        @Override
        public @Nullable Bytes nextKey() {
            return keys[tree[1]];
        }

        @Override
        public Bytes value() {
            Bytes value = sources.get(tree[1]).value();
            advance(tree[1]);
            return value;
        }
    }

    /**
     * Returns everything in the order of the keys. Call it once, after the last {@link #add} to its buffers, of which it needs one. Its cursor repeats a key until the
     * value has been taken.
     */
    public Cursor sorted() {
        List<Cursor> sources =
                new ArrayList<>(buffers.parallelStream().map(Buffer::sorted).toList());
        runs.forEach(run -> sources.add(new RunCursor(run)));
        return new Merge(sources);
    }

    private UncheckedIOException unusable(IOException cause) {
        return new UncheckedIOException(
                "cannot sort records in " + directory + ": " + FileFailure.reason(cause), cause);
    }

    @Override
    public void close() {
        runs.forEach(run -> Closing.quietly(run.file()));
    }
}
