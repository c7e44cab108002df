/** The column families of the RocksDB store, and the layouts of their keys. */
@NullMarked
package io.quorate.storage.store.rocksdb.layout;

import org.jspecify.annotations.NullMarked;
