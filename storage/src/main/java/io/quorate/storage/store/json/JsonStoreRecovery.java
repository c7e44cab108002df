package io.quorate.storage.store.json;

import io.quorate.api.Bytes;
import io.quorate.core.wire.MalformedException;
import io.quorate.platform.files.DurableFiles;
import io.quorate.storage.store.StoreFormat;
import io.quorate.storage.store.StoreOpenException;
import java.io.IOException;
import java.nio.file.Files;
import java.util.SortedSet;
import java.util.TreeSet;

/** Startup of a JSON store: checks its format, and completes operations that a crash interrupted. */
final class JsonStoreRecovery {
    private JsonStoreRecovery() {}

    static void prepare(JsonLayout layout) throws IOException, StoreOpenException {
        layout.create();
        checkFormat(layout);
        checkCaseSensitive(layout);
        layout.clean();
        try {
            JsonInstall.finishAll(layout);
        } catch (MalformedException e) {
            throw StoreFormat.corrupted(layout.root(), "invalid snapshot in an interrupted install", e);
        }
    }

    private static void checkFormat(JsonLayout layout) throws IOException, StoreOpenException {
        if (Files.exists(layout.format())) {
            StoreFormat.check(Bytes.wrap(Files.readAllBytes(layout.format())), layout.root());
        } else if (!DurableFiles.list(layout.replicas()).isEmpty()) {
            throw StoreFormat.corrupted(layout.root(), "the format record is missing", null);
        } else {
            DurableFiles.replaceDurably(layout.format(), StoreFormat.encode(StoreFormat.CURRENT));
        }
    }

    /** Rejects a case-insensitive file system, on which one key would overwrite another. */
    private static void checkCaseSensitive(JsonLayout layout) throws StoreOpenException {
        if (Files.exists(layout.metadata().resolve("STORE.FORMAT"))) {
            throw new StoreOpenException("STORAGE=json requires a case-sensitive file system, but " + layout.root()
                    + " is case-insensitive. Use a different DATA_DIR, or STORAGE=rocksdb.");
        }
    }

    /** Returns the partitions that have any metadata on disk. */
    static SortedSet<Integer> partitions(JsonLayout layout) throws IOException {
        SortedSet<Integer> partitions =
                new TreeSet<>(JsonLayout.numbered(layout.replicas()).keySet());
        partitions.addAll(JsonLayout.numbered(layout.journals()).keySet());
        partitions.addAll(JsonLayout.numbered(layout.idempotency()).keySet());
        return partitions;
    }
}
