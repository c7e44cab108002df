package io.quorate.storage.log.disk;

import io.quorate.api.Bytes;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * An in-memory log directory that loses unsynced data on a power failure and supports injected I/O errors. Used by one
 * thread at a time.
 */
public final class FaultyLogFiles implements LogFiles {
    private final List<Consumer<Map<String, FaultyFile>>> unsyncedNames = new ArrayList<>();
    private TreeMap<String, FaultyFile> files = new TreeMap<>();
    private TreeMap<String, FaultyFile> durableFiles = new TreeMap<>();
    private long operationsUntilPowerLoss = Long.MAX_VALUE;
    private boolean off;
    private long operations;
    private long created;
    private long recycled;
    private long capacityBytes = Long.MAX_VALUE;
    private boolean tellsFreeBytes;
    private boolean syncsFail;
    private boolean renamesFail;
    private @Nullable String unreadable;
    private String readError = "";

    /** Lets this many more operations succeed, then loses power during the next. */
    public void losePowerAfter(long operationCount) {
        operationsUntilPowerLoss = operationCount;
    }

    /** The number of mutating operations so far, across power failures. */
    public long operations() {
        return operations;
    }

    /** The number of files that were created. */
    public long created() {
        return created;
    }

    /** The number of files that were renamed to spares. */
    public long recycled() {
        return recycled;
    }

    public void limitTo(long bytes) {
        capacityBytes = bytes;
    }

    public void tellFreeBytes() {
        tellsFreeBytes = true;
    }

    public void failSyncs(boolean fail) {
        syncsFail = fail;
    }

    public void failRenames(boolean fail) {
        renamesFail = fail;
    }

    public void failReadsOf(String name, String error) {
        unreadable = name;
        readError = error;
    }

    public long usedBytes() {
        return files.values().stream().mapToLong(FaultyFile::sizeBytes).sum();
    }

    /** Flips one bit in both the cached and the durable content of a file. */
    public void flip(String name, long offset, int bit) {
        FaultyFile file = require(name);
        file.current[(int) offset] ^= (byte) (1 << bit);
        file.durable[(int) offset] ^= (byte) (1 << bit);
    }

    public byte[] content(String name) {
        return require(name).current.clone();
    }

    public void replace(String name, byte[] content) {
        FaultyFile file = files.computeIfAbsent(name, absent -> new FaultyFile(name));
        durableFiles.put(name, file);
        file.current = content.clone();
        file.durable = content.clone();
    }

    public void remove(String name) {
        files.remove(name);
        durableFiles.remove(name);
    }

    /** Simulates a process crash: unsynced data stays in the page cache and may still be lost later. */
    public void restartProcess() {
        off = false;
        operationsUntilPowerLoss = Long.MAX_VALUE;
    }

    /** Restores power. Unsynced writes are torn as specified, and unsynced directory changes are randomly undone. */
    public void powerOn(Tear tear, RandomGenerator random) {
        for (Consumer<Map<String, FaultyFile>> change : unsyncedNames) {
            if (random.nextBoolean()) {
                change.accept(durableFiles);
            }
        }
        unsyncedNames.clear();
        files = new TreeMap<>(durableFiles);
        files.values().forEach(file -> file.crash(tear));
        off = false;
        operationsUntilPowerLoss = Long.MAX_VALUE;
    }

    @Override
    public List<String> names() {
        requirePower();
        return List.copyOf(files.keySet());
    }

    @Override
    public SegmentFile open(String name) throws IOException {
        requirePower();
        FaultyFile file = files.get(name);
        if (file == null) {
            throw new NoSuchFileException(name);
        }
        return file;
    }

    @Override
    public SegmentFile create(String name) {
        created++;
        FaultyFile file = new FaultyFile(name);
        changeNames(byName -> byName.put(name, file));
        return file;
    }

    @Override
    public ByteBuffer map(String name) throws IOException {
        FaultyFile file = (FaultyFile) open(name);
        file.isMapped = true;
        return ByteBuffer.wrap(file.current);
    }

    /** Writes some sectors of the mapped files to the disk, as the kernel may do at any time. */
    public void writeBack(Tear tear) {
        files.values().forEach(file -> file.writeBack(tear));
    }

