package io.quorate.api;

/** A key and one version of its record. */
public record KeyedRecord(Bytes key, Record record) {}
