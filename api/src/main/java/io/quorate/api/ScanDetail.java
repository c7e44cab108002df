package io.quorate.api;

/** What a scan returns for each key. */
public enum ScanDetail {
    /** Only the number of keys. */
    COUNT,
    /** The key and its record, with the size of the value in place of its bytes. */
    KEYS,
    /** The key and its whole record. */
    VALUES
}