    @Override
    public void rename(String name, String newName) throws IOException {
        recycled += SegmentNames.SPARE.ids(List.of(newName)).size();
        requirePower();
        if (renamesFail) {
            throw new IOException("injected rename failure");
        }
        if (!files.containsKey(name)) {
            throw new NoSuchFileException(name);
        }
        changeNames(byName -> {
            FaultyFile file = byName.remove(name);
            if (file != null) {
                byName.put(newName, file);
            }
        });
    }

    @Override
    public void delete(String name) {
        changeNames(byName -> byName.remove(name));
    }

    @Override
    public void sync() throws IOException {
        operation();
        if (syncsFail) {
            throw new IOException("injected sync failure");
        }
        unsyncedNames.clear();
        durableFiles = new TreeMap<>(files);
    }

    @Override
    public long freeBytes() {
        return tellsFreeBytes ? capacityBytes - usedBytes() : -1;
    }

    /** Applies the change immediately; {@link #powerOn} decides whether it survives a crash. */
    private void changeNames(Consumer<Map<String, FaultyFile>> change) {
        requirePower();
        change.accept(files);
        unsyncedNames.add(change);
        operation();
    }

    private void operation() {
        requirePower();
        operations++;
        if (operationsUntilPowerLoss-- <= 0) {
            off = true;
            throw new PowerLoss();
        }
    }

    private void requirePower() {
        if (off) {
            throw new PowerLoss();
        }
    }

    private FaultyFile require(String name) {
        return require(files, name);
    }

    private static FaultyFile require(Map<String, FaultyFile> byName, String name) {
        FaultyFile file = byName.get(name);
        if (file == null) {
            throw new IllegalArgumentException("no file " + name);
        }
        return file;
    }

    private final class FaultyFile implements SegmentFile {
        private final String createdAs;
        private final List<Write> writes = new ArrayList<>();
        private byte[] current = new byte[0];
        private byte[] durable = new byte[0];
        private boolean isMapped;

        FaultyFile(String createdAs) {
            this.createdAs = createdAs;
        }

        @Override
        public long sizeBytes() {
            return current.length;
        }

        @Override
        public void read(ByteBuffer target, long position) throws IOException {
            requirePower();
            String broken = unreadable;
            if (broken != null && files.get(broken) == this) {
                throw new IOException(readError);
            }
            if (position + target.remaining() > current.length) {
                throw new EOFException(createdAs + " ends at byte " + current.length);
            }
            target.put(current, (int) position, target.remaining());
        }

        @Override
        public void write(ByteBuffer source, long position) throws IOException {
            requirePower();
            byte[] bytes = new byte[source.remaining()];
            int growth = (int) Math.max(0, position + bytes.length - current.length);
            if (growth > 0 && usedBytes() + growth > capacityBytes) {
                throw new IOException("No space left on device");
            }
            source.get(bytes);
            Write write = new Write((int) position, Bytes.wrap(bytes));
            current = Arrays.copyOf(current, current.length + growth);
            System.arraycopy(bytes, 0, current, (int) position, bytes.length);
            writes.add(write);
            operation();
        }

        @Override
        public void sync() throws IOException {
            operation();
            if (syncsFail) {
                throw new IOException("injected sync failure");
            }
            writes.clear();
            durable = current.clone();
        }

        void writeBack(Tear tear) {
            if (isMapped) {
                durable = new Write(0, Bytes.wrap(current)).onto(durable, tear);
            }
        }

        void crash(Tear tear) {
            writeBack(tear);
            for (Write write : writes) {
                durable = write.onto(durable, tear);
            }
            writes.clear();
            current = durable.clone();
        }

        @Override
        public void close() {}
    }

    private record Write(int position, Bytes bytes) {
        /** Applies the surviving bytes of this write. The file grows only as far as they reach. */
        byte[] onto(byte[] content, Tear tear) {
            byte[] result = Arrays.copyOf(content, Math.max(content.length, position + bytes.length()));
            int length = content.length;
            for (int i = 0; i < bytes.length(); i++) {
                if (tear.survives(i, bytes.length())) {
                    result[position + i] = bytes.at(i);
                    length = Math.max(length, position + i + 1);
                }
            }
            return Arrays.copyOf(result, length);
        }
    }
}
