package io.quorate.transfer.load;

import static io.quorate.transfer.redis.Resp.arguments;

import io.quorate.api.Bytes;
import io.quorate.api.Partitioning;
import io.quorate.core.key.Database;
import io.quorate.core.key.Key;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Keyspace;
import io.quorate.platform.heap.HeapLimits;
import io.quorate.platform.threads.Parallel;
import io.quorate.storage.store.rocksdb.RocksBulkLoad;
import io.quorate.storage.store.rocksdb.RocksStore;
import io.quorate.transfer.key.Item;
import io.quorate.transfer.key.WholeKey;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/**
 * Loads the keys of a snapshot into empty replicas, past the log and the commands (ADR 116). The threads take turns to read a
 * batch, and each turns its batch into records. Whatever it {@linkplain #lacks lacks} afterwards is left to commands.
 */
public final class BulkLoad {
    private static final long HEAP_BYTES = Runtime.getRuntime().maxMemory();

    /** The buffers of all threads take a quarter of the heap at most. */
    private static final int THREADS =
            Math.clamp(HEAP_BYTES / (32 << 20), 1, Runtime.getRuntime().availableProcessors());

    private static final int BUFFER_BYTES = Math.clamp(HEAP_BYTES / 12 / THREADS, 1 << 20, 32 << 20);

    /** The memory for the values that are being built, in KiB. A larger value is left to commands. */
    private static final int VALUES_KIB = Math.clamp(HeapLimits.LONG_REQUEST_BYTES >> 10, 1, Integer.MAX_VALUE);

    private static final int BATCH_KIB = 512;

    /** The objects of a chunk of elements, without their bytes. */
    private static final int CHUNK_KIB = 64;

    /** The node. Its methods may be called on any thread. */
    public interface Target {
        Partitioning partitioning();

        /** Returns what a command in the database with this number runs with. */
        Keyspace.Context context(int database);

        RocksStore store(int partition);

        /** Makes the snapshots the states of their replicas. Returns the partitions that have refused, as one that moves does. */
        Set<Integer> install(Map<Integer, RocksBulkLoad.Staged> snapshots) throws IOException;
    }

    /** Yields the keys of a snapshot, in the databases that receive them. */
    interface Source {
        Optional<Item.Key> next() throws IOException;
    }

    private final Target target;
    private final KeyLoader loader;
    private final Path file;
    private final Partitioning partitioning;
    private final List<Keyspace.Context> contexts;
    private final Semaphore memory = new Semaphore(VALUES_KIB);
    private final AtomicLong serials = new AtomicLong();
    private Set<Integer> refused = Set.of();
    private boolean hasSkipped;

    BulkLoad(Target target, KeyLoader loader, Path file) {
        this.target = target;
        this.loader = loader;
        this.file = file;
        this.partitioning = target.partitioning();
        this.contexts =
                IntStream.range(0, Database.COUNT).mapToObj(target::context).toList();
    }

    /** Returns whether all keys have been loaded. */
    boolean run(Source source) throws IOException {
        try (RocksBulkLoad records = new RocksBulkLoad(target::store, loader.spoolDirectory(), BUFFER_BYTES)) {
            Parallel.repeat("load", THREADS, () -> {
                RocksBulkLoad.Writer writer = records.new Writer();
                Partitioning own = target.partitioning();
                RestoredRecords.Sink sink =
                        (owner, space, key, record) -> writer.add(own.of(owner), space, key, record);
                // Its fields change with each key, which costs the garbage collector least while it is young.
                return () -> loadBatch(source, new RestoredRecords(serials::getAndIncrement, sink));
            });
            refused = target.install(records.finish(THREADS));
        } catch (RocksBulkLoad.RepeatedKeyException repeated) {
            throw ReplayPlan.corruptSnapshot(
                    file, new IOException("it has the key '" + Key.text(repeated.storedKey) + "' twice"));
        }
        return !hasSkipped && refused.isEmpty();
    }

    boolean lacks(Item.Key key) {
        Bytes stored =
                contexts.get(key.database()).database().stored(key.whole().key());
        return kibOf(key.whole()) > VALUES_KIB || refused.contains(partitioning.of(stored));
    }

    /** A value is in memory as elements and as pages, and a sorted set has two trees. */
    private static long kibOf(WholeKey whole) {
        long chunks = whole.elements().isEmpty() ? 0 : whole.elements().get().chunks() - 1;
        return 1 + ((whole.key().length() + 3 * whole.bytes()) >> 10) + chunks * CHUNK_KIB;
    }

    private boolean loadBatch(Source source, RestoredRecords restorer) throws IOException {
        List<Item.Key> batch = new ArrayList<>();
        int kib = read(source, batch);
        try {
            for (Item.Key key : batch) {
                WholeKey whole = key.whole();
                try (whole) {
                    restorer.restore(contexts.get(key.database()), whole);
                } catch (CommandException rejected) {
                    throw CommandPipeline.explain(
                            file,
                            arguments("RESTORE", whole.key()),
                            rejected.reply().text());
                }
            }
        } finally {
            memory.release(kib);
        }
        return !batch.isEmpty();
    }

    /** Returns the memory that it has reserved for the batch. No other thread reads while it waits for that. */
    private synchronized int read(Source source, List<Item.Key> batch) throws IOException {
        long kib = 0;
        while (kib < BATCH_KIB && source.next().orElse(null) instanceof Item.Key(int database, WholeKey whole)) {
            long ofKey = kibOf(whole);
            if (ofKey > VALUES_KIB) {
                hasSkipped = true;
                whole.close();
            } else {
                WholeKey timed = loader.timed(whole).orElse(null);
                if (timed != null) {
                    batch.add(new Item.Key(database, timed));
                    kib += ofKey;
                }
            }
        }
        int reserved = (int) Math.min(kib, VALUES_KIB);
        memory.acquireUninterruptibly(reserved);
        return reserved;
    }
}
