package io.quorate.transfer.migrate.translate;

import io.quorate.api.Bytes;
import io.quorate.core.key.Key;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What has ever been true of each key, as a Bloom filter (Bloom, 1970): it can claim too much, but never too little. It
 * is stored as the sequence of the 64-bit hashes that changed it. Not thread-safe.
 */
public final class KeyHistory {
    /** 32 MiB, for one false positive in a thousand at ten million facts. */
    private static final int BITS = 1 << 28;

    private static final int PROBES = 3;

    public enum Fact {
        WRITTEN(1),
        MAY_EXPIRE(2),
        FIELDS_MAY_EXPIRE(3),
        LIBRARY(4),
        /** A reverse migration has written the key to Redis, or may replace it there. */
        RETURNED(5),
        /** The migration has created a search index of this name. */
        INDEX(6);

        private final long seed;

        Fact(long seed) {
            this.seed = seed;
        }
    }

    private final BitSet bits = new BitSet(BITS);
    private final List<Long> unsaved = new ArrayList<>();
    private @Nullable FileChannel file;

    public void add(Fact fact, Key key) {
        if (!has(fact, key)) {
            unsaved.add(hash(fact, key));
            insert(unsaved.getLast());
        }
    }

    public boolean has(Fact fact, Key key) {
        long hash = hash(fact, key);
        for (int probe = 0; probe < PROBES; probe++) {
            if (!bits.get(bit(hash, probe))) {
                return false;
            }
        }
        return true;
    }

    private void insert(long hash) {
        for (int probe = 0; probe < PROBES; probe++) {
            bits.set(bit(hash, probe));
        }
    }

    private static long hash(Fact fact, Key key) {
        return key.name()
                .hash(Bytes.utf8(fact.seed + " " + key.database().code()).hash(0));
    }

    private static int bit(long hash, int probe) {
        return (int) ((hash + probe * (hash >>> Integer.SIZE)) & (BITS - 1));
    }

    /** Reads the file, and positions it after its last complete hash. */
    public void load(FileChannel file) throws IOException {
        this.file = file;
        long hashes = file.size() / Long.BYTES;
        DataInputStream in = new DataInputStream(new BufferedInputStream(Channels.newInputStream(file.position(0))));
        for (long read = 0; read < hashes; read++) {
            insert(in.readLong());
        }
        file.position(hashes * Long.BYTES);
    }

    /** Appends the new facts durably. */
    public void save() throws IOException {
        if (file != null && !unsaved.isEmpty()) {
            ByteBuffer hashes = ByteBuffer.allocate(unsaved.size() * Long.BYTES);
            unsaved.forEach(hashes::putLong);
            Channels.newOutputStream(file).write(hashes.array());
            file.force(false);
            unsaved.clear();
        }
    }
}
