package io.quorate.core.collection;

import io.quorate.api.Bytes;

/** An element of a {@link Tree}. Either part may be empty. */
public record Item(Bytes key, Bytes value) {}
