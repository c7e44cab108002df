package io.quorate.node.config;

/** The storage engine for committed state. */
public enum StorageKind {
    /** All keys in one RocksDB database. */
    ROCKSDB,
    /** One JSON file for each key. */
    JSON
}
