/**
 * The RocksDB store. {@link io.quorate.server.store.rocksdb.RocksStore} explains the design; {@code DataKeys}, {@code
 * ExpiryKeys} and {@code MetaKeys} define the key layouts.
 */
@NullMarked
package io.quorate.server.store.rocksdb;

import org.jspecify.annotations.NullMarked;
