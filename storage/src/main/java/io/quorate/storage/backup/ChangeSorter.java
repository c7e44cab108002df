package io.quorate.storage.backup;

import io.quorate.api.Bytes;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/**
 * An external merge sort of changes by partition and key, which retains only the last change of each key. Changes that
 * exceed the memory limit spill to unlinked temporary files, so a crash leaves nothing behind. Not thread-safe.
 */
final class ChangeSorter implements AutoCloseable {
    /** This many files of the same merge level are merged into one. */
    private static final int MERGED_FILES = 32;

    private static final int OVERHEAD_BYTES = 120;
    private static final Comparator<Item> ORDER =
            Comparator.comparingInt(Item::partition).thenComparing(Item::key).thenComparingLong(item -> -item.index());

    /**
     * The change that the entry at {@code index} made to a key.
     *
     * @param record the encoded record; empty if the key was removed
     */
    record Item(int partition, Bytes key, long index, Bytes record) {}

    /** @param merges the number of merge passes that produced the file */
    private record SortedFile(FileChannel channel, long items, int merges) {}

    private record Head(Item item, Iterator<Item> rest) {}

    private final Path directory;
    private final long memoryBytes;
    private final List<Item> memory = new ArrayList<>();
    private final List<SortedFile> files = new ArrayList<>();
    private long bytes;

    ChangeSorter(Path directory, long memoryBytes) {
        this.directory = directory;
        this.memoryBytes = memoryBytes;
    }

    void add(Item item) {
        memory.add(item);
        bytes += OVERHEAD_BYTES + item.key().length() + item.record().length();
        if (bytes < memoryBytes) {
            return;
        }
        spill(0, 0);
        while (files.size() >= MERGED_FILES
                && files.get(files.size() - MERGED_FILES).merges()
                        == files.getLast().merges()) {
            spill(MERGED_FILES, files.getLast().merges() + 1);
        }
    }

    /** Merges the changes in memory and the last {@code lastFiles} files into one file. */
    private void spill(int lastFiles, int merges) {
        List<SortedFile> merged = files.subList(files.size() - lastFiles, files.size());
        try {
            FileChannel file = temporaryFile(directory);
            long items = write(merge(merged), file);
            close(merged);
            files.add(new SortedFile(file.position(0), items, merges));
        } catch (IOException e) {
            throw unusable(e);
        }
        memory.clear();
        bytes = 0;
    }

    static FileChannel temporaryFile(Path directory) throws IOException {
        return FileChannel.open(
                Files.createTempFile(directory, "restore", null),
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE);
    }

    private static long write(Supplier<Optional<Item>> items, FileChannel file) throws IOException {
        DataOutputStream out = new DataOutputStream(new BufferedOutputStream(Channels.newOutputStream(file)));
        long count = 0;
        try {
            for (Optional<Item> next = items.get(); next.isPresent(); next = items.get(), count++) {
                Item item = next.get();
                out.writeInt(item.partition());
                out.writeInt(item.key().length());
                out.write(item.key().toArray());
                out.writeLong(item.index());
                out.writeInt(item.record().length());
                out.write(item.record().toArray());
            }
            out.flush();
            return count;
        } catch (IOException e) {
            file.close();
            throw e;
        }
    }

    private Iterator<Item> read(SortedFile file) {
        DataInputStream in = new DataInputStream(new BufferedInputStream(Channels.newInputStream(file.channel())));
        return LongStream.range(0, file.items())
                .mapToObj(_ -> {
                    try {
                        return new Item(
                                in.readInt(),
                                Bytes.wrap(in.readNBytes(in.readInt())),
                                in.readLong(),
                                Bytes.wrap(in.readNBytes(in.readInt())));
                    } catch (IOException e) {
                        throw unusable(e);
                    }
                })
                .iterator();
    }

    /** Supplies the last change of each key in order, then empty. Call it once, after the last {@link #add}. */
    Supplier<Optional<Item>> sorted() {
        return merge(files);
    }

    private Supplier<Optional<Item>> merge(List<SortedFile> sorted) {
        memory.sort(ORDER);
        PriorityQueue<Head> heads = new PriorityQueue<>(Comparator.comparing(Head::item, ORDER));
        Consumer<Iterator<Item>> advance = rest -> {
            if (rest.hasNext()) {
                heads.add(new Head(rest.next(), rest));
            }
        };
        advance.accept(memory.iterator());
        sorted.forEach(file -> advance.accept(read(file)));
        return () -> {
            Optional<Item> last = Optional.ofNullable(heads.peek()).map(Head::item);
            while (!heads.isEmpty() && haveSameKey(heads.element().item(), last.orElseThrow())) {
                advance.accept(heads.remove().rest());
            }
            return last;
        };
    }

    private static boolean haveSameKey(Item one, Item other) {
        return one.partition() == other.partition() && one.key().equals(other.key());
    }

    private BackupException unusable(IOException cause) {
        return BackupException.of("cannot sort changes in " + directory, cause);
    }

    private void close(List<SortedFile> some) {
        try {
            while (!some.isEmpty()) {
                some.removeLast().channel().close();
            }
        } catch (IOException e) {
            throw unusable(e);
        }
    }

    @Override
    public void close() {
        close(files);
    }
}
