package io.quorate.storage.log.disk;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;

/** An in-memory log directory without faults. */
public final class MemoryLogFiles implements LogFiles {
    private final TreeMap<String, MemoryFile> files = new TreeMap<>();

    @Override
    public synchronized List<String> names() {
        return List.copyOf(files.keySet());
    }

    @Override
    public synchronized SegmentFile open(String name) throws IOException {
        MemoryFile file = files.get(name);
        if (file == null) {
            throw new NoSuchFileException(name);
        }
        return file;
    }

    @Override
    public synchronized SegmentFile create(String name) {
        MemoryFile file = new MemoryFile();
        files.put(name, file);
        return file;
    }

    @Override
    public synchronized ByteBuffer map(String name) throws IOException {
        return ByteBuffer.wrap(((MemoryFile) open(name)).bytes);
    }

    @Override
    public synchronized void rename(String name, String newName) throws IOException {
        MemoryFile file = files.remove(name);
        if (file == null) {
            throw new NoSuchFileException(name);
        }
        files.put(newName, file);
    }

    @Override
    public synchronized void delete(String name) {
        files.remove(name);
    }

    @Override
    public void sync() {}

    @Override
    public long freeBytes() {
        return -1;
    }

    private static final class MemoryFile implements SegmentFile {
        private byte[] bytes = new byte[0];

        @Override
        public synchronized long sizeBytes() {
            return bytes.length;
        }

        @Override
        public synchronized void read(ByteBuffer target, long position) throws IOException {
            if (position + target.remaining() > bytes.length) {
                throw new EOFException("the file ends at byte " + bytes.length);
            }
            target.put(bytes, (int) position, target.remaining());
        }

        @Override
        public synchronized void write(ByteBuffer source, long position) {
            int end = (int) position + source.remaining();
            if (end > bytes.length) {
                bytes = Arrays.copyOf(bytes, end);
            }
            source.get(bytes, (int) position, source.remaining());
        }

        @Override
        public void sync() {}

        @Override
        public void close() {}
    }
}
