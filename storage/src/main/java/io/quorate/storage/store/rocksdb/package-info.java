/**
 * The RocksDB store. {@link io.quorate.storage.store.rocksdb.RocksStore} explains the design.
 *
 * <p>Indexes and filters are partitioned, so that a read loads only a few kilobytes of them. docs/formats.md lists the
 * versions of all formats.
 */
@NullMarked
package io.quorate.storage.store.rocksdb;

import org.jspecify.annotations.NullMarked;
