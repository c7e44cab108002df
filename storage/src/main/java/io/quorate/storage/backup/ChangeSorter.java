package io.quorate.storage.backup;

import io.quorate.api.Bytes;
import io.quorate.core.collection.BytePacker;
import io.quorate.storage.ExternalSort;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/** Sorts changes by partition and key, and retains only the last change of each key. Not thread-safe. */
final class ChangeSorter implements AutoCloseable {
    /**
     * The change that the entry at {@code index} made to a key.
     *
     * @param record the encoded record; empty if the key was removed
     */
    record Item(int partition, Bytes key, long index, Bytes record) {}

    private final ExternalSort sort;
    private final ExternalSort.Buffer buffer;

    ChangeSorter(Path directory, int memoryBytes) {
        this.sort = new ExternalSort(directory, memoryBytes);
        this.buffer = sort.newBuffer();
    }

    void add(Item item) {
        try {
            sort.add(buffer, prefixed(item.partition(), item.key()), prefixed(item.index(), item.record()));
        } catch (UncheckedIOException e) {
            throw new BackupException(String.valueOf(e.getMessage()));
        }
    }

    private static Bytes prefixed(long number, Bytes rest) {
        return new BytePacker(Long.BYTES + rest.length())
                .bigEndian(number, Long.BYTES)
                .raw(rest)
                .toBytes();
    }

    /** Supplies the last change of each key in order, then empty. Call it once, after the last {@link #add}. */
    Supplier<Optional<Item>> sorted() {
        ExternalSort.Cursor all = sort.sorted();
        return () -> {
            Bytes key = all.nextKey();
            if (key == null) {
                return Optional.empty();
            }
            Bytes last = all.value();
            while (Objects.equals(key, all.nextKey())) {
                Bytes other = all.value();
                last = number(other) > number(last) ? other : last;
            }
            return Optional.of(new Item((int) number(key), rest(key), number(last), rest(last)));
        };
    }

    private static long number(Bytes prefixed) {
        return prefixed.wordAt(0, Long.BYTES);
    }

    private static Bytes rest(Bytes prefixed) {
        return prefixed.slice(Long.BYTES, prefixed.length());
    }

    @Override
    public void close() {
        sort.close();
    }
}
