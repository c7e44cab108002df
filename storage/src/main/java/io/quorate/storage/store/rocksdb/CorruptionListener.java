package io.quorate.storage.store.rocksdb;

import org.rocksdb.AbstractEventListener;
import org.rocksdb.CompactionJobInfo;
import org.rocksdb.RocksDB;

/**
 * Records whether a database has corrupt files. RocksDB retries a compaction that hits corruption indefinitely, and
 * never rewrites its input files.
 */
final class CorruptionListener extends AbstractEventListener {
    private volatile boolean corrupted;
    private volatile Runnable afterCompaction = () -> {};

    CorruptionListener() {
        super(EnabledEventCallback.ON_COMPACTION_COMPLETED);
    }

    /** Sets an action for the compactions that find no corruption. It must not block. */
    void afterCompaction(Runnable action) {
        afterCompaction = action;
    }

    boolean foundCorruption() {
        return corrupted;
    }

    void markCorrupt() {
        corrupted = true;
    }

    @Override
    public void onCompactionCompleted(RocksDB db, CompactionJobInfo compaction) {
        if (RocksFailure.isCorruption(compaction.status())) {
            corrupted = true;
        } else {
            afterCompaction.run();
        }
    }
}
