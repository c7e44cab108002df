package io.quorate.server.store.json;

import io.quorate.api.Bytes;
import io.quorate.core.wire.MalformedException;
import io.quorate.server.store.DurableFiles;
import io.quorate.server.store.StoreFormat;
import io.quorate.server.store.StoreOpenException;
import java.io.IOException;
import java.nio.file.Files;
import java.util.SortedSet;
import java.util.TreeSet;

/** What happens before a JSON store is used: its format is checked and what a crash interrupted is finished. */
final class JsonStoreRecovery {
    private JsonStoreRecovery() {}

    static void prepare(JsonLayout layout) throws IOException, StoreOpenException {
        checkFormat(layout);
        checkCaseSensitive(layout);
        layout.clean();
        try {
            JsonInstall.finishAll(layout);
        } catch (MalformedException e) {
            throw StoreFormat.damaged(layout.root(), "a snapshot that was being installed", e);
        }
    }

    private static void checkFormat(JsonLayout layout) throws IOException, StoreOpenException {
        if (Files.exists(layout.format())) {
            StoreFormat.check(Bytes.wrap(Files.readAllBytes(layout.format())), layout.root());
        } else if (!DurableFiles.list(layout.replicas()).isEmpty()) {
            throw StoreFormat.damaged(layout.root(), "its format record is missing", null);
        } else {
            DurableFiles.replace(layout.format(), StoreFormat.encode(StoreFormat.CURRENT));
            DurableFiles.syncDirectory(layout.bookkeeping());
        }
    }

    /** Refuses a file system on which A and a are the same file: one key would overwrite another. */
    private static void checkCaseSensitive(JsonLayout layout) throws StoreOpenException {
        if (Files.exists(layout.bookkeeping().resolve("STORE.LOCK"))) {
            throw new StoreOpenException("the file system of " + layout.root()
                    + " does not tell capital letters from small ones, STORAGE=json needs one that does: choose another"
                    + " DATA_DIR, or STORAGE=rocksdb");
        }
    }

    /** The partitions of which there is something on disk. */
    static SortedSet<Integer> partitions(JsonLayout layout) throws IOException {
        SortedSet<Integer> partitions =
                new TreeSet<>(JsonLayout.numbered(layout.replicas()).keySet());
        partitions.addAll(JsonLayout.numbered(layout.journals()).keySet());
        partitions.addAll(JsonLayout.numbered(layout.remembered()).keySet());
        return partitions;
    }

    static void load(JsonLayout layout, JsonReplica replica) throws IOException, StoreOpenException {
        try {
            replica.load();
        } catch (MalformedException e) {
            throw StoreFormat.damaged(layout.root(), "the record of a replica", e);
        }
    }
}
