/**
 * A write-through cache of a store's records, outside the heap. Unlike a cache of blocks, it stays valid across compactions,
 * and it keeps followers warm (ADR 76).
 */
@NullMarked
package io.quorate.storage.store.cache;

import org.jspecify.annotations.NullMarked;
