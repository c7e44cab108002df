/**
 * A write-through cache of a store's records, outside the heap. Unlike a cache of blocks, it stays valid across compactions
 * (ADR 76). It grows into the memory that nothing else uses, and returns that when it is needed (ADR 148).
 */
@NullMarked
package io.quorate.storage.store.cache;

import org.jspecify.annotations.NullMarked;
