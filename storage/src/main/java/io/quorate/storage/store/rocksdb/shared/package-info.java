/** What the RocksDB stores of one process share: the native library, the caches and the settings. */
@NullMarked
package io.quorate.storage.store.rocksdb.shared;

import org.jspecify.annotations.NullMarked;
