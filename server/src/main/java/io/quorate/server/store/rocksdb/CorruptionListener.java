package io.quorate.server.store.rocksdb;

import org.rocksdb.AbstractEventListener;
import org.rocksdb.CompactionJobInfo;
import org.rocksdb.RocksDB;

/**
 * Notices when files of a database turn out to be damaged. RocksDB repeats a compaction that met damage again and
 * again, and rewrites none of the files that belong to it.
 */
final class CorruptionListener extends AbstractEventListener {
    private volatile boolean damaged;

    CorruptionListener() {
        super(EnabledEventCallback.ON_COMPACTION_COMPLETED);
    }

    boolean foundCorruption() {
        return damaged;
    }

    void markCorrupt() {
        damaged = true;
    }

    @Override
    public void onCompactionCompleted(RocksDB db, CompactionJobInfo compaction) {
        if (RocksFailure.isCorruption(compaction.status())) {
            damaged = true;
        }
    }
}
